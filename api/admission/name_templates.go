// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// nameTemplate is an option of [DEFAULT] from which Cinder computes names on the storage. Cinder does
// not store these names. With another template it looks for other names, and the RBD driver takes a
// missing image for a deleted one.
type nameTemplate struct{ option, objects string }

var nameTemplates = []nameTemplate{
	{v1alpha1.OptionVolumeNameTemplate, "volumes"},
	{v1alpha1.OptionSnapshotNameTemplate, "snapshots"},
}

// ignoredNameTemplates warns of a template in the extraOptions of a backend or a backup target.
func (c *check) ignoredNameTemplates(path *field.Path, options map[string]string) {
	for _, t := range nameTemplates {
		if _, set := options[t.option]; set {
			c.warn("%s: this option is ignored here, because all services use the template of the Cinder for the %s; remove it", path.Key(t.option), t.objects)
		}
	}
}
