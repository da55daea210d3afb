// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var changeCases = []reasonCase{{"change", onPlain, (*caseFixture).waitingChange}, {"open-api", onPlain, (*caseFixture).openAPI}}

// openAPI gives the API the pods that a repair leaves while nobody has decided about its access.
func (f *caseFixture) openAPI() {
	f.cinder = harness.Cinder(f.ns, "cinder", f.lab.Register(f, f.ns, f.cluster).Name)
	f.lab.Hub.Create(f, harness.Backend(f.cinder, "nfs"))
	f.lab.Hub.Create(f, f.cinder)
	ready := isTrue(v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	f.waitCinder(ready)
	harness.Change(f, f.cluster, &appsv1.Deployment{Namespace: f.ns, Name: f.cinder.Name}, func(d *appsv1.Deployment) {
		api := &d.Spec.Template.Spec.Containers[0]
		api.Env[len(api.Env)-1] = corev1.EnvVar{Name: "CINDER_API_OPEN", Value: "undecided"}
	})
	f.waitCinder(ready, isFalse(v1alpha1.ConditionAPIProtected, v1alpha1.ReasonAccessUndecided))
}

// waitingChange takes one change through everything that it can wait for.
func (f *caseFixture) waitingChange() {
	typ, ready := v1alpha1.ConditionUpToDate, isTrue(v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	setWindow := func(schedule string) {
		f.Helper()
		f.changeCinder(func(c *v1alpha1.Cinder) {
			c.Spec.Maintenance.Windows = []v1alpha1.MaintenanceWindow{{Schedule: schedule, Duration: "1h"}}
		})
	}
	registration := f.lab.Register(f, f.ns, f.cluster)
	rollout := &v1alpha1.CinderRollout{
		Namespace: harness.ClustersNamespace, Name: f.ns,
		Spec: v1alpha1.CinderRolloutSpec{Namespaces: []string{f.ns}, SettleTime: "1h"},
	}
	f.lab.Hub.Create(f, rollout)
	f.cinder = harness.Cinder(f.ns, "cinder", registration.Name)
	// Without a report, the operator cannot know that no work runs.
	f.cinder.Spec.Reporter = &v1alpha1.ReporterSpec{Enabled: new(false)}
	f.cinder.Spec.Maintenance = &v1alpha1.MaintenanceSpec{WaitForIdle: "1h"}
	backend, backups := harness.Backend(f.cinder, "nfs"), harness.BackupBackend(f.cinder, "backups")
	for _, obj := range []client.Object{backend, backups, f.cinder} {
		f.lab.Hub.Create(f, obj)
	}
	f.waitCinder(ready, isTrue(typ, v1alpha1.ReasonUpToDate), isTrue(v1alpha1.ConditionBackupServiceReady, v1alpha1.ReasonBackupServiceReady))

	harness.Change(f, f.lab.Hub, backend, func(b *v1alpha1.CinderBackend) { b.Spec.NFS.MountOptions = "vers=4.2" })
	harness.Change(f, f.lab.Hub, backups, func(b *v1alpha1.CinderBackupBackend) { b.Spec.NFS.MountOptions = "vers=4.2" })
	for kind, obj := range map[string]client.Object{v1alpha1.KindCinderBackend: backend, v1alpha1.KindCinderBackupBackend: backups} {
		f.wait(obj, reasonRow{kind, v1alpha1.ConditionConfigProjected, metav1.ConditionTrue, v1alpha1.ReasonChangeWaits},
			reasonRow{kind, v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonAllReady})
	}
	f.setRelease("2027.2", "2027.2")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonUpgradeHeld))
	f.setRelease("2026.2", "2026.2")
	f.waitCinder(ready, isFalse(typ, v1alpha1.ReasonWaitingForWave))
	setWindow("at night")
	f.waitCinder(ready, isFalse(typ, v1alpha1.ReasonInvalidWindow))
	setWindow(fmt.Sprintf("0 0 1 %d *", time.Now().AddDate(0, 6, 0).Month()))
	f.waitCinder(ready, isFalse(typ, v1alpha1.ReasonWaitingForWindow))

	f.changeCinder(func(c *v1alpha1.Cinder) {
		metav1.SetMetaDataAnnotation(&c.ObjectMeta, v1alpha1.AnnotationPaused, "true")
	})
	f.waitCinder(isFalse(typ, v1alpha1.ReasonPaused))
	f.changeCinder(func(c *v1alpha1.Cinder) { delete(c.Annotations, v1alpha1.AnnotationPaused) })
	f.lab.Hub.Delete(f, registration)
	f.waitCinder(isFalse(typ, v1alpha1.ReasonTargetClusterUnavailable))
	f.lab.Register(f, f.ns, f.cluster)

	f.lab.Hub.Delete(f, rollout)
	f.changeCinder(func(c *v1alpha1.Cinder) {
		metav1.SetMetaDataAnnotation(&c.ObjectMeta, v1alpha1.AnnotationForgetRollout, c.Status.Change.ID)
	})
	setWindow("* * * * *")
	f.waitCinder(ready, isFalse(typ, v1alpha1.ReasonWaitingForIdle))
	f.holdJob("cinder-db-expand")
	f.changeCinder(func(c *v1alpha1.Cinder) {
		metav1.SetMetaDataAnnotation(&c.ObjectMeta, v1alpha1.AnnotationApplyNow, c.Status.Change.ID)
	})
	f.waitCinder(isFalse(typ, v1alpha1.ReasonChangeInProgress))
}
