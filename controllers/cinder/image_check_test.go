// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/checks"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// withImages has the namespaces whose tests end the image checks themselves.
var withImages sync.Map

// withReleases has those that also end the checks of the release in the image.
var withReleases sync.Map

func TestImageCheck_HoldsAnUpgradeToAnImageOfAnotherRelease(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	withReleases.Store(f.ns, true)
	f.install()
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.OpenStackRelease, cr.Spec.Image.Tag = "2026.2", "stable" })
	const finding = "the image lacks Cinder 29 of spec.openStackRelease, and has Cinder 28.0.0"
	f.failJob(render.ImageCheckName(cinderName, f.get().Spec.Image.Reference(), "cinder-29"), batchv1.JobReasonPodFailurePolicy, finding, time.Now())
	f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonImageReleaseMismatch, finding, v1alpha1.AnnotationSkipImageCheck)
	if phase := f.get().Status.UpgradePhase; phase != "" {
		t.Errorf("the upgrade is in the phase %s", phase)
	}
	f.awaitImage(cinderName, oldImage)
}

func installedWithImages(t *testing.T) (_ *fixture, image string) {
	t.Helper()
	t.Parallel()
	f := onHub(t)
	withImages.Store(f.ns, true)
	f.install()
	return f, f.get().Spec.Image.Reference()
}

// failImageCheck expects that the Job looks for a feature, and returns the message of the condition.
func (f *fixture) failImageCheck(image, feature string) (*batchv1.Job, string) {
	f.Helper()
	const typ, finding = v1alpha1.ConditionDatabaseReady, "the image lacks a part"
	f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonImageCheckInProgress, image)
	job := f.failJob(workload.ImageCheckFor(cinderName, image, feature), batchv1.JobReasonPodFailurePolicy, finding, time.Now())
	if c := job.Spec.Template.Spec.Containers[0]; c.Image != image || !slices.Contains(strings.Fields(c.Command[2]), feature) {
		f.Errorf("the Job runs %q in %s, want %s in %s", c.Command, c.Image, feature, image)
	}
	f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonImageCheckFailed, image, finding, "delete Job "+job.Name)
	return job, f.awaitCondition(typ, metav1.ConditionFalse, v1alpha1.ReasonImageCheckFailed)
}

func (f *fixture) isAbsent(obj client.Object, name string) bool {
	return apierrors.IsNotFound(f.children.Get(f.Context(), client.ObjectKey{Namespace: f.ns, Name: name}, obj))
}

func (f *fixture) expectAppliedImage(deployment, want string) {
	f.Helper()
	if got := workload.AppliedImage(f.deployment(deployment)); got != want {
		f.Errorf("%s has the image %s, want %s", deployment, got, want)
	}
}

// forgetCheckedImages gives the status of an earlier operator, and waits for the next pass.
func (f *fixture) forgetCheckedImages() {
	f.Helper()
	if err := f.hub.Status().Patch(f.Context(), f.get(), client.RawPatch(types.MergePatchType, []byte(`{"status":{"checkedImages":null}}`))); err != nil {
		f.Fatal(err)
	}
	f.update(func(cr *v1alpha1.Cinder) {
		metav1.SetMetaDataAnnotation(&cr.ObjectMeta, "example.org/pass", cr.ResourceVersion)
	})
	testenv.Until(f, "a new status.checkedImages", func() bool { return len(f.get().Status.CheckedImages) > 0 })
}

