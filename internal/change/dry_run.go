// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/restarts"
)

// Between predicts what an edit of the objects on the hub restarts, as restarts.Of does. The status of the Cinder says
// whether the edit is held, or reverts a waiting change.
func Between(before, after admission.Specs) ([]string, error) {
	status := before.Cinder.Status
	if held(after.Cinder, status) || heldByBackend(after, status) || status.Change.Waits() && SpecsOf(after).Revision() == status.AppliedRevision {
		return nil, nil
	}
	before.Cinder = served(before.Cinder)
	after.Cinder = &v1alpha1.Cinder{ObjectMeta: after.Cinder.ObjectMeta, Spec: after.Cinder.Spec, Status: status}
	return restarts.Of(before, after)
}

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
