// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"maps"
	"slices"
	"strings"
	"unicode"
)

// invisible describes a character that editors do not show, such as "starts with a byte order mark".
// The result is empty if the text has none. Spaces, tabs and line breaks do not count.
func invisible(text string) string {
	switch {
	case strings.HasPrefix(text, "\uFEFF"), strings.HasPrefix(text, "\xff\xfe"), strings.HasPrefix(text, "\xfe\xff"):
		return "starts with a byte order mark"
	case strings.ContainsFunc(text, func(r rune) bool { return r != ' ' && unicode.In(r, unicode.Cf, unicode.Z) }):
		return "contains an invisible character, such as a zero-width or no-break space"
	}
	return ""
}

// HiddenCause names an invisible character in a refused value, as a suffix for the error; empty if it has none.
func HiddenCause(value string) string {
	if cause := invisible(value); cause != "" {
		return "; the value " + cause
	}
	return ""
}

// StrayCharacters returns a note if a credential or a name has invisible characters, or white space around it.
// subject says where the value is.
func StrayCharacters(subject, value string) []string {
	var found []string
	if cause := invisible(value); cause != "" {
		found = append(found, cause)
	}
	if strings.TrimLeftFunc(value, unicode.IsSpace) != value {
		found = append(found, "starts with white space")
	}
	if strings.TrimRightFunc(value, unicode.IsSpace) != value {
		found = append(found, "ends with white space")
	}
	if len(found) == 0 {
		return nil
	}
	return []string{subject + " " + strings.Join(found, " and ") + ", and is used as it is; remove such characters unless they belong to the value"}
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
