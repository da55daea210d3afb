// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/workload"
)

func backendIn(zone v1alpha1.AvailabilityZone) func(*v1alpha1.CinderBackend) {
	return func(b *v1alpha1.CinderBackend) { b.Spec.AvailabilityZone = zone }
}

func targetIn(zone v1alpha1.AvailabilityZone) func(*v1alpha1.CinderBackupBackend) {
	return func(b *v1alpha1.CinderBackupBackend) { b.Spec.AvailabilityZone = zone }
}

// awaitExports waits until a Deployment mounts exactly these paths.
func (f *fixture) awaitExports(deployment string, want ...string) {
	f.Helper()
	f.awaitChild(&appsv1.Deployment{}, deployment)
	f.rollUntil(func(*v1alpha1.Cinder) error {
		var got []string
		for _, v := range f.deployment(deployment).Spec.Template.Spec.Volumes {
			if v.CSI != nil {
				got = append(got, v.CSI.VolumeAttributes["share"])
			}
		}
		if !slices.Equal(got, want) {
			return fmt.Errorf("%s mounts %q, want %q", deployment, got, want)
		}
		return nil
	})
}

func (f *fixture) auditRequest(name string) (request workload.AuditRequest) {
	f.Helper()
	var job batchv1.Job
	f.awaitChild(&job, name)
	env := job.Spec.Template.Spec.Containers[0].Env
	value := env[slices.IndexFunc(env, func(e corev1.EnvVar) bool { return e.Name == "AUDIT_REQUEST" })].Value
	if err := json.Unmarshal([]byte(value), &request); err != nil {
		f.Fatal(err)
	}
	return request
}

func (f *fixture) deleteTarget(b *v1alpha1.CinderBackupBackend) {
	f.Helper()
	if err := f.hub.Delete(f.Context(), b); err != nil {
		f.Fatal(err)
	}
}

func TestBackupZones_EachTargetHasItsOwnService(t *testing.T) {
	t.Parallel()
	f := installedWithData(t)
	f.backend("a", backendIn("az1"))
	f.backend("b", backendIn("az2"))
	others := f.backupBackend("others")
	f.awaitExports("cinder-backup", "/a", "/b", "/others")
	f.awaitReady()

	before := f.generations()
	second := f.backupBackend("second", targetIn("az2"))
	f.awaitExports("cinder-backup-az2", "/b", "/second")
	f.edit(second, func() { second.Spec.AdditionalBackends = []string{"a", "misspelled"} })
	f.awaitExports("cinder-backup-az2", "/a", "/b", "/second")
	f.awaitSays(v1alpha1.ConditionBackupBackendReady, metav1.ConditionTrue, v1alpha1.ReasonBackupBackendProjected, `backend "misspelled" is not attached`)
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		if cr.Status.ServiceOf(v1alpha1.ServiceBackup, "").State == "" || cr.Status.ServiceOf(v1alpha1.ServiceBackup, "second").State == "" {
			return fmt.Errorf("the services are %+v", cr.Status.Services)
		}
		return nil
	})
	now := f.generations()
	if delete(now, "cinder-backup-az2"); !maps.Equal(now, before) {
		t.Errorf("the generations of the other services have changed from %v to %v", before, now)
	}

	f.edit(others, func() { others.Spec.NFS.Path = "/moved" })
	f.failDataCheck("cinder-data-check-backup", v1alpha1.ConditionBackupBackendReady)
	f.edit(second, func() { second.Spec.AdditionalBackends = nil })
	f.awaitExports("cinder-backup-az2", "/b", "/second")

	f.backupBackend("third", targetIn("az2"))
	f.awaitSays(v1alpha1.ConditionBackupBackendReady, metav1.ConditionFalse, v1alpha1.ReasonMultipleBackupBackends, "all but one of second, third")
	f.collect("cinder-backup-az2")
	f.awaitExports("cinder-backup", "/a", "/b", "/others")
}

func TestBackupZones_ADeletedTargetRunsWhileItHasBackups(t *testing.T) {
	t.Parallel()
	const typ, job = v1alpha1.ConditionBackupBackendReady, "cinder-data-check-backup-az2"
	f := installedWithData(t)
	f.backend("b", backendIn("az2"))
	f.backupBackend("others")
	f.awaitLocations("/others")
	second := f.backupBackend("second", targetIn("az2"))
	f.awaitLocations("/second")
	f.awaitReady()

	f.deleteTarget(second)
	if r := f.auditRequest(job); r.Target != (workload.AuditTarget{Zone: "az2", Label: "az2", Removed: true}) {
		t.Errorf("the Job has the request %+v", r)
	}
	f.failJob(job, batchv1.JobReasonPodFailurePolicy, "missing=2 unchecked=0 example=5f0c1de2-0000-4000-8000-000000000001", time.Now())
	f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonDataCheckFailed, "zone az2 does not stop", "still has 2 backups")
	// The zone is immutable, so a user creates the target again.
	f.backupBackend("second", targetIn("az3"))
	f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonDataCheckFailed, "has the name of a deleted target")
	f.rotatePassword("cinder-backup-az2")

	f.deleteJob(job)
	f.endNextJob(job)
	f.collect("cinder-backup-az2")
	f.awaitChild(&appsv1.Deployment{}, "cinder-backup-az3")
	f.awaitReady()
}

func TestBackupZones_ANewTargetWaitsForItsWindowAndForTheRouting(t *testing.T) {
	f := withClosedWindow(t)
	f.pause()
	f.createdByAnEarlierOperator("cinder-scheduler")
	f.resume()
	f.awaitWaitingUpdate("scheduler")

	f.backupBackend("second", targetIn("az2"))
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		return contains(fmt.Sprint(cr.Status.Change.Waits(), conditionsText(cr.Status.Conditions)), "true", "Deployment cinder-scheduler runs the code of an earlier operator")
	})
	f.applyNow(f.get().Status.OperatorUpdate.ID)
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		if c := cr.Status.Change; cr.Status.OperatorUpdate.Waits() || c.State != v1alpha1.ChangeWaitingForWindow {
			return fmt.Errorf("the change is %+v", c)
		}
		return nil
	})
	f.absent(&appsv1.Deployment{}, "cinder-backup-az2")
	f.applyNow(f.get().Status.Change.ID)
	f.awaitExports("cinder-backup-az2", "/second")
}

func TestBackupZones_TheConditionNamesBackendsWithoutATarget(t *testing.T) {
	t.Parallel()
	f := installedWithData(t)
	f.backend("a", backendIn("az1"))
	f.backend("b", backendIn("az2"))
	f.backupBackend("first", targetIn("az1"))
	f.awaitExports("cinder-backup-az1", "/a", "/first")
	f.awaitSays(v1alpha1.ConditionBackupBackendReady, metav1.ConditionTrue, v1alpha1.ReasonBackupBackendProjected, "has no backup target: b")
}

func TestBackupZones_TheRoutingStaysWhileATargetHasAZone(t *testing.T) {
	t.Parallel()
	f := installedWithData(t)
	f.backend("a", backendIn("az1"))
	f.backupBackend("first", targetIn("az1"))
	f.awaitExports("cinder-backup-az1", "/a", "/first")
	f.awaitReady()

	before := f.generations()
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.Corrections = &v1alpha1.CorrectionsSpec{Disabled: []string{"backup-zones"}}
	})
	f.awaitSays(v1alpha1.ConditionBackupBackendReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackupBackend, "need the correction backup-zones")
	if now := f.generations(); !maps.Equal(now, before) {
		t.Errorf("the generations have changed from %v to %v", before, now)
	}
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Corrections = nil })
	f.awaitReady()
}
