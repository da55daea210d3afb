// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const releaseRecord = "cinder-release-state"

func toRelease(release string) func(*v1alpha1.Cinder) {
	return func(cr *v1alpha1.Cinder) { cr.Spec.OpenStackRelease, cr.Spec.Image.Tag = release, release }
}

// rebuildHub replaces the Cinder by one without a status. Without keepRecord, the children are
// those of an earlier version of the operator.
func (f *fixture) rebuildHub(keepRecord bool, change ...func(*v1alpha1.Cinder)) {
	f.Helper()
	f.loseHub()
	if !keepRecord {
		f.deleteChild(&corev1.ConfigMap{}, releaseRecord)
	}
	f.cinder(change...)
}

func (f *fixture) deleteChild(obj client.Object, name string) {
	f.Helper()
	obj.SetNamespace(f.ns)
	obj.SetName(name)
	if err := f.children.Delete(f.Context(), obj); err != nil {
		f.Fatal(err)
	}
}

// restoreStatus gives the Cinder an earlier status, as a backup of the hub does.
func (f *fixture) restoreStatus(status v1alpha1.CinderStatus) {
	f.Helper()
	f.pause()
	testenv.Eventually(f, "write the status", func(ctx context.Context) error {
		cr := f.get()
		status.DeepCopyInto(&cr.Status)
		return f.hub.Status().Update(ctx, cr)
	})
	f.resume()
}

func withAndWithoutRecord(t *testing.T, test func(f *fixture, keepRecord bool)) {
	for name, keepRecord := range map[string]bool{"with a record": true, "children of an earlier operator": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := onTarget(t)
			f.register("edge")
			f.install()
			test(f, keepRecord)
		})
	}
}

func TestHubRebuild_ContinuesAnUpgradeInEveryPhase(t *testing.T) {
	t.Parallel()
	withAndWithoutRecord(t, func(f *fixture, keepRecord bool) {
		synced := f.jobUID(syncJob)
		rebuildIn := func(phase v1alpha1.UpgradePhase, reason, apiImage string) {
			f.Helper()
			f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, reason)
			f.rebuildHub(keepRecord, toRelease("2026.2"))
			f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, reason)
			if s := f.get().Status; s.InstalledRelease != "2026.1" || s.TargetRelease != "2026.2" || s.UpgradePhase != phase {
				f.Fatalf("in phase %s, the rebuilt hub has the status %+v", phase, s)
			}
			if f.imageOf(cinderName) != apiImage || f.jobUID(syncJob) != synced {
				f.Fatalf("in phase %s, the rebuilt hub skipped a part of the upgrade", phase)
			}
		}
		f.bump()
		f.toPhase(v1alpha1.UpgradePhaseExpanding)
		rebuildIn(v1alpha1.UpgradePhaseExpanding, v1alpha1.ReasonExpandInProgress, oldImage)
		f.endJob("cinder-db-expand", true)
		f.awaitChild(&batchv1.Job{}, "cinder-db-migrate")
		rebuildIn(v1alpha1.UpgradePhaseMigrating, v1alpha1.ReasonMigrateInProgress, oldImage)

		f.rebuildHub(keepRecord, toRelease("2027.1"))
		f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonUpgradeTargetChanged)
		f.bump()
		f.endJob("cinder-db-migrate", true)
		rebuildIn(v1alpha1.UpgradePhaseRollingUpdate, v1alpha1.ReasonUpgradeRollingUpdate, oldImage)
		for _, w := range rollOrder {
			f.awaitImage(w.name, newImage)
			f.setRollout(w.name, 0)
		}
		rebuildIn(v1alpha1.UpgradePhaseContracting, v1alpha1.ReasonContractInProgress, newImage)
		f.endJob("cinder-db-contract", true)
		f.awaitNewJob(syncJob, synced)
		f.rebuildHub(keepRecord, toRelease("2026.1"))
		f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDowngradeNotSupported)
		f.bump()
		f.endNextJob(syncJob)
		f.awaitReady()
		f.removeCinder()
		f.absent(&corev1.ConfigMap{}, releaseRecord)
	})
}

func TestHubRebuild_RefusesWhatALivingHubRefuses(t *testing.T) {
	t.Parallel()
	withAndWithoutRecord(t, func(f *fixture, keepRecord bool) {
		typ, used := v1alpha1.ConditionDatabaseReady, f.secretValue("cinder-db-connection", "connection")
		move := func(cr *v1alpha1.Cinder) { cr.Spec.Database.Host = "other" }
		f.rebuildHub(keepRecord, toRelease("2027.2"))
		f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonUpgradePathInvalid, "skips a release")
		f.rebuildHub(keepRecord, toRelease("2026.2"), move)
		f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonUpgradePathInvalid, "change one at a time")
		f.deleteJob(syncJob)
		f.rebuildHub(keepRecord, move)
		f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonDBSyncInProgress, "stay on the database db."+f.ns)
		if got := f.secretValue("cinder-db-connection", "connection"); got != used || f.imageOf("cinder-scheduler") != oldImage {
			f.Errorf("the services use %s and the image %s", got, f.imageOf("cinder-scheduler"))
		}
	})
}

func TestRestoredStatus_FollowsTheRecord(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	before := f.get().Status
	f.bump()
	f.toPhase(v1alpha1.UpgradePhaseContracting)
	for _, status := range []v1alpha1.CinderStatus{before, {}} {
		f.restoreStatus(status)
		f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonContractInProgress)
	}
	f.awaitOneEvent("UpgradeInitiated", corev1.EventTypeNormal)

	// The schema of an aborted upgrade stays known.
	f.update(toRelease("2026.1"))
	f.awaitReady()
	f.restoreStatus(before)
	f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionTrue, v1alpha1.ReasonDatabaseSynced, "2026.2 was aborted")
}

// No garbage collector runs here, so the children of the deleted Cinder stay.
func TestReleaseRecord_OfADeletedCinderOnTheHubIsIgnored(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	f.removeCinder()
	f.cinder(toRelease("2027.2"))
	f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDBSyncInProgress)
}

func TestReleaseRecord_IsRepairedAndPrecedesAnUpgrade(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	var record corev1.ConfigMap
	f.awaitChild(&record, releaseRecord)
	want := record.Data["state.json"]
	damage := func(ctx context.Context, opts ...client.PatchOption) error {
		return f.children.Patch(ctx, record.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(`{"data":{"state.json":"Expanding"}}`)), opts...)
	}
	if err := damage(t.Context()); err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(f, "the repair of the record", func(context.Context) error {
		if f.awaitChild(&record, releaseRecord); record.Data["state.json"] != want {
			return fmt.Errorf("it has %v", record.Data)
		}
		return nil
	})

	allow := f.refuse("no new record", admissionv1.RuleWithOperations{
		Operations: []admissionv1.OperationType{admissionv1.Update},
		APIGroups:  []string{""}, APIVersions: []string{"*"}, Resources: []string{"configmaps"},
	}, "object.metadata.name != '"+releaseRecord+"' || !object.data['state.json'].contains('Expanding')", func(ctx context.Context) error {
		return damage(ctx, client.DryRunAll)
	})
	f.bump()
	f.awaitSaysUnknown(v1alpha1.ConditionDatabaseReady, releaseRecord, "no new record")
	if phase := f.get().Status.UpgradePhase; phase != "" {
		t.Errorf("the status has the phase %s, which the record lacks", phase)
	}
	allow()
	f.toPhase(v1alpha1.UpgradePhaseExpanding)
	f.awaitOneEvent("UpgradeInitiated", corev1.EventTypeNormal)
}
