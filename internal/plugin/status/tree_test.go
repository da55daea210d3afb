// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"bytes"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/output"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

// TestShow_APodThatCannotMountItsExport uses prepared objects, because fake nodes cannot fail like
// this: a volume service waits for an unresponsive NFS server, and a purge has failed.
func TestShow_APodThatCannotMountItsExport(t *testing.T) {
	mount := `MountVolume.SetUp failed for volume "nfs-a" : mount.nfs: Connection timed out for nfs-old.example.org:/volumes`
	message := "Deployment cinder-volume-nfs-a does not have its pods available yet: a pod cannot be started: " + mount
	labels := map[string]string{"app.kubernetes.io/component": "volume-nfs-a"}
	jobLabels := map[string]string{batchv1.ControllerUidLabel: "1"}
	s := &inspect.Subject{
		Cinder: &v1alpha1.Cinder{
			Namespace: "openstack", Name: "cinder", Generation: 1,
			Spec: v1alpha1.CinderSpec{TargetClusterRef: &v1alpha1.TargetClusterRefSpec{Name: "edge-1"}},
			Status: v1alpha1.CinderStatus{
				Reason: v1alpha1.ReasonWaitingForVolumeServices, InstalledRelease: "2026.1",
				Conditions: []metav1.Condition{
					{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonNotAllReady, Message: message},
					{Type: v1alpha1.ConditionSecretsReady, Status: metav1.ConditionTrue},
					{Type: v1alpha1.ConditionVolumeServicesReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonWaitingForVolumeServices, Message: message},
					{Type: v1alpha1.ConditionDBPurgeReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonDBPurgeJobFailed, Message: "Job cinder-db-purge-1 failed"},
				},
			},
		},
		On: &cli.Cluster{Name: "edge-1"},
		Deployments: []appsv1.Deployment{
			{Name: "cinder", Status: appsv1.DeploymentStatus{UpdatedReplicas: 1, AvailableReplicas: 1}},
			{Name: "cinder-volume-nfs-a", Spec: appsv1.DeploymentSpec{Selector: &metav1.LabelSelector{MatchLabels: labels}}},
		},
		Jobs: []batchv1.Job{{
			Name:   "cinder-db-purge-1",
			Spec:   batchv1.JobSpec{Selector: &metav1.LabelSelector{MatchLabels: jobLabels}},
			Status: batchv1.JobStatus{Conditions: []batchv1.JobCondition{{Type: batchv1.JobFailed, Status: corev1.ConditionTrue}}},
		}},
		Pods: []corev1.Pod{
			{Name: "cinder-volume-nfs-a-7d4b", UID: "uid-1", Labels: labels, Status: corev1.PodStatus{
				Phase:             corev1.PodPending,
				ContainerStatuses: []corev1.ContainerStatus{{Name: "cinder-volume", State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}}}},
			}},
			{Name: "cinder-db-purge-1-x", Labels: jobLabels, Status: corev1.PodStatus{
				Phase: corev1.PodFailed,
				ContainerStatuses: []corev1.ContainerStatus{{Name: "job", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
					ExitCode: 1, Message: "first line\nAccess denied for mysql+pymysql://cinder:topsecret@db/cinder"}}}},
			}},
		},
		PodEvents: []corev1.Event{{Reason: "FailedMount", Message: mount, InvolvedObject: corev1.ObjectReference{UID: "uid-1"}}},
	}
	env := cli.New(genericiooptions.NewTestIOStreamsDiscard())
	env.Age = func(metav1.Time) string { return "5m" }
	var out bytes.Buffer
	show(env, s, &out, output.Painter{})
	rendertest.Golden(t, "pods.txt", out.String())
}

func TestText_ShowsWarningsAndDeletedBackends(t *testing.T) {
	const cause, deleted = "Secret openstack/db does not exist", "CinderBackend nfs-b is being deleted and stays attached; "
	notReady := func(message string) []metav1.Condition {
		return []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: message}}
	}
	s := &inspect.Subject{Cinder: &v1alpha1.Cinder{}, Backends: make([]v1alpha1.CinderBackend, 1)}
	s.Cinder.Namespace, s.Cinder.Name, s.Cinder.Status.Conditions = "openstack", "cinder", notReady(cause)
	s.Cinder.Status.Warnings = []v1alpha1.WarningStatus{{Reason: "SharedExport"}, {Reason: v1alpha1.EventMigrationTargetUnusable, Subject: "nfs-a"}}
	b := &s.Backends[0]
	b.Name, b.DeletionTimestamp, b.Status.Conditions = "nfs-b", new(metav1.Now()), notReady(deleted+cause)

	got := Text(cli.New(genericiooptions.NewTestIOStreamsDiscard()), s)
	for _, want := range []string{
		"─ Warnings: SharedExport, MigrationTargetUnusable (nfs-a). See: kubectl describe cinder -n openstack cinder\n",
		"─ CinderBackend nfs-b is terminating: " + deleted + "see above\n",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("the output lacks %q:\n%s", want, got)
		}
	}
}

