// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/util/validation/field"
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
		return "must not contain a newline or carriage return"
	case strings.ContainsFunc(text, unicode.IsControl):
		return "must not contain a control character"
	case !utf8.ValidString(text):
		return "must be valid UTF-8"
	}
	return ""
}
