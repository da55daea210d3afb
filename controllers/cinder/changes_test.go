// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/report"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const appliedRecord = "cinder-applied"

// closedWindow gives a Cinder a window that opens in about twelve hours.
func closedWindow(cr *v1alpha1.Cinder) {
	schedule := fmt.Sprintf("0 %d * * *", (time.Now().UTC().Hour()+12)%24)
	cr.Spec.Maintenance = &v1alpha1.MaintenanceSpec{Windows: []v1alpha1.MaintenanceWindow{{Schedule: schedule, Duration: "1h"}}}
}

func openWindow(cr *v1alpha1.Cinder) {
	cr.Spec.Maintenance = &v1alpha1.MaintenanceSpec{Windows: []v1alpha1.MaintenanceWindow{{Schedule: "* * * * *", Duration: "1h"}}}
}

// labelled returns a change that restarts all services.
func labelled(value string) func(*v1alpha1.Cinder) {
	return func(cr *v1alpha1.Cinder) { cr.Spec.PodLabels = map[string]string{"change": value} }
}

// withClosedWindow installs a Cinder whose window is closed from the start.
func withClosedWindow(t *testing.T) *fixture {
	t.Helper()
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	f.report()
	f.secrets()
	f.cinder(closedWindow)
	f.backupBackend("nfs-b")
	f.backend("nfs-a")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()
	f.awaitUpToDate()
	return f
}

func (f *fixture) awaitUpToDate() {
	f.Helper()
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		c := meta.FindStatusCondition(cr.Status.Conditions, v1alpha1.ConditionUpToDate)
		if c == nil || c.Status != metav1.ConditionTrue || c.ObservedGeneration != cr.Generation {
			return errors.New(conditionsText(cr.Status.Conditions))
		}
		return nil
	})
}

// expectUntouched checks that the Cinder is Ready for its spec, and that no Deployment was written.
func (f *fixture) expectUntouched(generations map[string]int64) {
	f.Helper()
	f.passes()
	if now := f.generations(); !maps.Equal(now, generations) {
		f.Fatalf("the generations were %v, and are %v", generations, now)
	}
	f.awaitReady()
}

func (f *fixture) applyNow(id string) {
	f.Helper()
	f.update(func(cr *v1alpha1.Cinder) {
		metav1.SetMetaDataAnnotation(&cr.ObjectMeta, v1alpha1.AnnotationApplyNow, id)
	})
}

func (f *fixture) awaitPodLabel(deployment, want string) {
	f.Helper()
	testenv.Eventually(f, "the label in "+deployment, func(context.Context) error {
		if got := f.deployment(deployment).Spec.Template.Labels["change"]; got != want {
			return fmt.Errorf("it is %q; conditions are %s", got, conditionsText(f.get().Status.Conditions))
		}
		return nil
	})
}

func TestChange_WaitsForItsWindowWhileTheCinderIsServed(t *testing.T) {
	f := withClosedWindow(t)
	before := f.generations()
	f.update(func(cr *v1alpha1.Cinder) { labelled("a")(cr); toRelease("2026.2")(cr) })
	f.awaitSays(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow,
		"spec.image, spec.openStackRelease, spec.podLabels", "api, scheduler, volume-nfs-a, backup", "opens at")
	f.expectUntouched(before)
	f.absent(&batchv1.Job{}, "cinder-db-expand")
	waiting := f.get().Status.Change
	if waiting.Until == nil || time.Until(waiting.Until.Time) < 10*time.Hour {
		t.Errorf("the change waits until %v", waiting.Until)
	}

	f.awaitNewPassword("cinder", "cinder-scheduler", "cinder-volume-nfs-a", "cinder-backup")
	f.runPass(2)
	f.deleteChild(&appsv1.Deployment{}, "cinder-backup")
	f.awaitChild(&appsv1.Deployment{}, "cinder-backup")
	f.awaitImage("cinder-backup", "registry.example.org/cinder:2026.1")
	f.awaitPodLabel("cinder-backup", "")
	f.awaitReady()
	if now := f.get().Status.Change; now.ID != waiting.ID {
		t.Errorf("scaling has changed %+v to %+v", waiting, now)
	}

	before = f.generations()
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.PodLabels = nil; toRelease("2026.1")(cr) })
	f.awaitUpToDate()
	f.expectUntouched(before)

	f.update(labelled("b"))
	f.awaitCondition(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow)
	f.update(openWindow)
	f.awaitPodLabel("cinder-backup", "b")
	f.awaitUpToDate()
	f.awaitEvent(v1alpha1.EventChangeReleased)
}

