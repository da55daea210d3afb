// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

var (
	containerRuns      = corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
	containerSucceeded = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
		Reason: "Completed", FinishedAt: metav1.NewTime(time.Now().Add(-time.Hour)),
	}}
)

// runWithSidecar gives a Job a pod that is not ready, and whose sidecar runs.
func (f *fixture) runWithSidecar(job *batchv1.Job, own corev1.ContainerState) *corev1.Pod {
	f.Helper()
	pod := f.podOf(job.Name+"-"+string(job.UID)[:5], map[string]string{batchv1.ControllerUidLabel: string(job.UID)})
	pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, ContainerStatuses: []corev1.ContainerStatus{
		{Name: "cinder-manage", State: own}, {Name: "mesh-proxy", State: containerRuns},
	}}
	f.setStatus(pod)
	job.Status.StartTime, job.Status.Active, job.Status.Ready = new(metav1.Now()), 1, new(int32(0))
	f.setStatus(job)
	return pod
}

// labelJobs sets a label on the pods of all Jobs.
func (f *fixture) labelJobs(value string) {
	f.Helper()
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.Jobs = &v1alpha1.JobSpec{PodLabels: map[string]string{"mesh.example.org/inject": value}}
	})
}

// awaitJobGone waits until a Job is deleted or replaced. It plays the garbage collector.
func (f *fixture) awaitJobGone(job *batchv1.Job) {
	f.Helper()
	testenv.Eventually(f, "the end of Job "+job.Name, func(ctx context.Context) error {
		var live batchv1.Job
		if err := f.children.Get(ctx, client.ObjectKeyFromObject(job), &live); err != nil || live.UID != job.UID {
			return client.IgnoreNotFound(err)
		}
		if !live.DeletionTimestamp.IsZero() {
			f.letJobGo(&live)
		}
		return errors.New("it still exists")
	})
}

func TestSidecar_IsNamedAndItsJobIsReplacedAfterTheMigration(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder()
	typ, reason := v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDBSyncInProgress
	var first, second batchv1.Job
	f.awaitChild(&first, "cinder-db-sync")
	f.runWithSidecar(&first, containerSucceeded)
	f.awaitSays(typ, metav1.ConditionFalse, reason, "Job cinder-db-sync does not end", "mesh-proxy", "spec.jobs.podLabels")
	f.labelJobs("no")
	f.awaitJobGone(&first)

	// The pod is not ready because of its sidecar, but the migration runs.
	f.awaitChild(&second, "cinder-db-sync")
	pod := f.runWithSidecar(&second, containerRuns)
	f.labelJobs("false")
	f.awaitSays(typ, metav1.ConditionFalse, reason, "still runs")
	pod.Status.ContainerStatuses[0].State = containerSucceeded
	f.setStatus(pod)
	// Pods are not watched, and nothing polls in this test.
	f.labelJobs("off")
	f.awaitJobGone(&second)
}

func TestSidecar_OfAPurgeIsNamed(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	typ, failed := v1alpha1.ConditionDBPurgeReady, v1alpha1.ReasonDBPurgeJobFailed
	stuckRun := func(name string) (*batchv1.Job, *corev1.Pod) {
		var cron batchv1.CronJob
		f.awaitChild(&cron, "cinder-db-purge")
		job := &batchv1.Job{Spec: cron.Spec.JobTemplate.Spec,
			Name: name, Namespace: f.ns, Labels: cron.Spec.JobTemplate.Labels,
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(&cron, batchv1.SchemeGroupVersion.WithKind("CronJob"))}}
		f.create(f.children, job)
		pod := f.runWithSidecar(job, containerSucceeded)
		f.awaitSays(typ, metav1.ConditionFalse, failed, "Job "+name+" does not end", "mesh-proxy")
		return job, pod
	}
	job, _ := stuckRun("purge-1")
	f.labelJobs("false")
	f.awaitJobGone(job)
	f.awaitCondition(typ, metav1.ConditionTrue, v1alpha1.ReasonDBPurgeScheduled)

	// At its deadline, a Job deletes its pod.
	_, pod := stuckRun("purge-2")
	if err := f.children.Delete(t.Context(), pod, client.GracePeriodSeconds(0)); err != nil {
		t.Fatal(err)
	}
	f.endJob("purge-2", false)
	f.awaitSays(typ, metav1.ConditionFalse, failed, "Job purge-2 failed", "mesh-proxy")
}

func TestJobs_WaitForAnEvictedPodThatStillRuns(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder()
	typ, reason := v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDBSyncInProgress
	var job batchv1.Job
	f.awaitChild(&job, "cinder-db-sync")
	pod := f.runWithSidecar(&job, containerRuns)
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue}}
	f.setStatus(pod)
	if err := f.children.Delete(t.Context(), pod); err != nil {
		t.Fatal(err)
	}
	job.Status.Active, job.Status.Terminating = 0, new(int32(1))
	f.setStatus(&job)
	f.awaitSays(typ, metav1.ConditionFalse, reason, "an old pod is terminating")
	f.labelJobs("no")
	f.awaitSays(typ, metav1.ConditionFalse, reason, "still runs")
}

// The status of a pod lags behind its container, so a migration may run although the pod is still pending.
func TestJobs_StayUntilAPodThatMayHaveStartedIsGone(t *testing.T) {
	t.Parallel()
	setTag := func(f *fixture, tag string) { f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Image.Tag = tag }) }
	for name, c := range map[string]struct {
		job         string
		begin, edit func(f *fixture)
	}{
		"an edit": {"cinder-db-sync", func(f *fixture) { f.secrets(); f.cinder() }, func(f *fixture) { f.labelJobs("no") }},
		"a revert": {
			"cinder-db-sync",
			func(f *fixture) {
				f.install()
				first := f.jobUID("cinder-db-sync")
				setTag(f, "2026.1-2")
				f.awaitNewJob("cinder-db-sync", first)
			},
			func(f *fixture) { setTag(f, "2026.1") },
		},
		"an abort": {
			"cinder-db-expand",
			func(f *fixture) { f.install(); f.bump(); f.toPhase(v1alpha1.UpgradePhaseExpanding) },
			func(f *fixture) {
				f.update(func(cr *v1alpha1.Cinder) { cr.Spec.OpenStackRelease, cr.Spec.Image.Tag = "2026.1", "2026.1" })
				f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonExpandInProgress, "abort", "waits until Job")
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := onHub(t)
			c.begin(f)
			var job, now batchv1.Job
			f.awaitChild(&job, c.job)
			job.Status.StartTime, job.Status.Active = new(metav1.Now()), 1
			f.setStatus(&job)
			c.edit(f)
			f.awaitGone(&now, c.job)
			if now.UID != job.UID || !slices.Contains(now.Finalizers, metav1.FinalizerDeleteDependents) {
				t.Fatalf("the Job has not waited for its pod: %+v", now.ObjectMeta)
			}
			f.awaitJobGone(&job)
		})
	}
}

func TestJobs_AreCreatedAnewAfterAnEviction(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder()
	var job batchv1.Job
	f.awaitChild(&job, "cinder-db-sync")
	job.Status.StartTime, job.Status.Active = new(metav1.NewTime(time.Now().Add(-time.Hour))), 1
	f.setStatus(&job)
	f.event(&job, "Job", "SuccessfulCreate", "Created pod")
	job.Status.Active = 0
	f.setStatus(&job)
	f.awaitNewJob(job.Name, job.UID)
}
