// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/report"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const firstVolume, secondVolume, secondBackup = "cinder-volume-ceph", "cinder-volume2-ceph", "cinder-backup2"

func withLockServer(cr *v1alpha1.Cinder) {
	cr.Spec.Coordination = &v1alpha1.CoordinationSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "locks"}}
}

// withReplicas installs a Cinder whose volume service and backup service then grow to two replicas.
func withReplicas(t *testing.T) (*fixture, *v1alpha1.CinderBackend) {
	t.Helper()
	t.Parallel()
	f := onHub(t)
	f.report()
	f.keySecret("key")
	f.secret("locks", map[string]string{"backend_url": "redis://:one@valkey", "rotated": "redis://:two@valkey", "etcd": "etcd3+http://etcd"})
	b := f.rbdBackend("ceph", "volumes", "key")
	f.install()
	f.edit(b, func() { b.Spec.Replicas = new(int32(2)) })
	f.awaitSays(v1alpha1.ConditionVolumeServicesReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForVolumeServices, "need a lock server")
	f.update(func(cr *v1alpha1.Cinder) {
		closedWindow(cr)
		withLockServer(cr)
		cr.Spec.Backup = &v1alpha1.BackupSpec{Deployment: &v1alpha1.DeploymentSpec{Replicas: new(int32(2))}}
	})
	f.awaitReady()
	f.update(openWindow)
	f.awaitReady()
	f.awaitUpToDate()
	return f, b
}

// endPods plays the garbage collector for Deployments that are deleted in the foreground.
func (f *fixture) endPods(names ...string) {
	f.Helper()
	for _, name := range names {
		testenv.Eventually(f, "the deletion of "+name, func(ctx context.Context) error {
			d := f.deployment(name)
			if d.DeletionTimestamp.IsZero() {
				return errors.New("it has not begun")
			}
			d.Finalizers = nil
			return f.children.Update(ctx, d)
		})
	}
}

func (f *fixture) awaitGeneration(name string, want int64) {
	f.Helper()
	testenv.Eventually(f, "a change of "+name, func(context.Context) error {
		if got := f.generations()[name]; got != want {
			return fmt.Errorf("its generation is %d, want %d", got, want)
		}
		return nil
	})
}

func TestReplicas_RestartOneAtATime(t *testing.T) {
	f, _ := withReplicas(t)
	before := f.generations()
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Coordination.SecretRef.Key = "rotated" })
	f.awaitGeneration(firstVolume, before[firstVolume]+1)
	f.passes()
	if now := f.generations(); now[secondVolume] != 1 || now[secondBackup] != 1 {
		t.Fatalf("a second replica has changed beside the first: %v", now)
	}
	f.awaitReady()
	f.awaitGeneration(secondVolume, 2)
	f.awaitGeneration(secondBackup, 2)
}

func TestReplicas_KeepTheirPodsWithoutACertificate(t *testing.T) {
	f, _ := withReplicas(t)
	before := f.generations()[firstVolume]
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.Coordination.TLS = &v1alpha1.CoordinationTLSSpec{CABundleSecretRef: v1alpha1.SecretRefSpec{Name: "missing"}}
	})
	f.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionFalse, v1alpha1.ReasonConfigError, "spec.coordination.tls.caBundleSecretRef")
	f.awaitGeneration(firstVolume, before)
}

func TestReplicas_NeverUseTwoLockServers(t *testing.T) {
	f, _ := withReplicas(t)
	before := f.generations()[firstVolume]
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Coordination.SecretRef.Key = "etcd" })
	f.awaitSays(v1alpha1.ConditionVolumeServicesReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForVolumeServices, secondVolume+" is being deleted")
	if f.passes(); f.generations()[firstVolume] != before {
		t.Fatal("the first replica has changed while the second one still runs")
	}
	f.endPods(secondVolume, secondBackup)
	f.awaitReady()
	if workload.LockServer(f.deployment(firstVolume)) != workload.LockServer(f.deployment(secondVolume)) {
		t.Error("the replicas have different lock servers")
	}
}

