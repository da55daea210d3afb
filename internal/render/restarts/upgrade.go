// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package restarts

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// held reports whether the operator rolls out no part of a spec because of its release or image.
func held(c *v1alpha1.Cinder, status v1alpha1.CinderStatus) bool {
	wanted := c.Spec.OpenStackRelease
	switch {
	case c.Spec.Image.ReleaseMismatch(wanted) != "":
		return true
	case wanted == status.InstalledRelease:
		return false
	case status.UpgradePhase != "":
		return wanted != status.TargetRelease
	}
	reason, _ := v1alpha1.CheckUpgradePath(status.InstalledRelease, wanted)
	stale := meta.IsStatusConditionFalse(status.Conditions, v1alpha1.ConditionUpgradeable) ||
		slices.ContainsFunc(status.Warnings, func(w v1alpha1.WarningStatus) bool { return w.Reason == v1alpha1.EventStaleServices })
	return reason != "" || stale && c.Annotations[v1alpha1.AnnotationIgnoreStaleServices] != "true"
}

// served returns a Cinder with the release and the image of its pods. An upgrade that has not begun does
// not count.
func served(c *v1alpha1.Cinder) *v1alpha1.Cinder {
	c = c.DeepCopy()
	waits := c.Spec.OpenStackRelease != c.Status.InstalledRelease || held(c, c.Status)
	if image, known := render.InstalledImage(c); known && waits && c.Status.UpgradePhase == "" {
		c.Spec.OpenStackRelease, c.Spec.Image = c.Status.InstalledRelease, image
	}
	return c
}

// heldByBackend reports whether an upgrade does not start because of the image of a backend.
func heldByBackend(s admission.Specs, status v1alpha1.CinderStatus) bool {
	wanted := s.Cinder.Spec.OpenStackRelease
	return status.InstalledRelease != "" && status.InstalledRelease != wanted && status.UpgradePhase == "" &&
		slices.ContainsFunc(s.Backends, func(b v1alpha1.CinderBackend) bool { return b.ImageMismatch(wanted) != "" })
}

// withServedImages returns the backends with the images of their pods. A service does not change to
// an image of another release than its Cinder runs.
func withServedImages(s admission.Specs, before []v1alpha1.CinderBackend) []v1alpha1.CinderBackend {
	backends := slices.Clone(s.Backends)
	for i := range backends {
		b := &backends[i]
		j := slices.IndexFunc(before, func(old v1alpha1.CinderBackend) bool { return old.Name == b.Name })
		if j >= 0 && b.ImageMismatch(s.Cinder.Spec.OpenStackRelease) != "" {
			b.Spec.Image = before[j].Spec.Image
		}
	}
	return backends
}
