// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const usageJob = "cinder-nfs-a-usage"

// failJob plays the Job controller: the Job failed for reason, and its last pod left message.
func (f *fixture) failJob(name, reason, message string, at time.Time) *batchv1.Job {
	f.Helper()
	var job batchv1.Job
	f.awaitChild(&job, name)
	f.pod("pod-of-"+string(job.UID), job.UID, corev1.PodFailed, message)
	now := metav1.NewTime(at)
	f.backdate(&job, now)
	job.Status.StartTime, job.Status.Failed = startOf(&job, now), 1
	for _, typ := range []batchv1.JobConditionType{batchv1.JobFailureTarget, batchv1.JobFailed} {
		job.Status.Conditions = append(job.Status.Conditions, batchv1.JobCondition{
			Type: typ, Status: corev1.ConditionTrue, LastTransitionTime: now, Reason: reason, Message: "by the test",
		})
	}
	job.ResourceVersion = "" // the operator may write the spec meanwhile
	if err := f.children.Status().Update(f.Context(), &job); err != nil {
		f.Fatalf("end Job %s: %v", name, err)
	}
	return &job
}

// another waits for a new Job with the name of than.
func (f *fixture) another(than *batchv1.Job) {
	f.Helper()
	testenv.Eventually(f, "another Job "+than.Name, func(ctx context.Context) error {
		var job batchv1.Job
		err := f.children.Get(ctx, client.ObjectKeyFromObject(than), &job)
		if err == nil && job.UID == than.UID {
			err = errors.New("it is still the former one")
		}
		return err
	})
}

// awaitDetaching waits until the Cinder's message about backend nfs-a contains all parts.
func (f *fixture) awaitDetaching(parts ...string) {
	f.Helper()
	testenv.Eventually(f, "what is said of nfs-a", func(context.Context) error {
		services := f.get().Status.VolumeServices
		i := slices.IndexFunc(services, func(s v1alpha1.VolumeServiceStatus) bool { return s.Backend == "nfs-a" })
		if i < 0 {
			return fmt.Errorf("there are the volume services %v", services)
		}
		return contains(services[i].Detaching, parts...)
	})
}

func (f *fixture) annotate(b *v1alpha1.CinderBackend, key string) {
	f.Helper()
	f.edit(b, func() { b.Annotations = map[string]string{key: "true"} })
}

// staysAttached checks that the backend remains attached although it is being deleted.
func (f *fixture) staysAttached(volume string) {
	f.Helper()
	if d := f.deployment(volume); d.DeletionTimestamp != nil {
		f.Errorf("Deployment %s is being deleted", volume)
	}
}

func TestDetach_IgnoresTheCountOfAnotherOwner(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder()
	b := f.heldBackend("nfs-a")
	sync := f.endJob("cinder-db-sync", true)
	f.awaitReady()
	foreign := &batchv1.Job{
		Namespace: f.ns, Name: usageJob, Labels: sync.Labels,
		Annotations: map[string]string{render.AnnotationCountedBackendUID: string(b.UID)}}
	foreign.Labels[projection.LabelOwnerName] = "another"
	foreign.Spec.Template.Spec = sync.Spec.Template.Spec
	f.create(f.children, foreign)
	f.endJob(usageJob, true)

	f.deleteInUse(b)
	f.awaitChild(&batchv1.Job{}, render.AlternativeName(cinderName, usageJob))
	f.staysAttached("cinder-volume-nfs-a")
}

