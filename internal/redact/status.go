// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package redact

import (
	"reflect"
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// messageFields are the fields of a status that have sentences. The others have names and digests, by which the operator
// decides: a hidden part would change their meaning.
var messageFields = []string{"Message", "FirstFailure", "MigrationWarning", "Detaching", "Progress"}

// Status cleans a status before it is compared with the stored one. Both are pointers. It removes control characters
// from every text. It passes each new message through redact, so a status that stays the same costs no redaction.
func Status(status, stored any, redact func(message string) string) {
	seen := map[string]bool{"": true}
	eachText(reflect.ValueOf(stored), false, func(text string, isMessage bool) string {
		if isMessage {
			seen[text] = true
		}
		return text
	})
	eachText(reflect.ValueOf(status), false, func(text string, isMessage bool) string {
		if isMessage && !seen[text] {
			return redact(text)
		}
		return Printable(text)
	})
}

// eachText replaces the strings in v. It writes only those that change.
func eachText(v reflect.Value, isMessage bool, replace func(text string, isMessage bool) string) {
	switch v.Kind() { //nolint:exhaustive // the other kinds have no text
	case reflect.String:
		if text := replace(v.String(), isMessage); text != v.String() {
			v.SetString(text)
		}
	case reflect.Pointer:
		eachText(v.Elem(), isMessage, replace)
	case reflect.Slice:
		for i := range v.Len() {
			eachText(v.Index(i), isMessage, replace)
		}
	case reflect.Map:
		for key, value := range v.Seq2() {
			copied := reflect.New(value.Type()).Elem()
			copied.Set(value)
			if eachText(copied, isMessage, replace); !reflect.DeepEqual(copied.Interface(), value.Interface()) {
				v.SetMapIndex(key, copied)
			}
		}
	case reflect.Struct:
		reasonIsMessage := v.Type() == reflect.TypeFor[v1alpha1.RolloutCinderStatus]()
		for field, value := range v.Fields() {
			isReason := reasonIsMessage && field.Name == "Reason"
			if field.IsExported() {
				eachText(value, isReason || slices.Contains(messageFields, field.Name), replace)
			}
		}
	}
}
