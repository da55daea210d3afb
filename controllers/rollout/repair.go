// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

const releaseField = "spec.openStackRelease"

// skipsWave reports whether a change waits for no earlier wave, no approval and no slot. An upgrade cannot be undone, so it
// always waits.
func (d *decision) skipsWave(m *member) bool {
	if !m.isRepair() || d.setsRelease(m) {
		return false
	}
	return !m.has(wider) || m.servicesDown()
}

// scopeOfRepair returns the flags that say how a new change exceeds the one that it replaces. The rows must still be those of
// that change. Its own flags stay until it has had its turn. Otherwise a second edit would turn any change into a repair.
func (d *decision) scopeOfRepair(m *member) flag {
	wasSet := func(path uint32) bool {
		return slices.ContainsFunc(m.rows, func(r row) bool { return r.Path == path && r.Base != r.To })
	}
	var scope record
	if !m.has(goAhead) {
		scope.Flags = m.Flags & (wider | addsRelease)
	}
	setsMore := len(m.values) == 0 || slices.ContainsFunc(m.values, func(v value) bool { return !wasSet(v.path) })
	releaseIsNew := scope.has(addsRelease) || !wasSet(changeDigest(releaseField))
	scope.mark(wider, scope.has(wider) || setsMore)
	scope.mark(addsRelease, releaseIsNew && d.setsRelease(m))
	return scope.Flags
}

// setsRelease asks the spec if the fields of the change are unknown.
func (d *decision) setsRelease(m *member) bool {
	switch c := m.cinder; {
	case m.change == nil, d.operatorUpdate():
		return false
	case len(m.change.Changed) == 0:
		return c.Spec.OpenStackRelease > max(c.Status.InstalledRelease, c.Status.TargetRelease)
	}
	return slices.Contains(m.change.Changed, releaseField)
}

// servicesDown reports whether a service does not work. A failed check or Job alone leaves the services up.
func (m *member) servicesDown() bool {
	return slices.ContainsFunc([]string{
		v1alpha1.ConditionServicesUp, v1alpha1.ConditionDeploymentReady, v1alpha1.ConditionSchedulerReady,
		v1alpha1.ConditionVolumeServicesReady, v1alpha1.ConditionBackupServiceReady,
	}, func(typ string) bool { return m.condition(typ).Status == metav1.ConditionFalse })
}