func TestChange_AnAbortInTwoStepsDoesNotWait(t *testing.T) {
	f := withClosedWindow(t)
	f.bump()
	f.awaitCondition(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow)
	f.applyNow(f.get().Status.Change.ID)
	f.toPhase(v1alpha1.UpgradePhaseRollingUpdate)
	f.awaitImage("cinder-scheduler", newImage)
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.OpenStackRelease = "2026.1" })
	f.awaitCondition(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonUpgradeHeld)
	f.update(toRelease("2026.1"))
	f.awaitImage("cinder-scheduler", oldImage)
}

func TestChange_OfBackendsWaits(t *testing.T) {
	f := withClosedWindow(t)
	before := f.generations()
	volumes, backups := &v1alpha1.CinderBackend{}, &v1alpha1.CinderBackupBackend{}
	volumes.Namespace, volumes.Name, backups.Namespace, backups.Name = f.ns, "nfs-a", f.ns, "nfs-b"
	f.edit(volumes, func() {
		volumes.Finalizers = []string{v1alpha1.FinalizerServiceRemove}
		volumes.Spec.ExtraOptions = map[string]string{"nfs_mount_attempts": "5"}
	})
	f.awaitSays(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow, "CinderBackend/nfs-a will restart volume-nfs-a, and")
	f.expectUntouched(before)

	f.backend("nfs-c")
	for _, obj := range []client.Object{volumes, backups} {
		if err := f.hub.Delete(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	f.awaitSays(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow,
		"CinderBackend/nfs-a, CinderBackend/nfs-c, CinderBackupBackend/nfs-b will restart backup, and")
	f.expectUntouched(before)
	f.absent(&batchv1.Job{}, "cinder-nfs-a-usage")

	f.update(openWindow)
	f.awaitChild(&batchv1.Job{}, "cinder-nfs-a-usage")
	f.awaitChild(&appsv1.Deployment{}, "cinder-volume-nfs-c")
	f.awaitForeground("cinder-backup")
}

func TestChange_DeletingABackendThatWaitsRestartsNothing(t *testing.T) {
	f := withClosedWindow(t)
	before := f.generations()
	b := f.heldBackend("nfs-c")
	f.awaitSays(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow, "CinderBackend/nfs-c")
	if err := f.hub.Delete(t.Context(), b); err != nil {
		t.Fatal(err)
	}
	f.awaitReleased(b)
	f.awaitUpToDate()
	f.expectUntouched(before)
}

func TestChange_OfASecretNameActsWhenTheOldSecretIsGone(t *testing.T) {
	f := withClosedWindow(t)
	was := f.dbPasswordOf("cinder-backup")
	f.secret("db-2", map[string]string{"username": "cinder", "password": "rotated"})
	f.update(func(cr *v1alpha1.Cinder) { labelled("a")(cr); cr.Spec.Database.SecretRef.Name = "db-2" })
	f.awaitSays(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow, "spec.database, spec.podLabels")
	f.deleteChild(&corev1.Secret{}, "db")
	f.awaitSays(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow, "the change of spec.podLabels will")
	f.awaitReady()
	f.awaitPodLabel("cinder-backup", "")
	if f.dbPasswordOf("cinder-backup") == was {
		t.Error("the pods keep the old password")
	}
}

func TestChange_KeepsTheBackupServiceWhoseKeyWasDeletedWithItsTarget(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.keySecret("key")
	f.cinder(closedWindow)
	target := f.rbdBackup("ceph", "backup", "key")
	f.backend("nfs-a")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()
	before := f.generations()
	if err := f.hub.Delete(t.Context(), target); err != nil {
		t.Fatal(err)
	}
	f.awaitCondition(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow)
	f.deleteChild(&corev1.Secret{}, "key")
	f.awaitSays(v1alpha1.ConditionBackupBackendReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackupBackend, "does not exist")
	if d := f.deployment("cinder-backup"); d.DeletionTimestamp != nil || d.Generation != before[d.Name] {
		t.Errorf("the backup Deployment has changed: %+v", d.ObjectMeta)
	}
}

func TestChange_WaitsForRunningWork(t *testing.T) {
	f := withClosedWindow(t)
	before := f.generations()
	f.report(func(r *report.Report) { r.Work.States = []report.State{{Kind: "backup", State: "creating", Count: 1}} })
	f.update(func(cr *v1alpha1.Cinder) {
		labelled("a")(cr)
		cr.Spec.Maintenance = &v1alpha1.MaintenanceSpec{WaitForIdle: "2h"}
	})
	f.awaitSays(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForIdle, "a backup in the state creating")
	f.expectUntouched(before)
	f.report()
	f.awaitPodLabel("cinder-backup", "a")
}

func TestChange_StillWaitsOnARebuiltHub(t *testing.T) {
	f := withClosedWindow(t)
	before := f.generations()
	f.update(labelled("a"))
	f.awaitCondition(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow)
	id := f.get().Status.Change.ID
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: f.ns, Name: name} }
	f.loseHub(&v1alpha1.CinderBackend{ObjectMeta: named("nfs-a")}, &v1alpha1.CinderBackupBackend{ObjectMeta: named("nfs-b")})

	f.cinder(closedWindow, labelled("a"))
	f.awaitCondition(v1alpha1.ConditionBackendsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackends)
	f.backend("nfs-a")
	f.awaitSays(v1alpha1.ConditionBackupBackendReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackupBackend, "does not exist")
	f.backupBackend("nfs-b")
	f.awaitReady()
	f.expectUntouched(before)
	if now := f.get().Status.Change; !now.Waits() || now.ID != id {
		t.Errorf("the change had the ID %s, and is %+v", id, now)
	}
}

