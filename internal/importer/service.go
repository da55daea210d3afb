// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"gopkg.in/ini.v1"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

const (
	defaults        = catalog.DefaultSection
	backendDefaults = "backend_defaults"
)

// service is the configuration that one old service reads.
type service struct {
	// name is the path that the user has given.
	name, dir string
	sections  map[string]map[string]*option
}

// option is an option of one service.
type option struct {
	Entry
	from *service
	// former is the deprecated section and name that the file has, if any.
	former [2]string
	// values has one item for each time that the option is set.
	values []string
	// secret and local say that a value refers to a credential, or to the address of the old node.
	secret, local     bool
	resolved, invalid bool
}

func (o *option) value() string { return o.values[len(o.values)-1] }

// get returns the value of an option, or an empty string.
func (s *service) get(section, name string) string {
	if o := s.sections[section][name]; o != nil && !o.invalid {
		return o.value()
	}
	return ""
}

// role guesses the service from the name of its path. Several tools give all services the options of all.
func (s *service) role() string {
	name := filepath.Base(s.name)
	if strings.HasPrefix(name, "cinder.conf") {
		name = filepath.Base(filepath.Dir(s.name))
	}
	return roles.FindString(name)
}

var (
	roles = regexp.MustCompile(`api|scheduler|volume|backup`)
	oslo  = ini.LoadOptions{
		AllowShadows: true, AllowDuplicateShadowValues: true, PreserveEmptyShadowValues: true, AllowPythonMultilineValues: true,
		IgnoreContinuation: true, IgnoreInlineComment: true, PreserveSurroundedQuote: true,
	}
)

// read reads the services. A path without a cinder.conf and a database adds to the one before it, like a further --config-file.
func (c *converter) read() error {
	seen := map[string]bool{}
	for _, name := range c.Paths {
		files, dir, err := configFiles(filepath.Clean(name))
		if err != nil {
			return err
		}
		var parsed []*ini.File
		isMain := filepath.Base(files[0]) == "cinder.conf" && !seen[files[0]]
		for _, file := range files {
			if seen[file] {
				continue
			}
			seen[file] = true
			if strings.HasPrefix(filepath.Base(file), "ceph") && filepath.Base(filepath.Dir(file)) != "cinder.conf.d" && !hasCinderSection(file) {
				c.CephDirs = append(c.CephDirs, dir)
				continue
			}
			f, err := parse(file, oslo)
			if err != nil {
				return err
			}
			parsed = append(parsed, f)
		}
		hasDatabase := slices.ContainsFunc(parsed, func(f *ini.File) bool { return f.Section("database").HasKey("connection") })
		if hasDatabase || isMain || len(c.services) == 0 {
			c.services = append(c.services, &service{name: filepath.Clean(name), dir: dir, sections: map[string]map[string]*option{}})
		}
		for _, f := range parsed {
			c.add(c.services[len(c.services)-1], f)
		}
	}
	if c.services = slices.DeleteFunc(c.services, func(s *service) bool { return len(s.sections) == 0 }); len(c.services) == 0 {
		return fmt.Errorf("%s has no option; name the cinder.conf of the old services", strings.Join(c.Paths, ", "))
	}
	for _, o := range c.options {
		c.resolve(o, 0)
	}
	if c.expanded > maxFileSize {
		return fmt.Errorf("the $variables of the files expand to more than %d MiB; write the values instead", maxFileSize>>20)
	}
	// The API's value wins where the services differ.
	slices.SortStableFunc(c.services, func(a, b *service) int { return cmp.Compare(cmp.Or(a.role(), "b"), cmp.Or(b.role(), "b")) })
	return nil
}

func (c *converter) add(s *service, file *ini.File) {
	for _, section := range file.Sections() {
		for _, key := range section.Keys() {
			written := [2]string{catalog.SectionName(unmask.Replace(section.Name())), unmask.Replace(key.Name())}
			at, name := c.currentName(written[0], written[1], file)
			if s.sections[at][name] == nil {
				s.sections[at] = with(s.sections[at], name, c.newOption(s, at, name))
			}
			o := s.sections[at][name]
			if written != [2]string{at, name} {
				o.former = written
			}
			for _, value := range key.ValueWithShadows() {
				first, rest, _ := strings.Cut(unmask.Replace(value), "\n")
				o.values = append(o.values, strings.TrimSuffix(v1alpha1.Unquote(first)+"\n"+rest, "\n"))
			}
		}
	}
}