func TestImageCheck_HoldsANewImageButNoPassword(t *testing.T) {
	for _, release := range []string{"2026.1", "2026.2"} {
		t.Run(release, func(t *testing.T) {
			f, installed := installedWithImages(t)
			f.update(func(cr *v1alpha1.Cinder) { cr.Spec.OpenStackRelease, cr.Spec.Image.Tag = release, release+"-p1" })
			job, _ := f.failImageCheck(f.get().Spec.Image.Reference(), "services")
			f.rotatePassword(cinderName)
			f.expectAppliedImage(cinderName, installed)
			if phase := f.get().Status.UpgradePhase; phase != "" {
				t.Errorf("the upgrade is in the phase %s", phase)
			}
			f.update(func(cr *v1alpha1.Cinder) { cr.Spec.OpenStackRelease, cr.Spec.Image.Tag = "2026.1", "2026.1" })
			f.awaitReady()
			if images := f.get().Status.CheckedImages; len(images) != 1 || !f.isAbsent(&batchv1.Job{}, job.Name) {
				t.Errorf("the Job or an entry of %v is left", images)
			}
		})
	}
}

func TestImageCheck_KeepsItsJobWhileTheUpgradeIsHeld(t *testing.T) {
	f, _ := installedWithImages(t)
	f.bump()
	job, _ := f.failImageCheck(newImage, "services")
	b := &v1alpha1.CinderBackend{Name: "nfs-a", Namespace: f.ns}
	f.edit(b, func() { b.Spec.Image = vendorImage("2026.1") })
	f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonImageReleaseMismatch)
	if f.isAbsent(&batchv1.Job{}, job.Name) {
		t.Error("the hold has deleted the Job")
	}
}

func TestImageCheck_RunsBeforeTheWindowWithoutCredentials(t *testing.T) {
	f := withClosedWindow(t)
	withImages.Store(f.ns, true)
	before := f.generations()
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Image.Tag = "2026.1-pl" })
	mistyped := f.failJob(render.ImageCheckName(cinderName, oldImage+"-pl"), batchv1.JobReasonPodFailurePolicy, "the image lacks a part", time.Now())
	f.awaitSays(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow, "the image lacks a part", "maintenance window")
	f.expectUntouched(before)
	if pod := fmt.Sprint(mistyped.Spec.Template.Spec); strings.Contains(pod, "SecretKeySelector{") || strings.Contains(pod, "SecretVolumeSource{") {
		t.Errorf("the pod has a Secret: %s", pod)
	}

	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Image.Tag = "2026.1-p1" })
	f.awaitChild(&batchv1.Job{}, render.ImageCheckName(cinderName, oldImage+"-p1"))
	if !f.isAbsent(&batchv1.Job{}, mistyped.Name) {
		t.Error("the obsolete Job is left beside its successor")
	}
}

func TestImageCheck_KeepsItsJobUntilTheResultIsStored(t *testing.T) {
	f := withClosedWindow(t)
	withImages.Store(f.ns, true)
	const image = oldImage + "-p1"
	allow := f.refuse("no result is stored", admissionv1.RuleWithOperations{
		Operations: []admissionv1.OperationType{admissionv1.Update},
		APIGroups:  []string{v1alpha1.GroupVersion.Group}, APIVersions: []string{"*"}, Resources: []string{"cinders/status"},
	}, fmt.Sprintf("!(%q in object.status.checkedImages)", image), func(ctx context.Context) error {
		patch := fmt.Appendf(nil, `{"status":{"checkedImages":{%q:["services"]}}}`, image)
		return f.hub.Status().Patch(ctx, f.get(), client.RawPatch(types.MergePatchType, patch), client.DryRunAll)
	})
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Image.Tag = "2026.1-p1" })
	job := f.endJob(render.ImageCheckName(cinderName, image), true)
	f.awaitCached(job)
	f.passes()
	var kept batchv1.Job
	if f.isAbsent(&kept, job.Name) || kept.UID != job.UID {
		t.Fatal("the Job was deleted before the status had its result")
	}
	allow()
	f.awaitJobGone(job)
}

