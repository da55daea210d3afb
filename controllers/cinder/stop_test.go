// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/report"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const checkJob = "cinder-db-check"

func (f *fixture) setStopped(stopped bool) {
	f.Helper()
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Stopped = &stopped })
}

// stoppedAtOnce stops a Cinder without a wait for running work.
func stoppedAtOnce(cr *v1alpha1.Cinder) {
	cr.Spec.Stopped, cr.Spec.Maintenance = new(true), cmp.Or(cr.Spec.Maintenance, &v1alpha1.MaintenanceSpec{})
	cr.Spec.Maintenance.WaitForIdle = "0s"
}

func (f *fixture) stop() {
	f.Helper()
	f.update(stoppedAtOnce)
	f.rollUntilReason(v1alpha1.ReasonStopped)
}

func (f *fixture) rollUntilReason(reason string) {
	f.Helper()
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		if cr.Status.Reason != reason || cr.Status.ObservedGeneration != cr.Generation {
			return fmt.Errorf("want the reason %s: %s", reason, conditionsText(cr.Status.Conditions))
		}
		return nil
	})
}

func (f *fixture) startAndAccept(state v1alpha1.SchemaState) {
	f.Helper()
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.Stopped = nil
		metav1.SetMetaDataAnnotation(&cr.ObjectMeta, v1alpha1.AnnotationAcceptDatabase, cr.Status.Stop.Acceptance(state))
	})
}

// expectRunning checks which Deployments want pods.
func (f *fixture) expectRunning(want string) {
	f.Helper()
	var got []string
	for _, name := range []string{"cinder", "cinder-scheduler", "cinder-backup", "cinder-volume-nfs-a", "cinder-reporter"} {
		if *f.deployment(name).Spec.Replicas > 0 {
			got = append(got, name)
		}
	}
	if strings.Join(got, " ") != want {
		f.Errorf("the Deployments with pods are %q, want %q", got, want)
	}
}

// awaitAllowed waits for a running Job that accepts these states of the schema. "any" is a Job without that check.
func (f *fixture) awaitAllowed(name, want string) {
	f.Helper()
	testenv.Eventually(f, "the check of Job "+name, func(context.Context) error {
		var job batchv1.Job
		f.awaitChild(&job, name)
		got := "any"
		if command := job.Spec.Template.Spec.Containers[0].Command; path.Base(command[0]) == "check_schema.py" {
			got = command[1]
		}
		if got != want || len(job.Status.Conditions) > 0 {
			return fmt.Errorf("it accepts %s, want %s; its conditions are %v", got, want, job.Status.Conditions)
		}
		return nil
	})
}

func (f *fixture) refuseSchema(job string, found v1alpha1.SchemaState) {
	f.Helper()
	f.failJob(job, batchv1.JobReasonPodFailurePolicy, string(found), time.Now())
}

func (f *fixture) purgeIsSuspended() bool {
	f.Helper()
	var purge batchv1.CronJob
	f.awaitChild(&purge, "cinder-db-purge")
	return *purge.Spec.Suspend
}

func TestStop_EndsTheServicesInOrderWithoutAWindow(t *testing.T) {
	f := withClosedWindow(t)
	stopping := func(text string) {
		t.Helper()
		f.awaitSays(v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonNotAllReady, "this Cinder is stopping", text)
	}
	f.report(func(r *report.Report) { r.Work.States = []report.State{{Kind: "backup", State: "creating", Count: 1}} })
	f.awaitServices("Up Up (100Gi 40) Up")
	f.update(labelled("waits"))
	f.setStopped(true)
	stopping("Deployment cinder still has pods")
	f.setRollout("cinder", 0)
	stopping("a backup in the state creating")
	f.expectRunning("cinder-scheduler cinder-backup cinder-volume-nfs-a cinder-reporter")

	// A terminating pod is in no status of its Deployment.
	pod := &corev1.Pod{
		Name: "last", Namespace: f.ns, Labels: f.deployment("cinder-backup").Spec.Selector.MatchLabels,
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "cinder-backup", Image: oldImage}}},
	}
	// The stop must not wait for another workload with the same labels.
	foreign := pod.DeepCopy()
	foreign.Name = "foreign"
	foreign.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: "chart-5b5cf8fb7c", UID: "uid", Controller: new(true)}}
	f.create(f.children, foreign)
	f.create(f.children, pod)
	f.report()
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		return contains(conditionsText(cr.Status.Conditions), "cinder-backup still has pods")
	})
	f.expectRunning("cinder-volume-nfs-a cinder-reporter")
	if err := f.children.Delete(t.Context(), pod); err != nil {
		t.Fatal(err)
	}
	f.rollUntilReason(v1alpha1.ReasonStopped)
	f.awaitServices("Stopped Stopped Stopped")
	f.awaitCondition(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonStopped)
	if !f.purgeIsSuspended() {
		t.Error("the purge is not suspended")
	}

	f.setStopped(false)
	f.awaitAllowed(checkJob, "Current")
	f.expectRunning("")
	f.endJob(checkJob, true)
	f.awaitReady()
	f.awaitCondition(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow)
	if f.purgeIsSuspended() {
		t.Error("the purge stays suspended")
	}
}

