// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"c5c3.io/cinder-operator/api/catalog"
)

// mark gives an option its class. Several backends can use one option, and the more serious class stays.
func (o *option) mark(class Class, note string) {
	if class > o.Class {
		o.Class, o.Note = class, note
	}
}

// scope has the options that an object has not used yet. An option has a copy in each service, and the first counts.
type scope map[string][]*option

func scopeOf(services []*service, section string) scope {
	s := scope{}
	for _, from := range services {
		for name, o := range from.sections[section] {
			if !o.invalid {
				s[name] = append(s[name], o)
			}
		}
	}
	return s
}

func (s scope) names() []string { return slices.Sorted(maps.Keys(s)) }

func (s scope) get(name string) string {
	if len(s[name]) == 0 {
		return ""
	}
	return s[name][0].value()
}

// use removes an option from the scope, and returns its value.
func (s scope) use(name string, class Class, note string) string {
	value := s.get(name)
	for _, o := range s[name] {
		switch {
		case class != Dropped && class != Decision && !same(o.value(), value):
			o.mark(Decision, "the services have different values, and the import took that of "+s[name][0].from.name)
		case value == "" && class != Passed:
			o.mark(Dropped, noteEmpty)
		default:
			o.mark(class, note)
		}
	}
	delete(s, name)
	return value
}

// field is use for a field of a manifest.
func (s scope) field(name string) string { return s.changed(name, "") }

// changed is field for a value that does not arrive as it is.
func (s scope) changed(name, note string) string {
	if slices.ContainsFunc(s[name], func(o *option) bool {
		return o.secret || innerCredential.MatchString(o.value()) || len(catalog.Passwords(name, o.value())) > 0
	}) {
		s.use(name, Decision, "it has a credential, which its field cannot take; set the field without it")
		return ""
	}
	return s.use(name, Field, note)
}

// drop drops options that the operator sets.
func (s scope) drop(names ...string) {
	for _, name := range names {
		s.use(name, Dropped, noteOwned)
	}
}

// limit is field for a number. It returns nil for 0.
func (s scope) limit(name string) *int32 {
	n, err := strconv.ParseInt(cmp.Or(s.get(name), "0"), 10, 32)
	switch {
	case err != nil:
		s.use(name, Decision, "its value is not a number")
	case n == 0:
		s.use(name, Dropped, noteDefault)
	default:
		s.field(name)
		return new(int32(n))
	}
	return nil
}

func isTrue(value string) bool {
	return slices.Contains([]string{"true", "yes", "on", "1"}, strings.ToLower(value))
}

func isFalse(value string) bool {
	return slices.Contains([]string{"false", "no", "off", "0"}, strings.ToLower(value))
}

// same compares two values, and knows the spellings of a switch.
func same(a, b string) bool {
	bothOn, bothOff := isTrue(a) && isTrue(b), isFalse(a) && isFalse(b)
	return a == b || bothOn || bothOff
}

// list splits the value of a list.
func list(value string) (items []string) {
	for item := range strings.SplitSeq(value, ",") {
		if item = strings.TrimSpace(item); item != "" {
			items = append(items, item)
		}
	}
	return items
}
