// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// upgrade warns of a release or an image that the controller will not install. It rejects nothing:
// users may change the release and the image in two steps, and must be able to undo each.
func (c *check) upgrade(obj, old *v1alpha1.Cinder, backends []v1alpha1.CinderBackend) {
	wanted := obj.Spec.OpenStackRelease
	if message := obj.Spec.Image.ReleaseMismatch(wanted); message != "" {
		c.warn("%s. Until then the operator rolls out no change", message)
	}
	if old == nil {
		return
	}
	// The former spec does not count: it may have a release that the controller never installed.
	next := &v1alpha1.Cinder{ObjectMeta: obj.ObjectMeta, Spec: obj.Spec, Status: old.Status}
	next.Spec.Image = v1alpha1.ImageSpec{} // it has its own warning
	switch v := upgrade.Of(next, backends); {
	case v.Action != upgrade.Hold, v.Pending():
	case v.Reason == v1alpha1.ReasonStaleServices:
		c.warn("spec.openStackRelease: this upgrade waits until the stale services are gone; the condition Upgradeable names them")
	case v.Reason == v1alpha1.ReasonDowngradeNotSupported:
		c.warn("spec.openStackRelease: the operator does not start this downgrade: %s", v.Message)
	case v.Reason == v1alpha1.ReasonUpgradeTargetChanged, v.Reason == v1alpha1.ReasonImageReleaseMismatch:
		c.warn("spec.openStackRelease: %s", v.Message)
	default:
		c.warn("spec.openStackRelease: the operator does not start this upgrade: %s", v.Message)
	}
}
