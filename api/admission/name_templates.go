// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// nameTemplate is an option of [DEFAULT] from which Cinder computes names on the storage. Cinder does
// not store these names. With another template it looks for other names, and the RBD driver takes a
// missing image for a deleted one.
type nameTemplate struct{ option, fallback, objects string }

var nameTemplates = []nameTemplate{
	{v1alpha1.OptionVolumeNameTemplate, "volume-%s", "volumes"},
	{v1alpha1.OptionSnapshotNameTemplate, "snapshot-%s", "snapshots"},
}

// in returns the template that Cinder reads from these options of [DEFAULT], and whether they have it.
func (t nameTemplate) in(options map[string]string) (template string, set bool) {
	template, set = options[t.option]
	if !set {
		return t.fallback, false
	}
	return unquoted(template), true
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

// nameTemplates warns of an update that changes a template. A new Cinder gets no warning, because it
// needs the template of the volumes that it takes over.
func (c *check) nameTemplates(spec, old *v1alpha1.CinderSpec) {
	const harm = "Cinder no longer finds the existing %s, and deleting one leaves its data on the storage; undo the change if any exist"
	for _, t := range nameTemplates {
		after, _ := t.in(spec.ExtraConfig[catalog.DefaultSection])
		before, _ := t.in(old.ExtraConfig[catalog.DefaultSection])
		switch secret := t.inSecret(spec); {
		case slices.ContainsFunc(append(spec.FixedOptions(), old.FixedOptions()...), func(o v1alpha1.FixedOption) bool { return o.Name == t.option && o.Value != "" }):
			// The schema keeps the template unchanged.
		case secret != t.inSecret(old):
			c.warn("%s: the source of the template changes. With another value, "+harm,
				field.NewPath("spec", "secretConfig").Key(catalog.DefaultSection).Key(t.option), t.objects)
		case secret.Name == "" && after != before:
			c.warn("%s: the template changes, so "+harm,
				field.NewPath("spec", "extraConfig").Key(catalog.DefaultSection).Key(t.option), t.objects)
		}
	}
}

// backupNameTemplates warns if the extraOptions of a backup target get, change or lose a template.
// They are part of [DEFAULT] for the backup service alone. old is nil on create.
func (c *check) backupNameTemplates(path *field.Path, options, old map[string]string) {
	for _, t := range nameTemplates {
		after, set := t.in(options)
		before, wasSet := t.in(old)
		if after != before || set != wasSet {
			c.warn("%s: the template changes only for the backup service, which needs the same template as the other services to find the %s; set it only in spec.extraConfig of the Cinder",
				path.Key(t.option), t.objects)
		}
	}
}

// backendNameTemplates warns of a template in the extraOptions of a backend.
func (c *check) backendNameTemplates(path *field.Path, options map[string]string) {
	for _, t := range nameTemplates {
		if _, set := t.in(options); set {
			c.warn("%s: Cinder ignores this option in the section of a backend, and uses the value in [DEFAULT] for the %s of all backends; remove it",
				path.Key(t.option), t.objects)
		}
	}
}
