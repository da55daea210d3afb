// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/util/validation/field"
)

const (
	maxNameLength = 253

	msgNewline = "must not contain a newline or carriage return"
	msgControl = "must not contain a control character"
)

// check collects the errors and warnings about one object.
type check struct {
	errs     field.ErrorList
	warnings []string
}

func (c *check) invalid(path *field.Path, value any, format string, args ...any) {
	c.errs = append(c.errs, field.Invalid(path, value, fmt.Sprintf(format, args...)))
}

func (c *check) warn(format string, args ...any) {
	c.warnings = append(c.warnings, fmt.Sprintf(format, args...))
}

// harmful refuses a value that earlier versions have accepted. If the stored object has the value, it only
// warns, so that the object stays editable. The error does not quote the value.
func (c *check) harmful(path *field.Path, stored bool, message string) {
	if stored {
		c.warn("%s: %s", path, message)
		return
	}
	c.errs = append(c.errs, field.Forbidden(path, message))
}

// required rejects an empty value. It checks any other value like optional.
func (c *check) required(path *field.Path, value string, limit int, pattern *pattern) {
	if value == "" {
		// A decoded object does not distinguish a missing field from an empty one.
		message := "should be at least 1 chars long"
		if pattern != nil {
			message += ", and " + pattern.words
		}
		c.errs = append(c.errs, field.Required(path, message))
		return
	}
	c.optional(path, value, limit, pattern)
}

// optional accepts an empty value. Any other value must match the pattern, unless it is nil, and
// have at most limit characters, unless limit is zero.
func (c *check) optional(path *field.Path, value string, limit int, pattern *pattern) {
	if value == "" {
		return
	}
	if limit > 0 && utf8.RuneCountInString(value) > limit { // like the schema, not in bytes
		c.errs = append(c.errs, field.TooLong(path, value, limit))
	}
	if pattern != nil {
		c.match(path, value, pattern)
	}
}

// reference checks the name in a reference to an object.
func (c *check) reference(path *field.Path, name string) {
	c.required(path.Child("name"), name, maxNameLength, nil)
}

// subdomain checks the name in a reference to an object. The name must be a DNS-1123 subdomain.
func (c *check) subdomain(path *field.Path, name string) {
	c.required(path.Child("name"), name, maxNameLength, patternSubdomain)
}

// enum rejects a value that is not in values. An empty value is an error only if must is set.
func enum[T ~string](c *check, path *field.Path, value T, must bool, values ...T) {
	if value == "" {
		if must {
			c.errs = append(c.errs, field.Required(path, ""))
		}
		return
	}
	if !slices.Contains(values, value) {
		c.errs = append(c.errs, field.NotSupported(path, value, values))
	}
}

// atLeast rejects a value below the bound. Nil is valid.
func atLeast[T cmp.Ordered](c *check, path *field.Path, value *T, bound T) {
	if value != nil && *value < bound {
		c.invalid(path, *value, "should be greater than or equal to %v", bound)
	}
}

// atMost rejects a value above the bound. Nil is valid.
func atMost[T cmp.Ordered](c *check, path *field.Path, value *T, bound T) {
	if value != nil && *value > bound {
		c.invalid(path, *value, "should be less than or equal to %v", bound)
	}
}

func (c *check) count(path *field.Path, n, least, most int) {
	if n < least {
		c.invalid(path, n, "should have at least %d items", least)
	}
	if n > most {
		c.errs = append(c.errs, field.TooMany(path, n, most))
	}
}

// noControl rejects control characters in text, because a line break ends the option in a
// configuration file. The error contains shown instead of text, so that a caller can hide a
// credential.
func (c *check) noControl(path *field.Path, shown, text string) {
	if message := controlIn(text); message != "" {
		c.invalid(path, shown, "%s", message)
	}
}

// typedName checks a name that the operator uses without the white space around it.
func (c *check) typedName(path *field.Path, name string) {
	c.noControl(path, name, strings.TrimSpace(name))
}

func controlIn(text string) string {
	switch {
	case strings.ContainsAny(text, "\n\r"):
		return msgNewline
	case strings.ContainsFunc(text, unicode.IsControl):
		return msgControl
	case !utf8.ValidString(text):
		return "must be valid UTF-8"
	}
	return ""
}
