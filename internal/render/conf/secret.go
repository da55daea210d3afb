// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/ini"
)

// SecretOption is an option of spec.secretConfig.
type SecretOption struct {
	Section, Name string
	// Ref names the Secret with the value. Its key is never empty.
	Ref v1alpha1.KeyRefSpec
}

// Field returns the path of the option in the spec.
func (o SecretOption) Field() string { return "spec.secretConfig." + o.Section + "." + o.Name }

// SecretOptions returns the options of spec.secretConfig that are rendered, sorted.
func SecretOptions(spec *v1alpha1.CinderSpec) []SecretOption {
	var options []SecretOption
	for _, section := range slices.Sorted(maps.Keys(spec.SecretConfig)) {
		for _, name := range slices.Sorted(maps.Keys(spec.SecretConfig[section])) {
			if ref := spec.SecretConfig[section][name]; !v1alpha1.RejectsSecretConfig(section, name) {
				ref.Key = cmp.Or(ref.Key, name)
				options = append(options, SecretOption{Section: section, Name: name, Ref: ref})
			}
		}
	}
	return options
}

// Secret renders secret.conf, which every process reads after cinder.conf. The file has the
// credentials of spec.extraConfig, and the options of spec.secretConfig with their values. The text is
// empty if there are none. The error never contains a value.
func Secret(spec *v1alpha1.CinderSpec, values map[SecretOption]string) (string, error) {
	doc := ini.New()
	for option := range extraOptions(spec) {
		if option.credential() && !v1alpha1.RejectsExtraConfig(option.section, option.name) {
			doc.SetVerbatim(option.section, option.name, withSessionSetup(spec, option.section, option.name, option.value))
		}
	}
	for _, option := range SecretOptions(spec) {
		value := SecretValue(option.Name, values[option])
		if strings.ContainsAny(value, "\r\n") {
			return "", fmt.Errorf("%s: the key %q of Secret %s has a line break, which no option of Cinder can contain; remove it, also from the end of the value",
				option.Field(), option.Ref.Key, option.Ref.Name)
		}
		section := catalog.SectionName(option.Section)
		doc.Set(section, option.Name, withSessionSetup(spec, section, option.Name, value))
	}
	return doc.Render()
}

// SecretValue returns the value that Cinder gets for an option of spec.secretConfig.
func SecretValue(option, value string) string {
	if strings.Contains(value, "://") || strings.HasSuffix(option, "user") || strings.HasSuffix(option, "username") {
		return strings.TrimSpace(value)
	}
	return value
}

// HasCredential reports whether an older revision of cinder.conf contains a credential. The values
// that the current revision also has are placeholders and defaults of the operator.
func HasCredential(older, current string) bool {
	harmless := slices.Collect(renderedOptions(current))
	for option := range renderedOptions(older) {
		if !slices.Contains(harmless, option) && option.credential() {
			return true
		}
	}
	return false
}
