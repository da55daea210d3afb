// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package satellite

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestSatellite_ShowsOnlyItsOwnService(t *testing.T) {
	parent := &v1alpha1.CinderStatus{Services: []v1alpha1.ServiceStatus{
		{Type: v1alpha1.ServiceVolume, Backend: "a", State: v1alpha1.ServiceFull, Capacity: &v1alpha1.CapacityStatus{}},
		{Type: v1alpha1.ServiceBackup, State: v1alpha1.ServiceUp},
	}}
	a, b := &v1alpha1.CinderBackend{Name: "a"}, &v1alpha1.CinderBackend{Name: "b"}
	used, unused := &v1alpha1.CinderBackupBackend{}, &v1alpha1.CinderBackupBackend{}
	used.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionConfigProjected, Status: metav1.ConditionTrue}}
	b.Status.Service, unused.Status.Service = v1alpha1.ServiceUp, v1alpha1.ServiceUp
	for _, obj := range []any{a, b, used, unused} {
		satelliteOf(obj).copyService(parent)
	}
	if a.Status.Service != v1alpha1.ServiceFull || a.Status.Capacity == nil || b.Status.Service != "" {
		t.Errorf("the backends show %+v and %+v", a.Status, b.Status)
	}
	if used.Status.Service != v1alpha1.ServiceUp || unused.Status.Service != "" {
		t.Errorf("the backup targets show %q and %q", used.Status.Service, unused.Status.Service)
	}
}