func TestWayBack_NeedsAJobOnlyAfterAChangeOfTheSchema(t *testing.T) {
	f, image := installedWithImages(t)
	rollOut := func(tag string, migrates bool) {
		toTag(tag)(f, true)
		f.endJob(render.ImageCheckName(cinderName, f.get().Spec.Image.Reference()), true)
		if f.awaitAllowed(syncJob, "Current"); migrates {
			f.refuseSchema(syncJob, v1alpha1.SchemaOlder)
			f.awaitAllowed(syncJob, "Current,Older")
		}
		f.endJob(syncJob, true)
		f.awaitImage(cinderName, f.get().Spec.Image.Reference())
		toTag(tag)(f, false)
	}
	rollOut("2026.1-p1", false)
	f.awaitImage(cinderName, image)

	rollOut("2026.1-p2", true)
	f.awaitAllowed(syncJob, "Current")
	f.refuseSchema(syncJob, v1alpha1.SchemaNewer)
	f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonSchemaNewer)
	f.expectAppliedImage(cinderName, image+"-p2")
}

func TestMigration_TheServicesGetTheWholeCommitAfterIt(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	before := f.generations()
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.Image.Tag, cr.Spec.ExtraConfig = "2026.1-p1", map[string]map[string]string{"database": {"max_retries": "3"}}
	})
	f.awaitAllowed(syncJob, "Current")
	var job batchv1.Job
	var config corev1.ConfigMap
	f.awaitChild(&job, syncJob)
	name, _ := workload.MountedConfig(job.Spec.Template)
	if f.awaitChild(&config, name); !strings.Contains(config.Data[render.KeyCinderConf], "max_retries = 3") {
		t.Errorf("the Job lacks the new option in ConfigMap %s", name)
	}
	f.passes()
	f.endJob(syncJob, true)
	f.awaitUpToDate()
	if now := f.generations()["cinder-scheduler"]; now != before["cinder-scheduler"]+1 {
		t.Errorf("the scheduler has gone from generation %d to %d, want one restart", before["cinder-scheduler"], now)
	}
}

func TestImageCheck_HoldsALockServerUntilTheUserSkipsIt(t *testing.T) {
	f, image := installedWithImages(t)
	before := f.deployment("cinder-scheduler").Generation
	f.secret("locks", map[string]string{"backend_url": "redis://locks.example.org"})
	f.update(withLockServer)
	_, message := f.failImageCheck(image, "valkey")
	f.forgetCheckedImages()
	if f.deployment("cinder-scheduler").Generation != before {
		t.Error("the scheduler has changed")
	}
	f.acceptLoss(message)
	f.awaitReady()
}

// lateSecrets is a target whose cache shows the Secrets only after some reads. It is a mock, because a test
// cannot make a real cache change between two reads of one pass.
type lateSecrets struct {
	clusters.Target
	misses *int
}

func (l lateSecrets) Inputs() clusters.Inputs { return lateInputs{l.Target.Inputs(), l.misses} }

func (lateSecrets) Serves(schema.GroupVersionKind) (bool, error) { return false, nil }

type lateInputs struct {
	clusters.Inputs
	misses *int
}

func (l lateInputs) Secret(ctx context.Context, key types.NamespacedName) (*corev1.Secret, error) {
	if *l.misses--; *l.misses >= 0 {
		return nil, apierrors.NewNotFound(corev1.Resource("secrets"), key.Name)
	}
	secret := &corev1.Secret{}
	return secret, suite.hub.Get(ctx, key, secret)
}

// One commit often brings a Secret and the spec that names it.
func TestImageCheck_IsNotSkippedIfASecretArrivesDuringThePass(t *testing.T) {
	f := newScriptsFixture(t)
	f.secret("locks", map[string]string{"backend_url": "redis://locks.example.org"})
	applied, wanted := change.Specs{Cinder: f.get().Spec}, f.get()
	withLockServer(wanted)
	for misses := range 3 {
		p, left := f.onPass(), misses
		p.Target = lateSecrets{p.Target, &left}
		run := checks.New(1).Begin(p)
		if _, open := run.Wanted(f.Context(), applied, change.Specs{Cinder: wanted.Spec}); len(open) == 0 || run.Err() != nil {
			t.Errorf("after %d reads without the Secret, the change waits for %v; error %v", misses, open, run.Err())
		}
	}
}