func TestChange_StillWaitsWithoutTheRecord(t *testing.T) {
	f := withClosedWindow(t)
	before := f.generations()
	f.pause()
	record := &corev1.Secret{}
	f.deleteChild(record, appliedRecord)
	f.awaitCached(record)
	f.update(func(cr *v1alpha1.Cinder) { labelled("a")(cr); toRelease("2026.2")(cr) })
	f.awaitCondition(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonPaused)
	f.resume()
	f.awaitSays(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow, "applied last are unknown")
	f.awaitEvent(v1alpha1.EventAppliedSpecsLost)

	// The status confirms the specs that differ only in the upgrade.
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.PodLabels = nil })
	f.awaitReady()
	f.absent(&batchv1.Job{}, "cinder-db-expand")
	// The reporter never waits.
	before["cinder-reporter"] = f.generations()["cinder-reporter"]
	f.expectUntouched(before)
}

// editRecord gives the recorded specs another service account.
func (f *fixture) editRecord() {
	f.Helper()
	record := &corev1.Secret{}
	f.awaitChild(record, appliedRecord)
	record.Data["applied.json"] = bytes.Replace(record.Data["applied.json"], []byte(`"cinder":{`), []byte(`"cinder":{"serviceAccountName":"other",`), 1)
	if err := f.children.Update(f.Context(), record); err != nil {
		f.Fatal(err)
	}
}

func TestChange_AnEditedRecordIsNotServed(t *testing.T) {
	f := withClosedWindow(t)
	before := f.generations()
	f.editRecord()
	f.awaitEvent(v1alpha1.EventAppliedSpecsLost)
	f.expectUntouched(before)

	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: f.ns, Name: name} }
	f.loseHub(&v1alpha1.CinderBackend{ObjectMeta: named("nfs-a")}, &v1alpha1.CinderBackupBackend{ObjectMeta: named("nfs-b")})
	f.editRecord()
	f.cinder(closedWindow)
	f.backend("nfs-a")
	f.backupBackend("nfs-b")
	f.awaitUpToDate()
	f.expectUntouched(before)
}