func TestStop_WaitsForAMigration(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	f.bump()
	// The stop must not wait for the Job of a Cinder with the same name on another hub.
	foreign := f.foreignJob("cinder-db-purge-1", cinderName, "another")
	delete(foreign.Annotations, render.AnnotationJobHash)
	f.create(f.children, foreign)
	var job batchv1.Job
	f.awaitChild(&job, "cinder-db-expand")
	f.runWithSidecar(&job, corev1.ContainerState{Running: &corev1.ContainerStateRunning{}})
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.Stopped, cr.Spec.Maintenance = new(true), &v1alpha1.MaintenanceSpec{WaitForIdle: "0s"}
	})
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		return contains(conditionsText(cr.Status.Conditions), "Job cinder-db-expand has not ended")
	})
	f.endJob(job.Name, true)
	f.rollUntilReason(v1alpha1.ReasonStopped)
	f.absent(&batchv1.Job{}, "cinder-db-migrate")

	// The services do not wait for the rest of the upgrade, which may fail.
	f.setStopped(false)
	f.endNextJob(checkJob)
	f.awaitChild(&job, "cinder-db-migrate")
	testenv.Until(f, "a pod for the reporter", func() bool { return *f.deployment("cinder-reporter").Spec.Replicas > 0 })
	f.expectRunning("cinder cinder-scheduler cinder-backup cinder-volume-nfs-a cinder-reporter")
	f.setRollout("cinder-scheduler", 1)
	f.awaitCondition(v1alpha1.ConditionSchedulerReady, metav1.ConditionTrue, v1alpha1.ReasonSchedulerReady)
}

func TestStart_GoesBackOnlyWithAnAcceptedDatabase(t *testing.T) {
	t.Parallel()
	places(t, func(f *fixture) {
		const typ = v1alpha1.ConditionDatabaseReady
		f.install()
		f.bump()
		f.toPhase(v1alpha1.UpgradePhaseContracting)
		f.endJob("cinder-db-contract", true)
		f.awaitAllowed(syncJob, "Current")
		f.endJob(syncJob, true)
		f.awaitReady()
		f.stop()
		f.update(func(cr *v1alpha1.Cinder) {
			closedWindow(cr)
			cr.Spec.Stopped, cr.Spec.OpenStackRelease, cr.Spec.Image.Tag = nil, "2026.1", "2026.1"
		})
		f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonDowngradeNotSupported, "--accept-database")

		// The user has restored the wrong backup first.
		f.startAndAccept(v1alpha1.SchemaCurrent)
		f.awaitAllowed(checkJob, "Current")
		f.refuseSchema(checkJob, v1alpha1.SchemaNewer)
		f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonSchemaNewer, "than release 2026.1", "--accept-database=Newer")
		f.expectRunning("")
		f.stop()
		f.startAndAccept(v1alpha1.SchemaCurrent)
		f.endNextJob(checkJob)
		f.awaitReady()
		f.awaitEvent(v1alpha1.EventDatabaseAccepted)
		if s := f.get().Status; s.InstalledRelease != "2026.1" || s.Schema.Image != oldImage || f.imageOf("cinder-volume-nfs-a") != oldImage {
			f.Errorf("release %s is installed with the schema %+v", s.InstalledRelease, s.Schema)
		}

		// The Jobs of the first upgrade do not count for the second one.
		f.update(openWindow)
		f.bump()
		f.awaitAllowed("cinder-db-expand", "Current,Older")
	})
}

