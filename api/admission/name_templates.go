// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/catalog"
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

// unquoted returns a value as oslo.config reads it: without white space and one pair of quotes around it.
func unquoted(value string) string {
	value = strings.TrimSpace(value)
	if n := len(value); n > 1 && value[0] == value[n-1] && strings.ContainsAny(value[:1], `"'`) {
		return value[1 : n-1]
	}
	return value
}

// inSecret returns the key of the Secret from which a Cinder gets the template. It is zero if
// secretConfig does not have the option.
func (t nameTemplate) inSecret(spec *v1alpha1.CinderSpec) v1alpha1.KeyRefSpec {
	ref, set := spec.SecretConfig[catalog.DefaultSection][t.option]
	if set {
		ref.Key = ref.EffectiveKey(t.option)
	}
	return ref
}

// nameTemplates warns if a template comes from another Secret. The schema refuses each other change, but cannot read Secrets.
func (c *check) nameTemplates(spec, old *v1alpha1.CinderSpec) {
	for _, t := range nameTemplates {
		after, before := t.inSecret(spec), t.inSecret(old)
		if after.Name != "" && before.Name != "" && after != before {
			c.warn("%s: the source of the template changes. With another value, Cinder no longer finds the existing %s, and deleting one leaves its data on the storage",
				field.NewPath("spec", "secretConfig").Key(catalog.DefaultSection).Key(t.option), t.objects)
		}
	}
}

// ignoredNameTemplates warns of a template in the extraOptions of a backend or a backup target.
func (c *check) ignoredNameTemplates(path *field.Path, options map[string]string) {
	for _, t := range nameTemplates {
		if _, set := options[t.option]; set {
			c.warn("%s: this option is ignored here, because all services use the template of the Cinder for the %s; remove it", path.Key(t.option), t.objects)
		}
	}
}