func TestImageCheck_HoldsOnlyTheBackendsThatNeedMore(t *testing.T) {
	f, image := installedWithImages(t)
	b := &v1alpha1.CinderBackend{Name: "nfs-a", Namespace: f.ns}
	f.edit(b, func() { b.Spec.Image = vendorImage("2026.1") })
	own, _ := f.failImageCheck(b.Spec.Image.Reference(), "volume")
	f.rotatePassword(cinderName)
	f.expectAppliedImage("cinder-volume-nfs-a", image)
	if err := f.children.Delete(f.Context(), own, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
		t.Fatal(err)
	}
	f.endJob(own.Name, true)
	f.awaitReady()
	f.expectAppliedImage("cinder-volume-nfs-a", b.Spec.Image.Reference())

	f.keySecret("key")
	f.rbdBackend("rbd-a", "cinder", "key")
	f.failImageCheck(image, "ceph")
	f.rotatePassword(cinderName, "cinder-volume-nfs-a", "cinder-backup")
	if !f.isAbsent(&appsv1.Deployment{}, "cinder-volume-rbd-a") {
		t.Error("the backend on Ceph has a Deployment")
	}
}

func TestImageCheck_AMissingFeatureFailsNoOther(t *testing.T) {
	f, image := installedWithImages(t)
	f.keySecret("key")
	f.rbdBackend("rbd-a", "cinder", "key")
	f.failImageCheck(image, "ceph")
	before := f.deployment("cinder-scheduler").Generation
	f.secret("locks", map[string]string{"backend_url": "redis://locks.example.org"})
	f.update(withLockServer)
	job := f.endJob(render.ImageCheckName(cinderName, image), true)
	if got := job.Annotations[render.AnnotationRerunKey]; got != "valkey" {
		t.Errorf("the Job checks %q, want only valkey", got)
	}
	testenv.Until(f, "a scheduler with the lock server", func() bool { return f.deployment("cinder-scheduler").Generation != before })
}

func TestImageCheck_HoldsOnlyTheBackupService(t *testing.T) {
	for name, create := range map[string]func(*fixture){
		"for its target": func(f *fixture) {
			f.backend("a")
			f.awaitChild(&appsv1.Deployment{}, "cinder-volume-a")
			f.rbdBackup("b", "cinder", "key")
		},
		"for a backend with its own image": func(f *fixture) {
			b := f.rbdBackend("a", "cinder", "key")
			f.edit(b, func() { b.Spec.Image = vendorImage("2026.1") })
			for _, feature := range []string{"volume", "ceph"} {
				f.endJob(workload.ImageCheckFor(cinderName, b.Spec.Image.Reference(), feature), true)
			}
			f.awaitChild(&appsv1.Deployment{}, "cinder-volume-a")
			f.backupBackend("b")
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := onHub(t)
			withImages.Store(f.ns, true)
			f.secrets()
			f.keySecret("key")
			f.cinder()
			f.backend("nfs-a")
			f.endJob(syncJob, true)
			f.awaitReady()
			create(f)
			f.failImageCheck(f.get().Spec.Image.Reference(), "ceph")
			f.rotatePassword(cinderName, "cinder-volume-a")
			f.absent(&appsv1.Deployment{}, "cinder-backup")
		})
	}
}

func TestImageCheck_TrustsWhatRanBeforeAnUpdateOfTheOperator(t *testing.T) {
	f, image := installedWithImages(t)
	f.keySecret("key")
	f.rbdBackend("rbd-a", "cinder", "key")
	job := f.endJob(render.ImageCheckName(cinderName, image, "ceph"), true)
	f.awaitChild(&appsv1.Deployment{}, "cinder-volume-rbd-a")
	f.awaitReady()
	f.forgetCheckedImages()
	f.awaitReady()
	if !f.isAbsent(&batchv1.Job{}, job.Name) {
		t.Error("a Job checks the image")
	}
}