func TestChange_SpecsThatDoNotFitTheRecordHaveAnEvent(t *testing.T) {
	f := withClosedWindow(t)
	// JSON needs six bytes for this character.
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.PodAnnotations = map[string]string{"large": strings.Repeat("<", 160<<10)}
		openWindow(cr)
	})
	f.awaitEvent(v1alpha1.EventAppliedSpecsTooLarge)
}

// createdByAnEarlierOperator changes the children of a paused Cinder as if an operator with other scripts had created them.
func (f *fixture) createdByAnEarlierOperator(deployments ...string) {
	f.Helper()
	old := &corev1.ConfigMap{}
	f.awaitChild(old, scriptFiles)
	old.Labels[projection.LabelRevisionBase] = "cinder-scripts"
	delete(old.Labels, projection.LabelMetadataOnly)
	old = &corev1.ConfigMap{
		Namespace: f.ns, Name: "cinder-scripts", Labels: old.Labels, Data: map[string]string{"start": "old"},
	}
	f.create(f.children, old)
	f.awaitCached(old)
	for _, name := range deployments {
		d := f.deployment(name)
		source := scriptsOf(&d.Spec.Template)
		source.Name, source.Items = "cinder-scripts", nil
		f.updateAsAnEarlierOperator(d)
	}
	f.recordedByAnEarlierOperator()
}

func (f *fixture) recordedByAnEarlierOperator() {
	f.Helper()
	record := &corev1.Secret{}
	f.awaitChild(record, appliedRecord)
	record.Data["applied.json"] = bytes.ReplaceAll(record.Data["applied.json"], []byte(operatorVersion), []byte("v0.0.1"))
	f.updateAsAnEarlierOperator(record)
}

// updateAsAnEarlierOperator waits for the cache, because a new operator reads all children at its start.
func (f *fixture) updateAsAnEarlierOperator(child client.Object) {
	f.Helper()
	if err := f.children.Update(f.Context(), child); err != nil {
		f.Fatal(err)
	}
	f.awaitCached(child)
}

// awaitCached waits until the operator's cache has this version of a child. Without a version, the child must be absent.
func (f *fixture) awaitCached(child client.Object) {
	f.Helper()
	testenv.Eventually(f, "the cache to have "+child.GetName(), func(ctx context.Context) error {
		target, err := suite.deps.Registry.Resolve(ctx, f.get())
		if err != nil {
			return err
		}
		scope, err := suite.deps.Projector.Scope(target, f.get())
		if err != nil {
			return err
		}
		cached := child.DeepCopyObject().(client.Object)
		cached.SetResourceVersion("")
		if child.GetName() == scriptFiles {
			cached, err = scope.Keys(ctx, scriptFiles)
		} else {
			err = client.IgnoreNotFound(scope.Get(ctx, child.GetName(), cached))
		}
		if err != nil {
			return err
		}
		if cached.GetResourceVersion() != child.GetResourceVersion() {
			return fmt.Errorf("it has the version %s, want %s", cached.GetResourceVersion(), child.GetResourceVersion())
		}
		return nil
	})
}

func (f *fixture) awaitWaitingUpdate(services ...string) {
	f.Helper()
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		if u := cr.Status.OperatorUpdate; !u.Waits() || !slices.Equal(u.Restarts, services) {
			return fmt.Errorf("the update is %+v", u)
		}
		return nil
	})
}

