// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package catalog

import (
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"
)

// DefaultSection is the only section whose name is case-sensitive.
const DefaultSection = "DEFAULT"

// Option describes an option of cinder.conf.
type Option struct {
	// Deprecated says that a later release will ignore the option.
	Deprecated bool `json:"deprecated,omitempty"`
	// Replacement is the option to use instead, as "[section] option". It is empty if there is
	// none.
	Replacement string `json:"replacement,omitempty"`
}

// Catalog has the options of one OpenStack release. It is immutable.
type Catalog struct {
	release  string
	version  string
	sections map[string]map[string]Option
	backend  map[string]bool
	// secret has, for the name of an option, the sections in which it has the secret flag.
	secret  map[string][]string
	drivers map[string]Driver
	// values has the rules by section and option.
	values map[[2]string]*valueRule
	// defaults and repeats have the same keys as values.
	defaults map[[2]string]string
	repeats  map[[2]string]bool
}

// Release returns the OpenStack release, such as 2026.1.
func (c *Catalog) Release() string { return c.release }

// Version returns the version of Cinder whose source tree the catalog was generated from.
func (c *Catalog) Version() string { return c.version }

// HasSection reports whether the release has a section of this name.
func (c *Catalog) HasSection(section string) bool {
	_, ok := c.sections[SectionName(section)]
	return ok
}

// Option returns the description of an option, and whether the release has it. Option names are
// case-sensitive.
func (c *Catalog) Option(section, name string) (Option, bool) {
	option, ok := c.sections[SectionName(section)][name]
	return option, ok
}

// Secret reports whether the release has oslo.config's secret flag on the option. A deprecated name
// has the flag of its replacement. Some credentials lack the flag: see [IsCredential].
func (c *Catalog) Secret(section, name string) bool {
	return slices.Contains(c.secret[name], SectionName(section))
}

// BackendOption reports whether the option is valid in the section of a volume backend.
func (c *Catalog) BackendOption(name string) bool { return c.backend[name] }

// Sections returns the names of all sections, sorted.
func (c *Catalog) Sections() []string { return slices.Sorted(maps.Keys(c.sections)) }

// Options returns the names of all options of a section, sorted.
func (c *Catalog) Options(section string) []string {
	return slices.Sorted(maps.Keys(c.sections[SectionName(section)]))
}

// SectionName returns the name under which oslo.config stores a section: DEFAULT unchanged, and any
// other name in lower case.
func SectionName(name string) string {
	if name == DefaultSection {
		return name
	}
	return strings.ToLower(name)
}

// For returns the catalog of an OpenStack release, and whether there is one.
func For(release string) (*Catalog, bool) {
	c, ok := embedded()[release]
	return c, ok
}

// Releases returns the sorted OpenStack releases that have an embedded catalog.
func Releases() []string { return slices.Sorted(maps.Keys(embedded())) }

// IsSection reports whether any embedded catalog has a section of this name. It ignores case, even
// for DEFAULT: a backend must not have a name that looks like a section of Cinder.
func IsSection(section string) bool {
	if strings.EqualFold(section, DefaultSection) {
		return true
	}
	for _, c := range embedded() {
		if c.HasSection(section) {
			return true
		}
	}
	return false
}

//go:embed data/*.json
var data embed.FS

// embedded decodes the catalogs once. It panics on an error, because the files are part of the
// binary: an unreadable catalog is a broken build.
var embedded = sync.OnceValue(func() map[string]*Catalog {
	files, err := fs.Glob(data, "data/*.json")
	if err != nil {
		panic(err)
	}
	out := map[string]*Catalog{}
	for _, file := range files {
		content, err := data.ReadFile(file)
		if err != nil {
			panic(err)
		}
		c, err := read(content)
		if err != nil {
			panic(fmt.Errorf("read %s: %w", file, err))
		}
		out[c.release] = c
	}
	return out
})

func read(content []byte) (*Catalog, error) {
	type entry struct {
		Option
		Secret  bool       `json:"secret"`
		Value   *valueRule `json:"value"`
		Default *string    `json:"default"`
		Repeats bool       `json:"repeats"`
	}
	var file struct {
		Release        string                      `json:"release"`
		Cinder         string                      `json:"cinder"`
		Sections       map[string]map[string]entry `json:"sections"`
		BackendOptions []string                    `json:"backend_options"`
		Drivers        map[string]Driver           `json:"drivers"`
	}
	decoder := json.NewDecoder(strings.NewReader(string(content)))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&file); err != nil {
		return nil, err
	}
	c := &Catalog{
		release: file.Release, version: file.Cinder, drivers: file.Drivers, values: map[[2]string]*valueRule{},
		defaults: map[[2]string]string{}, repeats: map[[2]string]bool{},
		sections: map[string]map[string]Option{}, backend: map[string]bool{}, secret: map[string][]string{},
	}
	for section, options := range file.Sections {
		name := SectionName(section)
		if c.sections[name] != nil {
			return nil, fmt.Errorf("section %s appears twice", name)
		}
		c.sections[name] = make(map[string]Option, len(options))
		for option, about := range options {
			c.sections[name][option] = about.Option
			if about.Value != nil {
				c.values[[2]string{name, option}] = about.Value
			}
			if about.Default != nil {
				c.defaults[[2]string{name, option}] = *about.Default
			}
			if about.Repeats {
				c.repeats[[2]string{name, option}] = true
			}
			if about.Secret {
				c.secret[option] = append(c.secret[option], name)
			}
		}
	}
	for _, option := range file.BackendOptions {
		c.backend[option] = true
	}
	return c, nil
}
