// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const syncJob = "cinder-db-sync"

func (f *fixture) jobUID(name string) types.UID {
	f.Helper()
	var job batchv1.Job
	f.awaitChild(&job, name)
	return job.UID
}

func (f *fixture) deleteJob(name string) {
	f.Helper()
	job := &batchv1.Job{Namespace: f.ns, Name: name}
	if err := f.children.Delete(f.Context(), job, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
		f.Fatal(err)
	}
}

func TestDBSync_RepeatsOnlyForAnotherImageOrDatabase(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	f.install()
	former := f.jobUID(syncJob)

	f.setSecret("db", "password", "rotated")
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"max_over_subscription_ratio": "3"}}
		cr.Spec.Jobs = &v1alpha1.JobSpec{NodeSelector: map[string]string{"role": "jobs"}}
	})
	f.awaitReady()
	if now := f.jobUID(syncJob); now != former {
		t.Error("another configuration and password run the migration again")
	}
	f.deleteJob(syncJob)
	f.passes()
	f.absent(&batchv1.Job{}, syncJob)

	former = ""
	for _, c := range []struct {
		name   string
		change func(*v1alpha1.Cinder)
		want   string
	}{
		{"image", func(cr *v1alpha1.Cinder) { cr.Spec.Image.Tag = "2026.1-p1" }, ""},
		{"host", func(cr *v1alpha1.Cinder) { cr.Spec.Database.Host = "other" }, "other:3306/cinder"},
		{"port", func(cr *v1alpha1.Cinder) { cr.Spec.Database.Port = new(int32(3307)) }, "other:3307/cinder"},
		{"database name", func(cr *v1alpha1.Cinder) { cr.Spec.Database.Database = "volumes" }, "other:3307/volumes"},
	} {
		used := f.secretValue("cinder-db-connection", "connection")
		f.update(c.change)
		f.awaitNewJob(syncJob, former)
		message := f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDBSyncInProgress)
		if moves := strings.Contains(message, "stay on the database"); moves != (c.want != "") {
			t.Errorf("another %s: the message is %q", c.name, message)
		}
		// A pod that starts now must find a migrated schema.
		if got := f.secretValue("cinder-db-connection", "connection"); got != used {
			t.Errorf("another %s: the services are on %s while its schema is migrated", c.name, got)
		}
		if got := f.secretValue("cinder-db-connection", "migration"); !strings.Contains(got, c.want+"?") && c.want != "" {
			t.Errorf("another %s: the migration runs on %s", c.name, got)
		}
		former = f.endJob(syncJob, true).UID
		f.awaitReady()
		if got := f.secretValue("cinder-db-connection", "connection"); got != f.secretValue("cinder-db-connection", "migration") {
			t.Errorf("another %s: the services are still on %s", c.name, got)
		}
	}
	f.expectEvents("DatabaseChanged", "other."+f.ns+".svc:3306/cinder instead of", ":3307/cinder instead of", "/volumes instead of")

	// Clearing the status starts a new migration, for example after a restore of the database.
	patch := client.RawPatch(types.MergePatchType, []byte(`{"status":{"schema":null}}`))
	f.deleteJob(syncJob)
	if err := f.hub.Status().Patch(t.Context(), f.get(), patch); err != nil {
		t.Fatal(err)
	}
	f.awaitNewJob(syncJob, former)
}

func TestDBSync_RetriesOnceItsInputsChange(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder(func(cr *v1alpha1.Cinder) { cr.Spec.Database.Host = "typo" })
	for _, change := range []func(){
		func() { f.setSecret("db", "password", "corrected") },
		func() { f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Database.Host = "db" }) },
		func() {
			f.update(func(cr *v1alpha1.Cinder) {
				cr.Spec.ExtraConfig = map[string]map[string]string{"database": {"max_retries": "3"}}
			})
		},
		func() { f.deleteJob(syncJob) },
	} {
		failed := f.endJob(syncJob, false)
		f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDBSyncFailed, "runs again once")
		f.update(func(cr *v1alpha1.Cinder) { cr.Annotations = map[string]string{"test/again": string(failed.UID)} })
		if f.jobUID(syncJob) != failed.UID {
			t.Fatal("it runs again for nothing")
		}
		change()
		f.awaitNewJob(syncJob, failed.UID)
	}
	f.endJob(syncJob, true)
	f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionTrue, v1alpha1.ReasonDatabaseSynced)
}

func TestDBSync_NeverRunsAnOlderImageAfterAnAbortedUpgrade(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	former := f.jobUID(syncJob)
	f.bump()
	f.toPhase(v1alpha1.UpgradePhaseExpanding)
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.OpenStackRelease, cr.Spec.Image.Tag = "2026.1", "2026.1-p1" })
	f.awaitEvent("UpgradeAborted")
	f.awaitImage("cinder-scheduler", "registry.example.org/cinder:2026.1-p1")
	f.awaitReady()
	f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionTrue, v1alpha1.ReasonDatabaseSynced, "2026.2", "aborted")
	if f.jobUID(syncJob) != former {
		t.Error("the older image migrates the schema")
	}

	// The same database must be upgraded again. Another database has no newer schema.
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Database.Host = "other" })
	f.awaitNewJob(syncJob, former)
}

func TestUpgrade_AndDatabaseChangeRunOneAfterTheOther(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	typ := v1alpha1.ConditionDatabaseReady
	host := f.get().Spec.Database.Host
	move := func(host string) {
		f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Database.Host = host })
	}
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.Database.Host, cr.Spec.OpenStackRelease, cr.Spec.Image.Tag = "other", "2026.2", "2026.2"
	})
	f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonUpgradePathInvalid, "other", "2026.1")
	move(host)
	f.toPhase(v1alpha1.UpgradePhaseMigrating)
	move("other")
	f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonUpgradeTargetChanged, "other", "revert it to continue")
	move(host)
	f.toPhaseFrom(v1alpha1.UpgradePhaseRollingUpdate)
}

// toPhaseFrom continues an upgrade that is in the migration phase.
func (f *fixture) toPhaseFrom(phase v1alpha1.UpgradePhase) {
	f.Helper()
	f.endJob("cinder-db-migrate", true)
	f.awaitPhase(phase)
}

// An earlier operator did not record the schema in the status.
func TestDBSync_OfAnEarlierOperatorIsNotRepeated(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	var job batchv1.Job
	f.awaitChild(&job, syncJob)
	patch := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"annotations":{"cinder.c5c3.io/rerun-key":null,"cinder.c5c3.io/job-spec-hash":"former"}}}`))
	if err := f.children.Patch(t.Context(), &job, patch); err != nil {
		t.Fatal(err)
	}
	forget := client.RawPatch(types.MergePatchType, []byte(`{"status":{"schema":null}}`))
	if err := f.hub.Status().Patch(t.Context(), f.get(), forget); err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(f, "the schema to be remembered", func(context.Context) error {
		cr := f.get()
		if c := meta.FindStatusCondition(cr.Status.Conditions, v1alpha1.ConditionDatabaseReady); c == nil || c.Status != metav1.ConditionTrue {
			t.Fatalf("conditions are %s", conditionsText(cr.Status.Conditions))
		}
		if cr.Status.Schema == nil {
			return fmt.Errorf("the status is %+v", cr.Status)
		}
		return nil
	})
	if f.jobUID(syncJob) != job.UID {
		t.Error("the migration runs again")
	}
	if n := len(f.events("DatabaseSynced")); n != 1 {
		t.Errorf("%d events DatabaseSynced of type %s", n, corev1.EventTypeNormal)
	}
}
