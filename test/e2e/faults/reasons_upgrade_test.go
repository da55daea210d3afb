// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var upgradeCases = []reasonCase{
	{"release", onPlain, (*caseFixture).release},
	{"image", onPlain, (*caseFixture).image},
	{"upgrade", onPlain, (*caseFixture).upgrade},
}

func (f *caseFixture) setRelease(release, tag string) {
	f.Helper()
	f.changeCinder(func(c *v1alpha1.Cinder) { c.Spec.OpenStackRelease, c.Spec.Image.Tag = release, tag })
}

// setInstalledRelease changes the status of the Cinder, because no manifest leads to an invalid
// installed release.
func (f *caseFixture) setInstalledRelease(release string) {
	f.Helper()
	patch := client.RawPatch("application/merge-patch+json", []byte(`{"status":{"installedRelease":"`+release+`"}}`))
	if err := f.lab.Hub.Client.Status().Patch(f.Context(), f.cinder, patch); err != nil {
		f.Fatal(err)
	}
}

// release checks specs for which no upgrade is possible.
func (f *caseFixture) release() {
	typ := v1alpha1.ConditionDatabaseReady
	f.createCinder()
	f.waitCinder(isTrue(typ, v1alpha1.ReasonDatabaseSynced))
	f.setRelease("2026.1", "2026.2")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonImageReleaseMismatch))
	f.setRelease("2025.2", "2025.2")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonDowngradeNotSupported))
	f.setRelease("2027.2", "2027.2")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonUpgradePathInvalid))
	f.setInstalledRelease("epoxy")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonVersionParseError))
}

// image checks a new image, first without an end and then with a finding.
func (f *caseFixture) image() {
	const typ, job = v1alpha1.ConditionDatabaseReady, "cinder-image-check-*"
	f.createCinder()
	f.waitCinder(isTrue(typ, v1alpha1.ReasonDatabaseSynced))
	f.holdJob(job)
	f.setRelease("2026.1", "2026.1-p1")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonImageCheckInProgress))
	f.lab.Run(f, "job-end", f.cluster.Name, "--namespace", f.ns, "--job", job, "--exit-code", "1")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonImageCheckFailed))
}

// upgrade checks all phases of an upgrade. The Job of each phase hangs, fails and is repeated.
func (f *caseFixture) upgrade() {
	typ := v1alpha1.ConditionDatabaseReady
	f.createCinder()
	f.waitCinder(isTrue(typ, v1alpha1.ReasonDatabaseSynced), isTrue(v1alpha1.ConditionDeploymentReady, v1alpha1.ReasonDeploymentReady))
	const expand, migrate, contract = "cinder-db-expand", "cinder-db-migrate", "cinder-db-contract"
	for _, job := range []string{expand, migrate, contract} {
		f.holdJob(job)
	}
	f.setRelease("2026.2", "2026.2")
	f.waitJobRuns(expand)
	f.waitCinder(isFalse(typ, v1alpha1.ReasonExpandInProgress))
	f.setRelease("2027.1", "2027.1")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonUpgradeTargetChanged))
	f.setRelease("2026.2", "2026.2")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonExpandInProgress))
	f.failJob(expand)
	f.waitCinder(isFalse(typ, v1alpha1.ReasonExpandFailed))
	f.releaseJob(expand)
	f.retryJob(expand)

	f.waitJobRuns(migrate)
	f.waitCinder(isFalse(typ, v1alpha1.ReasonMigrateInProgress))
	f.failJob(migrate)
	f.waitCinder(isFalse(typ, v1alpha1.ReasonMigrateFailed))
	f.holdPods("cinder-scheduler", true)
	f.releaseJob(migrate)
	f.retryJob(migrate)

	f.waitCinder(isFalse(typ, v1alpha1.ReasonUpgradeRollingUpdate), isFalse(v1alpha1.ConditionSchedulerReady, v1alpha1.ReasonWaitingForScheduler))
	f.holdPods("cinder-scheduler", false)
	f.waitJobRuns(contract)
	f.waitCinder(isFalse(typ, v1alpha1.ReasonContractInProgress))
	f.failJob(contract)
	f.waitCinder(isFalse(typ, v1alpha1.ReasonContractFailed))
	f.releaseJob(contract)
	f.retryJob(contract)
	f.waitCinder(isTrue(typ, v1alpha1.ReasonDatabaseSynced))
}

// holdPods sets whether new pods of a Deployment wait instead of starting.
func (f *caseFixture) holdPods(name string, on bool) {
	f.Helper()
	const hold = "fake/hold"
	d := &appsv1.Deployment{Namespace: f.ns, Name: name}
	harness.Change(f, f.cluster, d, func(d *appsv1.Deployment) {
		delete(d.Spec.Template.Annotations, hold)
		if on {
			metav1.SetMetaDataAnnotation(&d.Spec.Template.ObjectMeta, hold, "true")
		}
	})
}