func (c *converter) newOption(s *service, section, name string) *option {
	o := &option{Entry: Entry{Section: section, Name: name}, from: s}
	c.options = append(c.options, o)
	return o
}

// currentName replaces a deprecated name. In one file, the current name wins.
func (c *converter) currentName(section, name string, file *ini.File) (newSection, newName string) {
	known := section
	if !c.catalog.HasSection(section) {
		known = backendDefaults
	}
	about, _ := c.catalog.Option(known, name)
	newSection, newName, renamed := strings.Cut(strings.TrimPrefix(about.Replacement, "["), "] ")
	if newSection == known {
		newSection = section
	}
	if !renamed || file.Section(newSection).HasKey(newName) {
		return section, name
	}
	return newSection, newName
}

var (
	reference = regexp.MustCompile(`(?i)\$(?:\$|[_a-z][._a-z0-9]*|\{[_a-z][._a-z0-9]*\})`)
	listBreak = regexp.MustCompile(`,\n\s*|\n\s*,`)
)

// resolve replaces the references to other options, as oslo.config does.
func (c *converter) resolve(o *option, depth int) {
	const maxDepth = 16
	if o.resolved {
		return
	}
	var problem string
	var values []string
	for _, raw := range o.values {
		problem = "" // only the last value counts
		value := reference.ReplaceAllStringFunc(strings.ReplaceAll(raw, `\$`, "$$"), func(match string) string {
			if match == "$$" {
				return "$"
			}
			text, ok := "", false
			if depth < maxDepth && c.expanded <= maxFileSize && problem == "" {
				text, ok = c.lookUp(o, strings.Trim(match, "${}"), depth)
			}
			if !ok {
				problem = "its $variable has no value in the files; write the value instead, or $$ for a dollar sign"
			}
			return text
		})
		value = strings.TrimPrefix(listBreak.ReplaceAllString(value, ","), "\n")
		if strings.ContainsFunc(value, func(r rune) bool { return unicode.IsControl(r) || r == unicode.ReplacementChar }) {
			problem = "its value continues on an indented line, or has a tab or a character that is not UTF-8; write it on one line"
		}
		values = append(values, value)
	}
	if o.resolved { // a circle of references has led back to it
		return
	}
	if o.values, o.resolved, o.invalid = values, true, problem != ""; o.invalid {
		o.mark(Decision, problem)
	}
}

func (c *converter) lookUp(from *option, key string, depth int) (value string, ok bool) {
	section, name, qualified := strings.Cut(key, ".")
	if !qualified {
		section, name = from.Section, key
	}
	other := cmp.Or(from.from.sections[catalog.SectionName(section)][name], from.from.sections[defaults][key])
	if other == nil {
		if value, ok = c.catalog.Default(section, name); ok {
			return value, true
		}
		return c.catalog.Default(defaults, key)
	}
	c.resolve(other, depth+1)
	for _, text := range other.values {
		c.expanded += len(text) + 1
	}
	from.secret = from.secret || other.isCredential()
	// An option with a harmless name can hold the value of a credential.
	other.secret = other.secret || catalog.IsCredentialName(from.Name)
	from.local = from.local || other.local || name == "my_ip" || name == "host"
	return other.value(), !other.invalid
}

// innerCredential matches a list of settings with a credential, such as the mount options of SMB.
var innerCredential = regexp.MustCompile(`(?i)(^|[\s,;_])(pass(w(or)?d)?|secret|token)=[^=\s]`)

func (o *option) isCredential() bool {
	return o.secret || innerCredential.MatchString(o.value()) || slices.ContainsFunc(o.values, func(value string) bool { return catalog.IsCredential(o.Section, o.Name, value) })
}