// A later move would lose all that the services write into the former database.
func TestStart_MovesTheDatabaseWithoutAWindow(t *testing.T) {
	f := withClosedWindow(t)
	f.stop()
	f.bump()
	// While the specs cannot be rendered, the operator cannot separate the move from the upgrade.
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.Stopped, cr.Spec.Database.Host = nil, "copy"
		cr.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"my_ip": "two\nlines"}}
	})
	f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonUpgradePathInvalid, "one at a time")
	f.absent(&batchv1.Job{}, checkJob)

	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.ExtraConfig = nil })
	f.endNextJob(checkJob)
	f.awaitAllowed(syncJob, "any")
	f.expectRunning("")
	f.endJob(syncJob, true)
	f.awaitReady()
	if schema := f.get().Status.Schema; !strings.HasPrefix(schema.Database, "copy") || schema.Image != oldImage {
		t.Errorf("the schema is %+v; want the copy, and no upgrade before the window", schema)
	}
}

func TestSchema_AnEmptiedDatabaseIsFilledOnlyOnRequest(t *testing.T) {
	t.Parallel()
	const typ = v1alpha1.ConditionDatabaseReady
	f := onHub(t)
	f.install()
	found := func(state v1alpha1.SchemaState) {
		var reporter appsv1.Deployment
		f.awaitChild(&reporter, "cinder-reporter")
		env := reporter.Spec.Template.Spec.Containers[0].Env
		id := env[slices.IndexFunc(env, func(v corev1.EnvVar) bool { return v.Name == "REPORT_SCHEMA_ID" })].Value
		f.report(func(r *report.Report) { r.Schema = report.Schema{Part: r.Services.Part, ID: id, State: state} })
	}
	found(v1alpha1.SchemaOlder)
	f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonSchemaOlder, "release of the restored backup")
	found(v1alpha1.SchemaCurrent)
	f.awaitReady()
	found(v1alpha1.SchemaEmpty)
	f.awaitSays(v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonNotAllReady, "is empty", "kubectl cinder stop")

	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Image.Tag = "2026.1-p1" })
	f.awaitAllowed(syncJob, "Current")
	f.awaitCondition(typ, metav1.ConditionFalse, v1alpha1.ReasonDBSyncInProgress)
	f.refuseSchema(syncJob, v1alpha1.SchemaEmpty)
	f.awaitCondition(typ, metav1.ConditionFalse, v1alpha1.ReasonSchemaEmpty)

	f.stop()
	f.startAndAccept(v1alpha1.SchemaEmpty)
	f.awaitAllowed(checkJob, "Current,Empty")
	f.endJob(checkJob, true)
	f.awaitAllowed(syncJob, "any")
	f.endJob(syncJob, true)
	// The report of the former image still says Empty.
	f.awaitReady()
}

func TestStop_KeepsTheAccountForARestore(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.installManaged()
	f.stop()
	for _, kind := range sqlKinds {
		f.deleteChild(f.objectOf(kind, cinderName), cinderName)
		f.awaitObject(kind, cinderName)
	}
	f.rollUntilReason(v1alpha1.ReasonStopped)
}

func TestStop_GivesANewCinderItsAccount(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder(managedDatabase, stoppedAtOnce)
	f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionUnknown, v1alpha1.ReasonStopped, "not ready for a restore", "MariaDB")
	f.object(mariaDBKind, "mariadb", fields{"storage": fields{"size": "1Gi"}})
	f.sayReady(mariaDBKind, "mariadb", "True", "StatefulSetReady", "Running")
	f.readySQL(sqlKinds...)
	f.rollUntilReason(v1alpha1.ReasonStopped)
	f.noChild(&batchv1.Job{}, "cinder-db-sync")
}

func TestStart_SaysThatAWaitingChangeHasLostItsFormerSpecs(t *testing.T) {
	f := withClosedWindow(t)
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.PodLabels = map[string]string{"team": "storage"} })
	f.stop()
	f.deleteChild(&corev1.Secret{}, "cinder-applied")
	f.setStopped(false)
	f.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionUnknown, v1alpha1.ReasonStopped, "cannot start", "revert the change")
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.PodLabels = nil })
	f.endJob(checkJob, true)
	f.awaitReady()
}
