// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// InstalledImage returns the image that has migrated the schema, with the pull policy of the spec. known
// is false if the status has none.
func InstalledImage(c *v1alpha1.Cinder) (image v1alpha1.ImageSpec, known bool) {
	if c.Status.Schema == nil {
		return image, false
	}
	image = ParseImage(c.Status.Schema.Image)
	image.PullPolicy = c.Spec.Image.PullPolicy
	return image, image.Reference() == c.Status.Schema.Image
}

// ParseImage is the inverse of ImageSpec.Reference.
func ParseImage(reference string) (image v1alpha1.ImageSpec) {
	image.Repository, image.Digest, _ = strings.Cut(reference, "@")
	if colon := strings.LastIndex(reference, ":"); image.Digest == "" && colon >= 0 {
		image.Repository, image.Tag = reference[:colon], reference[colon+1:]
	}
	return image
}
