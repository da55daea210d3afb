// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// extraConfig checks the options in spec.extraConfig. No message contains a value, because it may
// be a credential.
func (c *check) extraConfig(path *field.Path, obj, old *v1alpha1.Cinder) {
	release, extra := obj.Spec.OpenStackRelease, obj.Spec.ExtraConfig
	unchanged := old != nil && old.Spec.OpenStackRelease == release && reflect.DeepEqual(old.Spec.ExtraConfig, extra)
	optionNames(c, path, release, extra, unchanged, v1alpha1.RejectsExtraConfig)
	for _, section := range slices.Sorted(maps.Keys(extra)) {
		for _, key := range slices.Sorted(maps.Keys(extra[section])) {
			at, value := path.Key(section).Key(key), extra[section][key]
			if message := controlIn(value); message != "" {
				c.invalid(at, key, "the value %s", message)
			}
			if value != "" && !v1alpha1.RejectsExtraConfig(section, key) && catalog.IsCredential(section, key, value) {
				c.warn("%s: this option may hold a credential, and anyone who can read this Cinder can see it; move the value to a Secret, and name the Secret in spec.secretConfig", at)
			}
		}
	}
}

// secretConfig checks the options in spec.secretConfig.
func (c *check) secretConfig(path *field.Path, obj, old *v1alpha1.Cinder) {
	release, config := obj.Spec.OpenStackRelease, obj.Spec.SecretConfig
	unchanged := old != nil && old.Spec.OpenStackRelease == release && reflect.DeepEqual(old.Spec.SecretConfig, config)
	optionNames(c, path, release, config, unchanged, v1alpha1.RejectsSecretConfig)
}

// optionNames checks the names of the sections and options of cinder.conf. A new version of the
// operator can have a new catalog. If that catalog misses an option of an existing Cinder, the user
// gets only a warning while the options and the release are unchanged.
func optionNames[Options ~map[string]V, V any](c *check, path *field.Path, release string, config map[string]Options, unchanged bool, rejects func(section, option string) bool) {
	if len(config) == 0 {
		return
	}
	unknown := func(at *field.Path, name, format string, args ...any) { c.invalid(at, name, format, args...) }
	if unchanged {
		unknown = func(at *field.Path, _, format string, args ...any) {
			c.warn("%s: "+format, append([]any{at}, args...)...)
		}
	}
	options, known := catalog.For(release)
	if !known {
		c.warn("%s: the operator has no option catalog for release %s, so the names of sections and options are not checked", path, release)
	}
	for _, section := range slices.Sorted(maps.Keys(config)) {
		at := path.Key(section)
		if message := unwritableSection(section); message != "" {
			c.invalid(at, section, "%s", message)
			continue
		}
		if known && !options.HasSection(section) && len(config[section]) == 0 {
			unknown(at, section, "[%s]: no such section in the cinder %s option catalog", section, release)
		}
		for _, key := range slices.Sorted(maps.Keys(config[section])) {
			if c.optionName(at.Key(key), options, section, key, rejects(section, key)) {
				unknown(at.Key(key), key, "[%s] %s: no such option in the cinder %s option catalog", section, key, release)
			}
		}
	}
}

// optionName checks the name of one option. It returns true if the catalog does not have the option.
// options is nil for a release without a catalog.
func (c *check) optionName(at *field.Path, options *catalog.Catalog, section, key string, rejected bool) (unknown bool) {
	name := "[" + section + "] " + key
	if message := unwritableKey(key); message != "" {
		c.invalid(at, key, "%s", message)
		return false
	}
	if rejected {
		message := name + " is set by the operator and cannot be overridden"
		if !v1alpha1.RejectsSecretConfig(section, key) {
			message += " here; set it in spec.secretConfig"
		}
		c.errs = append(c.errs, field.Forbidden(at, message))
		return false
	}
	if options == nil {
		return false
	}
	option, ok := options.Option(section, key)
	switch {
	case !ok:
		return true
	case option.Deprecated && option.Replacement != "":
		c.warn("%s: %s is deprecated in cinder %s: use %s", at, name, options.Release(), option.Replacement)
	case option.Deprecated:
		c.warn("%s: %s is deprecated in cinder %s and will be removed without a replacement", at, name, options.Release())
	}
	return false
}

// unwritableSection returns why oslo.config could not read the section name back from a file; empty
// if it can.
func unwritableSection(name string) string {
	switch message := controlIn(name); {
	case message != "":
		return "the section name " + message
	case name == "":
		return "the section name must not be empty"
	case strings.TrimSpace(name) != name:
		return "the section name must not start or end with white space"
	case strings.ContainsAny(name, "[]"):
		return "the section name must not contain a bracket"
	}
	return ""
}

// unwritableKey returns why oslo.config could not read the option name back from a file; empty if
// it can. The first = or : ends an option name, and a line that starts with [, # or ; is not an
// option.
func unwritableKey(key string) string {
	switch message := controlIn(key); {
	case message != "":
		return "the option name " + message
	case key == "":
		return "the option name must not be empty"
	case strings.TrimSpace(key) != key:
		return "the option name must not start or end with white space"
	case strings.ContainsAny(key, "=:"):
		return `the option name must not contain "=" or ":"`
	case strings.ContainsAny(key[:1], "[#;"):
		return `the option name must not start with "[", "#" or ";"`
	}
	return ""
}

var extraOptionName = regexp.MustCompile(`^[A-Za-z0-9_]+$`)

// extraOptions checks the additional options for the section of a backend.
func (c *check) extraOptions(path *field.Path, options map[string]string, denied []string) {
	for _, key := range slices.Sorted(maps.Keys(options)) {
		value, at := options[key], path.Key(key)
		if !extraOptionName.MatchString(key) {
			c.invalid(at, key, "the option name must match %s: use only letters, digits and underscores", extraOptionName)
		} else if slices.Contains(denied, key) {
			c.errs = append(c.errs, field.Forbidden(at, key+" is set by the operator and cannot be overridden"))
		}
		if message := controlIn(value); message != "" {
			c.invalid(at, key, "the value %s", message)
		}
		if v1alpha1.RefersToCredential(value) {
			c.invalid(at, key, "the value must not refer to transport_url or to an option of another section: they may hold credentials")
		}
	}
}