func TestOperatorUpdate_KeepsPodsUntilTheyMustRestart(t *testing.T) {
	f := withClosedWindow(t)
	f.pause()
	f.createdByAnEarlierOperator("cinder", "cinder-scheduler", "cinder-volume-nfs-a", "cinder-backup")
	before := f.generations()
	f.resume()
	f.awaitWaitingUpdate("api", "backup", "scheduler", "volume-nfs-a")
	f.expectUntouched(before)
	f.runPass(2)
	f.awaitWaitingUpdate("api", "backup", "scheduler", "volume-nfs-a")
	old := &corev1.ConfigMap{}
	if f.awaitChild(old, workload.MountedScripts(f.deployment("cinder-scheduler").Spec.Template)); old.Data["start"] != "old" {
		t.Errorf("the scheduler has the scripts of %s", old.Name)
	}

	// Drift is repaired with the new template.
	testenv.Eventually(f, "drift", func(ctx context.Context) error {
		d := f.deployment("cinder-volume-nfs-a")
		d.Spec.Template.Spec.Containers[0].Image = "registry.example.org/other"
		return f.children.Update(ctx, d)
	})
	f.awaitWaitingUpdate("api", "backup", "scheduler")
	f.awaitImage("cinder-volume-nfs-a", "registry.example.org/cinder:2026.1")

	// A change of the spec takes only its own service along.
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.API = &v1alpha1.APISpec{UWSGI: &v1alpha1.UWSGISpec{Threads: new(int32(2))}}
	})
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		if !cr.Status.Change.Waits() {
			return errors.New("no change waits")
		}
		return nil
	})
	f.applyNow(f.get().Status.Change.ID)
	f.awaitWaitingUpdate("backup", "scheduler")

	f.applyNow(f.get().Status.OperatorUpdate.ID)
	f.awaitUpToDate()
	if name := workload.MountedScripts(f.deployment("cinder-backup").Spec.Template); name == "cinder-scripts" {
		t.Errorf("the backup service still mounts %s", name)
	}
	f.passes()
	f.absent(old, "cinder-scripts")
}

func TestOperatorUpdate_HoldsNoCredential(t *testing.T) {
	for name, rotateFirst := range map[string]bool{"rotated before the new operator runs": true, "rotated while the update waits": false} {
		t.Run(name, func(t *testing.T) {
			f := withClosedWindow(t)
			f.pause()
			f.createdByAnEarlierOperator("cinder-backup")
			was := f.dbPasswordOf("cinder-backup")
			if !rotateFirst {
				f.resume()
				f.awaitWaitingUpdate("backup")
			}
			f.setSecret("db", "password", "rotated")
			if rotateFirst {
				f.resume()
			}
			testenv.Eventually(f, "the new password", func(context.Context) error {
				if f.dbPasswordOf("cinder-backup") == was {
					return errors.New(conditionsText(f.get().Status.Conditions))
				}
				return nil
			})
			f.awaitUpToDate()
		})
	}
}

// Version 0.1.0 wrote digests without a key. The scheduler has an outdated credential, so it cannot wait.
func TestOperatorUpdate_ComparesDigestsWithoutAKey(t *testing.T) {
	f := withClosedWindow(t)
	f.pause()
	connection := &corev1.Secret{}
	f.awaitChild(connection, render.DBConnectionName("cinder"))
	for name, credential := range map[string]string{"cinder-backup": string(connection.Data[render.KeyConnection]), "cinder-scheduler": "outdated"} {
		d := f.deployment(name)
		d.Spec.Template.Annotations[render.AnnotationDBConnectionHash] = render.Digest(credential)
		f.updateAsAnEarlierOperator(d)
	}
	f.recordedByAnEarlierOperator()
	f.resume()
	f.awaitWaitingUpdate("backup")
}

func TestOperatorUpdate_WaitsBesideAChangeThatNeverEnds(t *testing.T) {
	f := withClosedWindow(t)
	f.update(func(cr *v1alpha1.Cinder) { labelled("a")(cr); openWindow(cr) })
	f.awaitPodLabel("cinder", "a")
	f.update(closedWindow)
	f.pause()
	f.createdByAnEarlierOperator("cinder-backup")
	f.resume()
	testenv.Eventually(f, "the update to wait", func(context.Context) error {
		if s := f.get().Status; !s.OperatorUpdate.Waits() || s.Change.State != v1alpha1.ChangeInProgress {
			return fmt.Errorf("the change is %+v, and the update %+v", s.Change, s.OperatorUpdate)
		}
		return nil
	})
}
