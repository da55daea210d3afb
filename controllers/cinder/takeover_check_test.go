// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

const (
	namesJob        = "cinder-data-check-names"
	backendNamesJob = namesJob + "-nfs-a"
	takeoverReady   = v1alpha1.ConditionTakeoverReady
)

// beginTakeover returns the Job that has found the old Cinder. Its repetition is due.
func (f *fixture) beginTakeover() *batchv1.Job {
	f.Helper()
	withData.Store(f.ns, true)
	f.secrets()
	f.cinder()
	found := f.failJob(syncJob, batchv1.JobReasonPodFailurePolicy, "", time.Now().Add(-24*time.Hour))
	f.awaitCondition(takeoverReady, metav1.ConditionUnknown, v1alpha1.ReasonTakeoverCheckInProgress)
	return found
}

// sayNamesMutable plays the controller of the backends.
func (f *fixture) sayNamesMutable(b *v1alpha1.CinderBackend, mutable bool) {
	f.Helper()
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"status":{"namesMutable":%t}}`, mutable))
	if err := f.hub.Status().Patch(f.Context(), b, patch); err != nil {
		f.Fatal(err)
	}
}

// renameAll changes each name of the Cinder and of a backend.
func (f *fixture) renameAll(b *v1alpha1.CinderBackend, name string, allowed bool) {
	f.Helper()
	for obj, spec := range map[client.Object]string{
		f.get(): `{"availabilityZone":"NAME","nameTemplates":{"volume":"NAME%s","snapshot":"NAME%s"}}`,
		b:       `{"availabilityZone":"NAME","names":{"host":"NAME","section":"NAME","volumeBackendName":"NAME"}}`,
	} {
		patch := `{"status":{"namesMutable":true},"spec":` + strings.ReplaceAll(spec, "NAME", name) + `}`
		err := f.hub.Patch(f.Context(), obj, client.RawPatch(types.MergePatchType, []byte(patch)))
		if allowed != (err == nil) || allowed == apierrors.IsInvalid(err) {
			f.Fatalf("rename %s to %s: the error is %v", obj.GetName(), name, err)
		}
	}
}

// acceptFindings does what the command at the end of a message does.
func (f *fixture) acceptFindings(message string) {
	f.Helper()
	_, id, _ := strings.Cut(message, v1alpha1.AnnotationAcceptDataLoss+"=")
	f.update(func(cr *v1alpha1.Cinder) {
		metav1.SetMetaDataAnnotation(&cr.ObjectMeta, v1alpha1.AnnotationAcceptDataLoss, id)
	})
}

func (f *fixture) findInTakeover(job, lines string) *batchv1.Job {
	f.Helper()
	return f.failJob(job, batchv1.JobReasonPodFailurePolicy, lines, time.Now())
}

func (f *fixture) awaitMismatch(parts ...string) string {
	f.Helper()
	f.awaitSays(takeoverReady, metav1.ConditionFalse, v1alpha1.ReasonTakeoverMismatch, parts...)
	return f.awaitCondition(takeoverReady, metav1.ConditionFalse, v1alpha1.ReasonTakeoverMismatch)
}

func TestTakeover_NamesCanBeCorrectedUntilTheFirstStart(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	b := f.backend("nfs-a")
	heartbeats := f.beginTakeover()
	wrong := f.failJob(backendNamesJob, batchv1.JobReasonPodFailurePolicy, "Host 3 old\nCluster 3 \nVolumeTemplate 3 old%s\nPassword 1 hunter", time.Now())
	first := f.endJob(namesJob, true)
	f.awaitSays(takeoverReady, metav1.ConditionFalse, v1alpha1.ReasonTakeoverMismatch, `Cinder cinder: set spec.nameTemplates.volume to "old%s"`,
		"remove spec.names.cluster", `CinderBackend nfs-a: set spec.names.host to "old", as in 3 of the old volumes. Keep`, "delete Job "+backendNamesJob)
	var job batchv1.Job
	if f.awaitChild(&job, syncJob); job.UID != heartbeats.UID {
		t.Error("a migration has begun with wrong names")
	}

	f.pause()
	f.awaitSays(takeoverReady, metav1.ConditionUnknown, v1alpha1.ReasonTakeoverCheckInProgress, "cannot check the current specs")
	f.sayNamesMutable(b, true)
	f.renameAll(b, "old", true)
	f.sayCredentials(b, &b.Status.Conditions, metav1.ConditionTrue, v1alpha1.ReasonCredentialsNotRequired)
	f.resume()
	f.another(wrong)
	f.awaitChild(&job, backendNamesJob)
	f.pod("fits", job.UID, corev1.PodSucceeded, "Found 3 \nSharedHost 2 node@old\n")
	f.endJob(backendNamesJob, true)
	f.another(first)
	if err := contains(fmt.Sprint(f.endJob(namesJob, true).Spec.Template.Spec.Containers[0].Env), "node@old"); err != nil {
		t.Error(err)
	}
	f.awaitSays(takeoverReady, metav1.ConditionTrue, v1alpha1.ReasonTakeoverChecked, "CinderBackend nfs-a (generation 2)", "3 of 3 volumes", "update_host")

	f.another(heartbeats)
	f.endJob(syncJob, true)
	f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDBSyncInProgress, "are immutable")
	f.noChild(&appsv1.Deployment{}, "cinder-scheduler")
	f.sayNamesMutable(b, false)
	f.awaitReady()
	f.awaitGone(&batchv1.Job{}, backendNamesJob)
	if c := meta.FindStatusCondition(f.get().Status.Conditions, takeoverReady); c != nil {
		t.Errorf("the condition stays: %v", c)
	}
	f.renameAll(b, "late", false)

	spec := f.get().Spec
	f.loseHub()
	f.cinder(func(cr *v1alpha1.Cinder) { cr.Spec = spec })
	f.awaitReady()
	f.renameAll(b, "rebuilt", false)
}

func TestTakeover_AFailedCheckHoldsUntilItIsAccepted(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	heartbeats := f.beginTakeover()
	f.endJob(namesJob, false)
	f.acceptFindings(f.awaitCondition(takeoverReady, metav1.ConditionFalse, v1alpha1.ReasonTakeoverCheckFailed))
	f.another(heartbeats)
	f.endJob(syncJob, true)
	f.awaitChild(&appsv1.Deployment{}, "cinder-scheduler")
}

func TestTakeover_AnEditIsCheckedAgainAndSoAreTheHeartbeats(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	heartbeats := f.beginTakeover()
	fitted := f.endJob(namesJob, true)
	f.another(heartbeats)
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.AvailabilityZone = "other" })
	f.another(fitted)
	f.awaitCondition(takeoverReady, metav1.ConditionUnknown, v1alpha1.ReasonTakeoverCheckInProgress)
	f.endJobAt(syncJob, true, metav1.NewTime(time.Now().Add(-2*time.Hour)))
	f.awaitGone(&batchv1.Job{}, syncJob)
	f.noChild(&appsv1.Deployment{}, "cinder-scheduler")
}

func TestTakeover_AResultOutlivesItsPod(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.backend("nfs-a")
	f.beginTakeover()
	var job batchv1.Job
	f.awaitChild(&job, backendNamesJob)
	f.pod("drained", job.UID, corev1.PodSucceeded, "Found 3 \nSharedHost 2 node@old\n")
	f.endJob(backendNamesJob, true)
	f.awaitChild(&job, namesJob)
	if err := f.children.Delete(f.Context(), &corev1.Pod{Name: "drained", Namespace: f.ns}); err != nil {
		t.Fatal(err)
	}
	f.endJob(namesJob, true)
	f.awaitSays(takeoverReady, metav1.ConditionTrue, v1alpha1.ReasonTakeoverChecked, "node@old")
}

func TestTakeover_OnlyTheFindingsThatWereShownAreAccepted(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.backend("nfs-a")
	f.beginTakeover()
	f.findInTakeover(backendNamesJob, "Missing 1 lost")
	if message := f.awaitMismatch("lost"); strings.Contains(message, "kubectl annotate") {
		t.Errorf("a Job is pending, but the message is %q", message)
	}
	fitted := f.endJob(namesJob, true)
	f.acceptFindings(f.awaitMismatch("kubectl annotate"))
	f.awaitMismatch("accepts this")

	if err := f.children.Delete(f.Context(), fitted, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
		t.Fatal(err)
	}
	f.another(fitted)
	f.awaitMismatch("Keep the old Cinder running")
	f.findInTakeover(namesJob, "Unserved 9 forgotten@lvm")
	f.awaitMismatch("forgotten@lvm", "kubectl annotate")
}

func TestTakeover_SuggestsNoNameThatTheSchemaRefuses(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.backend("nfs-a")
	f.beginTakeover()
	f.findInTakeover(backendNamesJob, "BackendName 1 ceph/ssd")
	f.findInTakeover(namesJob, "Unserved 1 bare\nUnserved 1 rbd:volumes@SSD")
	f.awaitMismatch(`"ceph/ssd", which no spec can have: change volume_backend_name`,
		`"bare", which no spec can have: start anyway`, `spec.names.section of "rbd:volumes@SSD"`)
}

func TestTakeover_AnEmptyDatabaseDoesNotAdviseStoppingTheOldCinder(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	heartbeats := f.beginTakeover()
	var job batchv1.Job
	f.awaitChild(&job, namesJob)
	f.pod("empty", job.UID, corev1.PodSucceeded, "Empty 0 \n")
	f.endJob(namesJob, true)
	f.awaitMismatch("the database is empty")
	f.another(heartbeats)
}