func TestDetach_HoldsWhileVolumesExist(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	f.secrets()
	f.cinder()
	b, other := f.heldBackend("nfs-a"), f.heldBackend("nfs-c")
	f.backupBackend("nfs-b")
	sync := f.endJob("cinder-db-sync", true)
	f.awaitReady()
	const volume = "cinder-volume-nfs-a"

	f.deleteInUse(b)
	count := f.failJob(usageJob, batchv1.JobReasonPodFailurePolicy, "volumes=2 snapshots=1", time.Now())
	f.awaitDetaching("CinderBackend nfs-a", "cinder@nfs-a", "2 volumes and 1 snapshot", v1alpha1.AnnotationDetachWithVolumes+"=true")
	// The backend still counts as attached: the Cinder is Ready, changes reach the backend, and
	// another backend can be detached first.
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Image.Tag = "2026.1-p1" })
	f.another(sync)
	f.endJob("cinder-db-sync", true)
	f.awaitImage(volume, "registry.example.org/cinder:2026.1-p1")
	// A new image starts a new count.
	f.another(count)
	f.failJob(usageJob, batchv1.JobReasonPodFailurePolicy, "volumes=2 snapshots=1", time.Now())
	f.awaitReady()
	f.awaitSays(v1alpha1.ConditionVolumeServicesReady, metav1.ConditionTrue, v1alpha1.ReasonAllVolumeServicesReady, "2 volumes and 1 snapshot")
	f.passes()
	before := f.get()
	if f.passes(); f.get().ResourceVersion != before.ResourceVersion {
		t.Errorf("the status has changed while the backend waits:\n%+v\n%+v", before.Status, f.get().Status)
	}
	f.deleteBackend(other)
	f.collect("cinder-volume-nfs-c")
	f.endJob("cinder-nfs-c-service-remove", true)
	f.awaitReleased(other)
	f.staysAttached(volume)
	if mounted, err := f.mountedByBackup("/nfs-a"); err != nil || !mounted {
		t.Errorf("the backup pods mount the export: %t (%v), want that they do", mounted, err)
	}

	// Deleting the Job starts a new count at once. If volumes exist by then, the volume service
	// starts again.
	f.awaitChild(count, usageJob)
	if err := f.children.Delete(t.Context(), count, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
		t.Fatal(err)
	}
	f.another(count)
	counted := f.endJob(usageJob, true)
	f.collect(volume)
	f.failJob(serviceRemoveJob, batchv1.JobReasonPodFailurePolicy, "volumes=1 snapshots=0", time.Now())
	f.awaitChild(&appsv1.Deployment{}, volume)
	f.another(counted)
	f.awaitGone(&batchv1.Job{}, serviceRemoveJob)
	f.failJob(usageJob, batchv1.JobReasonPodFailurePolicy, "volumes=1 snapshots=0", time.Now())
	f.awaitDetaching("1 volume and 0 snapshots")
	f.staysAttached(volume)

	// The annotation overrides the result of the count and of the removal Job.
	f.annotate(b, v1alpha1.AnnotationDetachWithVolumes)
	f.collect(volume)
	removal := f.endJob(serviceRemoveJob, true)
	if command := strings.Join(removal.Spec.Template.Spec.Containers[0].Command, " "); strings.Contains(command, "backend_usage.py") {
		t.Errorf("the Job counts once more: %q", command)
	}
	f.awaitReleased(b)
	f.awaitGone(&batchv1.Job{}, usageJob)
}

func TestDetach_TakesAFailedCountForNoZero(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder()
	b := f.heldBackend("nfs-a")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()

	f.deleteInUse(b)
	first := f.failJob(usageJob, batchv1.JobReasonBackoffLimitExceeded, "error: DBConnectionError: no route to host", time.Now())
	f.awaitDetaching(usageJob, "could not count", "DBConnectionError: no route to host")
	if got := f.get().Status.VolumeServices[0].DetachingCause; got != v1alpha1.CauseDatabaseUnreachable {
		t.Errorf("the cause is %q", got)
	}
	f.staysAttached("cinder-volume-nfs-a")
	f.awaitReady()
	if err := f.children.Delete(t.Context(), first, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
		t.Fatal(err)
	}
	f.another(first)

	// An old count is repeated.
	old := f.failJob(usageJob, batchv1.JobReasonDeadlineExceeded, "", time.Now().Add(-time.Hour))
	f.another(old)
	waiting := f.failJob(usageJob, batchv1.JobReasonPodFailurePolicy, "volumes=0 snapshots=0 migrations=1", time.Now())
	f.awaitDetaching("is migrating 1 volume, possibly to this backend")
	if err := f.children.Delete(t.Context(), waiting, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
		t.Fatal(err)
	}
	f.another(waiting)
	f.endJob(usageJob, true)
	f.collect("cinder-volume-nfs-a")
	f.endJob(serviceRemoveJob, true)
	f.awaitReleased(b)
}
