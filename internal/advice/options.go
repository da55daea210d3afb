// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/storage"
)

// backendDefaults is the section of the catalog that has the options of volume backends.
const backendDefaults = "backend_defaults"

// catalogCheck compares the options of one section with the catalog.
type catalogCheck struct {
	// release is empty while the Cinder is unknown. The newest catalog counts then.
	release string
	section string
	// reads reports whether the service reads an option. If it is nil, admission checks the names.
	reads func(known *catalog.Catalog, name string) bool
}

func backendCheck(spec *v1alpha1.CinderBackendSpec, parent *v1alpha1.CinderSpec) catalogCheck {
	c := catalogCheck{release: parent.OpenStackRelease, section: backendDefaults}
	if spec.Image != nil {
		c.release = spec.Image.Release()
	}
	classes := map[v1alpha1.CinderBackendType]string{v1alpha1.CinderBackendTypeNFS: storage.NFSClass, v1alpha1.CinderBackendTypeRBD: storage.RBDClass}
	if class, ok := classes[spec.Type]; ok {
		c.reads = func(known *catalog.Catalog, name string) bool {
			// Cinder still reads the former name of an option.
			option, _ := known.Option(backendDefaults, name)
			return option.Replacement != "" || known.DriverOption(class, name)
		}
	}
	return c
}

func backupCheck(parent *v1alpha1.CinderSpec) catalogCheck {
	return catalogCheck{release: parent.OpenStackRelease, section: catalog.DefaultSection, reads: func(known *catalog.Catalog, name string) bool {
		_, ok := known.Option(catalog.DefaultSection, name)
		return ok
	}}
}

// check returns the notes about unknown names and unreadable values. It skips options that are not rendered.
func (c catalogCheck) check(field string, options map[string]string, notRendered func(name string) bool) (notes []string) {
	if len(options) == 0 {
		return nil
	}
	known, ok := catalog.For(cmp.Or(c.release, slices.Max(catalog.Releases())))
	if !ok {
		return nil
	}
	for _, name := range slices.DeleteFunc(sortedKeys(options), notRendered) {
		value := v1alpha1.Unquote(options[name])
		refersToOption := strings.Contains(value, "$")
		if c.reads != nil && !c.reads(known, name) {
			notes = append(notes, fmt.Sprintf("%s[%s]: cinder %s has no such option for this backend, so it may be ignored; check the spelling", field, name, known.Release()))
		} else if err := known.CheckValue(c.section, name, value); err != nil && !refersToOption {
			notes = append(notes, fmt.Sprintf("%s[%s]: %v, or Cinder fails when it reads the option", field, name, err))
		}
	}
	return notes
}