func TestReplicas_ShrinkInTheWindowAndLeaveNoRow(t *testing.T) {
	f, _ := withReplicas(t)
	const host, cleanup = "cinder-backup_replica2", "cinder-replica-cleanup"
	f.awaitChild(&policyv1.PodDisruptionBudget{}, "cinder-backup")
	pod := f.podOf("lost", f.deployment(secondBackup).Spec.Template.Labels)
	f.podOf("neighbour", map[string]string{render.LabelInstance: "other", render.LabelReplicaHost: render.HostLabel(host)})
	f.report(func(r *report.Report) {
		r.Services.Items = append(r.Services.Items, report.Service{Binary: report.BinaryBackup, Host: host}, report.Service{Binary: report.BinaryVolume, Host: "cinder_replica2@ceph"})
	}, staleRow)
	f.awaitSays(v1alpha1.ConditionUpgradeable, metav1.ConditionFalse, v1alpha1.ReasonStaleServices, ": cinder-volume old@lvm;")
	f.update(func(cr *v1alpha1.Cinder) {
		closedWindow(cr)
		cr.Spec.Backup = nil
	})
	f.awaitCondition(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow)
	f.update(openWindow)
	f.endPods(secondBackup)
	f.awaitGone(&policyv1.PodDisruptionBudget{}, "cinder-backup")
	f.awaitReady()
	f.passes()
	job := &batchv1.Job{}
	f.awaitGone(job, cleanup)

	if err := f.children.Delete(t.Context(), pod, client.GracePeriodSeconds(0)); err != nil {
		t.Fatal(err)
	}
	f.passes()
	job = f.endJob(cleanup, false)
	if !slices.Contains(job.Spec.Template.Spec.Containers[0].Env, workload.JSONVariable("REPLICA_HOSTS", []string{host})) {
		t.Errorf("the Job does not remove exactly %s", host)
	}
	f.awaitEvent(v1alpha1.EventReplicaCleanupFailed)
}

func TestReplicas_AllStopBeforeADetach(t *testing.T) {
	f, b := withReplicas(t)
	f.edit(b, func() { b.Finalizers = []string{v1alpha1.FinalizerServiceRemove} })
	f.deleteBackend(b)
	f.endPods(firstVolume)
	f.awaitSays(v1alpha1.ConditionVolumeServicesReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForVolumeServices, "detached: Deployment "+secondVolume)
	f.endPods(secondVolume)
	f.awaitChild(&batchv1.Job{}, "cinder-ceph-service-remove")
}

func TestLostNode_IsNamedWithoutAReport(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	for _, name := range []string{"cinder-reporter", "cinder-scheduler", "cinder-volume-nfs-a"} {
		pod := &corev1.Pod{
			Name: name, Namespace: f.ns, Labels: f.deployment(name).Spec.Template.Labels,
			Spec: corev1.PodSpec{NodeName: "node-7", Containers: []corev1.Container{{Name: "main", Image: "image"}}},
		}
		f.create(f.children, pod)
		pod.Status.Phase = corev1.PodRunning
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionFalse}, {Type: corev1.ContainersReady, Status: corev1.ConditionTrue}}
		// After an eviction, the pod must not look like one that finishes its work.
		if err := errors.Join(f.children.Status().Update(t.Context(), pod), f.children.Delete(t.Context(), pod)); err != nil {
			t.Fatal(err)
		}
		f.losePods(name)
	}
	f.awaitSays(v1alpha1.ConditionVolumeServicesReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForVolumeServices, "node node-7 of a pod is not ready")
	f.awaitSays(v1alpha1.ConditionServicesUp, metav1.ConditionFalse, v1alpha1.ReasonServiceDown,
		"node node-7 is not ready, and has pods of reporter, scheduler, volume-nfs-a; if that node has failed, power it off")
}
