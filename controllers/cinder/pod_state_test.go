// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// The test creates the pods and events that the cluster's controllers would create.
func TestConditions_ReportWhyPodsDoNotRun(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.backupBackend("nfs-b")
	f.cinder()

	var job batchv1.Job
	f.awaitChild(&job, "cinder-db-sync")
	f.awaitMessage(v1alpha1.ConditionDatabaseReady, "Job cinder-db-sync has no pod yet; its events on the hub say why")
	f.event(&job, "Job", "FailedCreate", `Error creating: pods "cinder-db-sync-x7k2p" is forbidden: no PriorityClass with name gold was found`)
	// Events are not watched, and nothing polls in this test.
	f.update(func(cr *v1alpha1.Cinder) { cr.Annotations = map[string]string{"test/again": "event"} })
	f.awaitMessage(v1alpha1.ConditionDatabaseReady, `Job cinder-db-sync has no pod yet: pods "cinder-db-sync" is forbidden: no PriorityClass with name gold was found`)

	attempt := f.podOf("cinder-db-sync-f2m8q", map[string]string{batchv1.ControllerUidLabel: string(job.UID)})
	attempt.Status = corev1.PodStatus{Phase: corev1.PodFailed, ContainerStatuses: []corev1.ContainerStatus{{
		Name: "cinder-manage", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
			ExitCode: 1, Reason: "Error", Message: "cannot log in with p@ss$word",
		}},
	}}}
	f.setStatus(attempt)
	f.endJob("cinder-db-sync", false)
	const cause = "container cinder-manage exited with code 1: cannot log in with ***"
	f.awaitMessage(v1alpha1.ConditionDatabaseReady,
		"Job cinder-db-sync failed (BackoffLimitExceeded: too many pods failed; "+cause+"); it runs again once spec.database, its credentials or the configuration change, or once you delete it")
	if note := f.awaitEvent("DBSyncFailed"); contains(note, cause) != nil {
		t.Errorf("the event says %q", note)
	}
	if err := f.children.Delete(t.Context(), &job, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(f, "another Job", func(ctx context.Context) error {
		next := batchv1.Job{}
		if err := f.children.Get(ctx, client.ObjectKeyFromObject(&job), &next); err != nil || next.UID != job.UID {
			return err
		}
		return errors.New("it is the failed one")
	})
	f.endJob("cinder-db-sync", true)

	var backup appsv1.Deployment
	f.awaitChild(&backup, "cinder-backup")
	old := f.podOf("cinder-backup-5b5cf8fb7c-x2x9z", backup.Spec.Selector.MatchLabels)
	if err := f.children.Delete(t.Context(), old.DeepCopy(), client.GracePeriodSeconds(3600)); err != nil {
		t.Fatal(err)
	}
	if err := f.children.Get(t.Context(), client.ObjectKeyFromObject(old), old); err != nil {
		t.Fatal(err)
	}
	backup.Status.ObservedGeneration = backup.Generation
	f.setStatus(&backup)
	until := old.DeletionTimestamp.UTC()
	f.awaitSays(v1alpha1.ConditionBackupServiceReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackupService, fmt.Sprintf(
		"Deployment cinder-backup does not have its pods available yet: an old pod is terminating since %s and may finish its work until %s",
		until.Add(-3600*1e9).Format("2006-01-02T15:04:05Z"), until.Format("2006-01-02T15:04:05Z")))
}

// The old pod continues until a new one is available.
func TestRollout_WithACrashingPodIsNotReady(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder()
	f.endJob("cinder-db-sync", true)
	var scheduler appsv1.Deployment
	f.awaitChild(&scheduler, "cinder-scheduler")
	pod := f.podOf("cinder-scheduler-5b5cf8fb7c-x2x9z", scheduler.Spec.Selector.MatchLabels)
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{
		Name: "cinder-scheduler", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1, Reason: "Error", Message: "no such option"}},
	}}
	f.setStatus(pod)
	scheduler.Status = appsv1.DeploymentStatus{ObservedGeneration: scheduler.Generation, Replicas: 2, UpdatedReplicas: 1, ReadyReplicas: 1, AvailableReplicas: 1}
	f.setStatus(&scheduler)
	f.awaitMessage(v1alpha1.ConditionSchedulerReady,
		"Deployment cinder-scheduler does not have its pods available yet: container cinder-scheduler exited with code 1: no such option")
}

func (f *fixture) awaitMessage(typ, want string) {
	f.Helper()
	testenv.Eventually(f, "the message of "+typ, func(context.Context) error {
		c := meta.FindStatusCondition(f.get().Status.Conditions, typ)
		if c == nil || c.Message != want {
			return fmt.Errorf("it is %+v, want %q", c, want)
		}
		return nil
	})
}

// podOf creates a pod that is bound to a node without a kubelet.
func (f *fixture) podOf(name string, labels map[string]string) *corev1.Pod {
	f.Helper()
	pod := &corev1.Pod{
		Namespace: f.ns, Name: name, Labels: labels,
		Spec: corev1.PodSpec{
			NodeName: "node-1", TerminationGracePeriodSeconds: new(int64(3600)),
			Containers: []corev1.Container{{Name: "cinder", Image: "registry.example.org/cinder:2026.1"}},
		},
	}
	f.create(f.children, pod)
	f.Cleanup(func() {
		// No kubelet ends the pod, so the test must delete it.
		if err := client.IgnoreNotFound(f.children.Delete(context.Background(), pod.DeepCopy(), client.GracePeriodSeconds(0))); err != nil {
			f.Error(err)
		}
	})
	return pod
}

func (f *fixture) setStatus(obj client.Object) {
	f.Helper()
	if err := f.children.Status().Update(f.Context(), obj); err != nil {
		f.Fatal(err)
	}
}

func (f *fixture) event(about client.Object, kind, reason, message string) {
	f.Helper()
	f.create(f.children, &corev1.Event{
		Namespace: f.ns, GenerateName: "event-",
		InvolvedObject: corev1.ObjectReference{Kind: kind, Namespace: f.ns, Name: about.GetName(), UID: about.GetUID()},
		Reason:         reason, Message: message, Type: corev1.EventTypeWarning, LastTimestamp: metav1.Now(),
	})
}