// A script must not change the objects of a Cinder while the operator may still be at work.
func TestSummarize_ShowsAPauseAfterTheOperatorHasConfirmedIt(t *testing.T) {
	c := &v1alpha1.Cinder{Annotations: map[string]string{v1alpha1.AnnotationPaused: "true"}}
	for reason, want := range map[string]bool{v1alpha1.ReasonAllReady: false, v1alpha1.ReasonPaused: true} {
		c.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Reason: reason}}
		if got := summarize(c).Paused; got != want {
			t.Errorf("with the reason %s, paused is %t", reason, got)
		}
	}
}

func TestDeploymentLacks(t *testing.T) {
	quota := []appsv1.DeploymentCondition{{Type: appsv1.DeploymentReplicaFailure, Status: corev1.ConditionTrue, Message: "exceeded quota: small"}}
	for _, c := range []struct {
		name   string
		status appsv1.DeploymentStatus
		want   string
	}{
		{"all pods are ready", appsv1.DeploymentStatus{ObservedGeneration: 2, Replicas: 3, UpdatedReplicas: 3, AvailableReplicas: 3}, ""},
		{"one is not", appsv1.DeploymentStatus{ObservedGeneration: 2, Replicas: 3, UpdatedReplicas: 3, AvailableReplicas: 2}, "has 2 of 3 pods ready"},
		{"the old pods are ready", appsv1.DeploymentStatus{ObservedGeneration: 2, Replicas: 4, UpdatedReplicas: 1, AvailableReplicas: 3},
			"is replacing its pods: 1 of 3 new, 3 old"},
		{"one old pod is left", appsv1.DeploymentStatus{ObservedGeneration: 2, Replicas: 4, UpdatedReplicas: 3, AvailableReplicas: 3},
			"is replacing its pods: 3 of 3 new, 1 old"},
		{"the change is not seen yet", appsv1.DeploymentStatus{ObservedGeneration: 1, Replicas: 3, UpdatedReplicas: 3, AvailableReplicas: 3},
			"was changed, and its rollout has not started yet"},
		{"no pod may be made", appsv1.DeploymentStatus{ObservedGeneration: 2, Conditions: quota}, "has 0 of 3 pods ready: exceeded quota: small"},
		{"no new pod may be made", appsv1.DeploymentStatus{ObservedGeneration: 2, Replicas: 3, AvailableReplicas: 3, Conditions: quota},
			"is replacing its pods: 0 of 3 new, 3 old: exceeded quota: small"},
	} {
		t.Run(c.name, func(t *testing.T) {
			d := &appsv1.Deployment{Generation: 2, Spec: appsv1.DeploymentSpec{Replicas: new(int32(3))}, Status: c.status}
			if got := deploymentLacks(d); got != c.want {
				t.Errorf("got  %q\nwant %q", got, c.want)
			}
		})
	}
}

func TestShow_SuggestsNoLogForAJobThatCannotStart(t *testing.T) {
	labels := map[string]string{batchv1.JobNameLabel: "cinder-db-sync"}
	for name, tc := range map[string]struct {
		job  batchv1.JobStatus
		pods []corev1.PodPhase
		want string
	}{
		"no pod":        {batchv1.JobStatus{}, nil, "kubectl describe job -n openstack cinder-db-sync"},
		"a pending pod": {batchv1.JobStatus{Active: 1}, []corev1.PodPhase{corev1.PodPending}, "kubectl describe pods -n openstack -l batch.kubernetes.io/job-name=cinder-db-sync"},
		"a running pod": {batchv1.JobStatus{Active: 1}, []corev1.PodPhase{corev1.PodRunning}, "kubectl logs -n openstack job/cinder-db-sync"},
		"an unread pod": {batchv1.JobStatus{Failed: 1}, nil, "kubectl logs -n openstack job/cinder-db-sync"},
	} {
		t.Run(name, func(t *testing.T) {
			s := &inspect.Subject{
				Cinder: &v1alpha1.Cinder{Namespace: "openstack", Name: "cinder"},
				Jobs:   []batchv1.Job{{Name: "cinder-db-sync", Status: tc.job}},
				Pods:   []corev1.Pod{{Name: "another", Status: corev1.PodStatus{Phase: corev1.PodPending}}},
			}
			s.Cinder.Status.Reason = v1alpha1.ReasonDBSyncInProgress
			s.Cinder.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse}}
			for _, phase := range tc.pods {
				s.Pods = append(s.Pods, corev1.Pod{Labels: labels, Status: corev1.PodStatus{Phase: phase}})
			}
			if got := Text(cli.New(genericiooptions.NewTestIOStreamsDiscard()), s); !strings.Contains(got, "Next: "+tc.want+"\n") {
				t.Errorf("want the command %q:\n%s", tc.want, got)
			}
		})
	}
}
