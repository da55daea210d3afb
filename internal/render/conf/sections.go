// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/ini"
)

// sectionOptions are the options that contain the name of another section, or a list of such names.
var sectionOptions = []string{"auth_section", "config_source", "fc_fabric_names"}

// checkName refuses a backend whose name is a section that Cinder uses for something else. Cinder
// reads backend.conf after cinder.conf, so the options of the backend would change that section.
// For example, a backend named nova could set auth_url, and Cinder would send the password of the
// service user to that URL.
func checkName(c *v1alpha1.Cinder, name string) error {
	if catalog.IsSection(name) {
		return fmt.Errorf("its name %q is a section of Cinder's own configuration, which its options would change; "+
			"attach this storage under another name and delete this CinderBackend", name)
	}
	if place := namedBy(c, name, sectionOptions); place != "" {
		return fmt.Errorf("spec.extraConfig of Cinder %s names the section %q in %s, and the options of this CinderBackend would change it; "+
			"attach this storage under another name, or name another section there", c.Name, name, place)
	}
	return nil
}

// namedBy returns the first of the options that names a section in spec.extraConfig, as "[section] option".
func namedBy(c *v1alpha1.Cinder, name string, options []string) string {
	extra := c.Spec.ExtraConfig
	for _, section := range slices.Sorted(maps.Keys(extra)) {
		for _, option := range options {
			for named := range strings.SplitSeq(extra[section][option], ",") {
				if strings.EqualFold(strings.Trim(named, " \t\"'"), name) {
					return "[" + section + "] " + option
				}
			}
		}
	}
	return ""
}

// addExtraSections adds the sections of a driver, which may be nil. The argument of checkName also holds
// for them, but they may describe a fabric.
func addExtraSections(doc *ini.Document, c *v1alpha1.Cinder, driver *v1alpha1.DriverBackendSpec) error {
	if driver == nil {
		return nil
	}
	for _, section := range driver.ExtraSections {
		if place := namedBy(c, section.Name, []string{"auth_section", "config_source"}); place != "" {
			return fmt.Errorf("spec.driver.extraSections has the section %q, which spec.extraConfig of Cinder %s names in %s; rename one of them", section.Name, c.Name, place)
		}
		addOptions(doc, section.Name, section.Options, nil)
	}
	return nil
}

// MayStay reports whether a backend can keep a backend.conf that was rendered earlier. It cannot if
// checkName refuses the backend and the file sets an option that does not belong to a driver. For
// example, the volume service would continue to send a password to auth_url.
func MayStay(c *v1alpha1.Cinder, name, backendConf string) bool {
	if checkName(c, name) == nil {
		return true
	}
	for line := range strings.Lines(backendConf) {
		key, _, option := strings.Cut(line, "=")
		if key = strings.TrimSpace(key); !option || strings.HasPrefix(key, "[") {
			continue
		}
		ofDriver := false
		for _, release := range catalog.Releases() {
			options, _ := catalog.For(release)
			if _, other := options.Option(catalog.SectionName(name), key); other {
				return false
			}
			ofDriver = ofDriver || options.BackendOption(key)
		}
		if !ofDriver {
			return false
		}
	}
	return true
}
