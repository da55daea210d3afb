// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"fmt"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// ReportConditions are the types of the conditions that come from the report.
var ReportConditions = []string{v1alpha1.ConditionServicesUp, v1alpha1.ConditionVolumesHealthy, v1alpha1.ConditionUpgradeable}

// Report makes the fake reporters of a namespace report these faults, such as "full=nfs-a" or
// "stuck". test/lab/README.md lists them. A call without faults ends them. The hub sees a change
// at its next request, which takes up to 30 seconds.
func (c *Cluster) Report(t testing.TB, namespace string, faults ...string) {
	t.Helper()
	c.lab.Run(t, append([]string{"report", c.Name, "--namespace", namespace}, faults...)...)
}

// IsReported returns an error until a Cinder and its backends show a healthy report. Ready does not
// wait for the report, so the operator may write a status until then.
func (l *Lab) IsReported(ctx context.Context, cinder *v1alpha1.Cinder) error {
	var want []Want
	for _, typ := range ReportConditions {
		want = append(want, Want{Type: typ, Status: metav1.ConditionTrue})
	}
	if err := l.conditionsOf(cinder, want)(ctx); err != nil {
		return err
	}
	for _, s := range cinder.Status.Services {
		if s.State != v1alpha1.ServiceUp {
			return fmt.Errorf("%s has the service %+v", cinder.Name, s)
		}
	}
	backends, backups := &v1alpha1.CinderBackendList{}, &v1alpha1.CinderBackupBackendList{}
	for _, list := range []client.ObjectList{backends, backups} {
		if err := l.Hub.Client.List(ctx, list, client.InNamespace(cinder.Namespace)); err != nil {
			return err
		}
	}
	for i := range backends.Items {
		if b := &backends.Items[i]; b.Spec.CinderRef.Name == cinder.Name && b.Status.Service != v1alpha1.ServiceUp {
			return fmt.Errorf("the service of CinderBackend %s is %q", b.Name, b.Status.Service)
		}
	}
	for i := range backups.Items {
		if b := &backups.Items[i]; b.Spec.CinderRef.Name == cinder.Name && b.Status.Service != v1alpha1.ServiceUp {
			return fmt.Errorf("the service of CinderBackupBackend %s is %q", b.Name, b.Status.Service)
		}
	}
	return nil
}

// WaitReported waits until IsReported returns nil.
func (l *Lab) WaitReported(t testing.TB, cinder *v1alpha1.Cinder) {
	t.Helper()
	Eventually(t, ReadyTimeout, fmt.Sprintf("a healthy report of Cinder %s", client.ObjectKeyFromObject(cinder)), Seldom(func(ctx context.Context) error {
		return l.IsReported(ctx, cinder)
	}))
}
