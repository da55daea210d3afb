// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package ini

import (
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// DefaultSection is the section that Document writes first. oslo.config compares the names of all
// other sections without regard to case.
const DefaultSection = "DEFAULT"

// Document is an INI file in memory. The zero value is an empty document. A Document is not safe
// for concurrent use.
type Document struct {
	sections map[string]map[string]entry
}

type entry struct {
	values   []string
	verbatim bool
}

// New returns an empty document.
func New() *Document { return &Document{} }

// Set sets a literal value and replaces an earlier one. Render escapes `$`, quotes and white space,
// so oslo.config returns exactly this string.
func (d *Document) Set(section, key, value string) {
	d.put(section, key, entry{values: []string{value}})
}

// Add is Set for an option that may repeat. It keeps the earlier literal values, in their order.
func (d *Document) Add(section, key, value string) {
	d.put(section, key, entry{values: append(d.sections[section][key].values, value)})
}

// SetVerbatim sets a value in the syntax of oslo.config and replaces an earlier one. oslo.config
// replaces `$name` in the value and strips its quotes.
func (d *Document) SetVerbatim(section, key, value string) {
	d.put(section, key, entry{values: []string{value}, verbatim: true})
}

func (d *Document) put(section, key string, e entry) {
	if d.sections == nil {
		d.sections = map[string]map[string]entry{}
	}
	if d.sections[section] == nil {
		d.sections[section] = map[string]entry{}
	}
	d.sections[section][key] = e
}

// Has reports whether the section contains the key. It compares both names exactly.
func (d *Document) Has(section, key string) bool {
	_, ok := d.sections[section][key]
	return ok
}

// sectionNames returns the section names in the order of the file: DEFAULT first, the others sorted.
func (d *Document) sectionNames() []string {
	names := slices.Sorted(maps.Keys(d.sections))
	if i := slices.Index(names, DefaultSection); i > 0 {
		return slices.Concat(names[i:i+1], names[:i], names[i+1:])
	}
	return names
}

// Render returns the text of the document. `[DEFAULT]` comes first, and the other sections and all
// keys are sorted. The error is an *Error with the first section or key that cannot be written. The
// error never contains a value.
func (d *Document) Render() (string, error) {
	var b strings.Builder
	for i, section := range d.sectionNames() {
		if reason := checkSection(section); reason != "" {
			return "", &Error{Section: section, Reason: reason}
		}
		if i > 0 {
			b.WriteByte('\n')
		}
		b.WriteString("[" + section + "]\n")
		for _, key := range slices.Sorted(maps.Keys(d.sections[section])) {
			if reason := checkKey(key); reason != "" {
				return "", &Error{Section: section, Key: key, Reason: reason}
			}
			e := d.sections[section][key]
			for _, value := range e.values {
				if reason := checkText("the value", value); reason != "" {
					return "", &Error{Section: section, Key: key, Reason: reason}
				}
				text := value
				if e.verbatim {
					// oslo.config strips white space at both ends anyway.
					text = strings.TrimSpace(text)
				} else {
					text = Literal(text)
				}
				b.WriteString(key + " =")
				if text != "" {
					b.WriteString(" " + text)
				}
				b.WriteByte('\n')
			}
		}
	}
	return b.String(), nil
}

// Literal returns the value in a form that oslo.config reads back unchanged. It writes `\$` for
// every `$`. It adds quotes if oslo.config would strip white space or a quote from an end of the
// value. `$$` cannot replace `\$` here: oslo.config rewrites `\$` first, so a backslash before `$$`
// would be lost.
func Literal(value string) string {
	text := strings.ReplaceAll(value, "$", `\$`)
	if value == "" {
		return text
	}
	first, _ := utf8.DecodeRuneInString(value)
	last, _ := utf8.DecodeLastRuneInString(value)
	if stripped(first) || stripped(last) {
		return `"` + text + `"`
	}
	return text
}

// stripped reports whether oslo.config strips this rune from the ends of a value.
func stripped(r rune) bool {
	return r == '"' || r == '\'' || unicode.IsSpace(r)
}
