// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// upgrade warns of a release or an image that the controller will not install. It rejects nothing:
// users may change the release and the image in two steps, and must be able to undo each.
func (c *check) upgrade(obj, old *v1alpha1.Cinder) {
	wanted := obj.Spec.OpenStackRelease
	if !patternRelease.MatchString(wanted) {
		return
	}
	if message := obj.Spec.Image.ReleaseMismatch(wanted); message != "" {
		c.warn("%s. Until then the operator rolls out no change", message)
	}
	if old == nil {
		return
	}
	// The former spec does not count: it may have a release that the controller never installed.
	switch status := old.Status; {
	case status.InstalledRelease == "", wanted == status.InstalledRelease:
		// This is the first installation, no upgrade, or the abort of an upgrade.
	case status.UpgradePhase != "":
		if wanted != status.TargetRelease {
			c.warn("spec.openStackRelease: an upgrade from %[1]s to %[2]s is in progress, so the operator does not install %[3]s: set %[2]s to continue, or %[1]s to abort",
				status.InstalledRelease, status.TargetRelease, wanted)
		}
	default:
		switch reason, message := v1alpha1.CheckUpgradePath(status.InstalledRelease, wanted); reason {
		case v1alpha1.ReasonDowngradeNotSupported:
			c.warn("spec.openStackRelease: the operator does not start this downgrade: %s", message)
		case v1alpha1.ReasonUpgradePathInvalid, v1alpha1.ReasonVersionParseError:
			c.warn("spec.openStackRelease: the operator does not start this upgrade: %s", message)
		default:
			if meta.IsStatusConditionFalse(status.Conditions, v1alpha1.ConditionUpgradeable) && obj.Annotations[v1alpha1.AnnotationIgnoreStaleServices] != "true" {
				c.warn("spec.openStackRelease: this upgrade waits until the stale services are gone; the condition Upgradeable names them")
			}
		}
	}
}
