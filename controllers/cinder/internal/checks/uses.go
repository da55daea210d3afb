// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package checks

import (
	"fmt"
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/change"
)

func subjectOf(u change.Use) string {
	switch image := u.Image.Reference(); {
	case u.Object() == change.CinderObject:
		return "spec.image " + image
	case !u.Backup:
		return fmt.Sprintf("the image %s for CinderBackend %s", image, u.Backend)
	case u.Backend == "":
		return fmt.Sprintf("spec.image %s for the %s", image, u.Object())
	default:
		return fmt.Sprintf("spec.image %s for backups of CinderBackend %s", image, u.Backend)
	}
}

// union never returns nil, because the API server drops an entry with that value.
func union(a, b []string) []string {
	all := append(append([]string{}, a...), b...)
	slices.Sort(all)
	return slices.Compact(all)
}

// record adds features to the entry of an image.
func record(cr *v1alpha1.Cinder, image string, features ...string) {
	if cr.Status.CheckedImages == nil {
		cr.Status.CheckedImages = map[string][]string{}
	}
	cr.Status.CheckedImages[image] = union(cr.Status.CheckedImages[image], features)
}
