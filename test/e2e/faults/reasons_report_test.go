// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var reportCases = []reasonCase{
	{"report-services", onPlain, (*caseFixture).reportedServices},
	{"report-stale", onPlain, (*caseFixture).staleServices},
	{"report-missing", onPlain, (*caseFixture).missingReport},
}

// reportRows returns a row for each condition that comes from the report.
func reportRows(reason string) []reasonRow {
	var out []reasonRow
	for _, typ := range harness.ReportConditions {
		out = append(out, isUnknown(typ, reason)...)
	}
	return out
}

// report plays faults. It also deletes the reporter, because the hub asks a new one at once, and a
// running one only every 30 seconds. The Deployment may still be missing from the last call,
// because its old pod can deliver that report.
func (f *caseFixture) report(faults ...string) {
	f.Helper()
	f.cluster.Report(f, f.ns, faults...)
	f.cluster.Delete(f, &appsv1.Deployment{Namespace: f.ns, Name: "cinder-reporter"})
}

// reportedServices checks faults within a Cinder whose pods are ready. The Cinder stays Ready.
func (f *caseFixture) reportedServices() {
	services, volumes := v1alpha1.ConditionServicesUp, v1alpha1.ConditionVolumesHealthy
	ready, healthy := isTrue(v1alpha1.ConditionReady, v1alpha1.ReasonAllReady), isTrue(volumes, v1alpha1.ReasonNoStuckWork)
	f.createCinder()
	f.lab.Hub.Create(f, harness.Backend(f.cinder, "nfs"))
	f.lab.WaitReported(f, f.cinder)
	f.waitCinder(ready, healthy, isTrue(services, v1alpha1.ReasonAllServicesUp), isTrue(v1alpha1.ConditionUpgradeable, v1alpha1.ReasonNoStaleServices))
	f.report("down=nfs", "stuck")
	f.waitCinder(ready, isFalse(services, v1alpha1.ReasonServiceDown), isFalse(volumes, v1alpha1.ReasonWorkStuck))
	f.report("failing")
	f.waitCinder(ready, isFalse(volumes, v1alpha1.ReasonRequestsFailing))
	f.report("disabled=nfs", "stranded")
	f.waitCinder(ready, isFalse(services, v1alpha1.ReasonServiceDisabled), isFalse(volumes, v1alpha1.ReasonVolumesStranded))
	for _, step := range []struct{ fault, reason string }{
		{"full=nfs", v1alpha1.ReasonBackendFull},
		{"no-pool=nfs", v1alpha1.ReasonBackendUnknownToScheduler},
		{"read-only", v1alpha1.ReasonDatabaseReadOnly},
	} {
		f.report(step.fault)
		f.waitCinder(ready, healthy, isFalse(services, step.reason))
	}
	f.report()
	f.lab.WaitReported(f, f.cinder)
}

// staleServices checks that a foreign row holds an upgrade until an annotation overrides it. The
// scheduler is silent from the start, because the hub would use an earlier answer for two minutes.
func (f *caseFixture) staleServices() {
	f.cluster.Report(f, f.ns, "stale-row", "silent-scheduler")
	f.createCinder()
	f.waitCinder(isFalse(v1alpha1.ConditionUpgradeable, v1alpha1.ReasonStaleServices), isFalse(v1alpha1.ConditionServicesUp, v1alpha1.ReasonSchedulerNotAnswering))
	f.holdJob("cinder-db-expand")
	f.setRelease("2026.2", "2026.2")
	f.waitCinder(isFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonStaleServices))
	f.changeCinder(func(c *v1alpha1.Cinder) {
		metav1.SetMetaDataAnnotation(&c.ObjectMeta, v1alpha1.AnnotationIgnoreStaleServices, "true")
	})
	f.waitCinder(isFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonExpandInProgress))
}

// missingReport checks a reporter that fails, and then a cluster that is not registered.
func (f *caseFixture) missingReport() {
	f.lab.Run(f, "health", f.target, "--namespace", f.ns, "--pods", "app.kubernetes.io/component=reporter", "503")
	registration := f.lab.Register(f, f.ns, f.cluster)
	f.createCinder(func(c *v1alpha1.Cinder) { c.Spec.TargetClusterRef.Name = registration.Name })
	f.lab.Hub.Create(f, harness.Backend(f.cinder, "nfs"))
	f.waitCinder(isTrue(v1alpha1.ConditionReady, v1alpha1.ReasonAllReady), reportRows(v1alpha1.ReasonReportUnavailable))
	f.lab.Hub.Delete(f, registration)
	f.waitCinder(reportRows(v1alpha1.ReasonTargetClusterUnavailable))
}
