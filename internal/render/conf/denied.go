// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/ini"
	"c5c3.io/cinder-operator/internal/storage"
)

// optionName matches a valid option name.
var optionName = regexp.MustCompile(`^[A-Za-z0-9_]+$`)

// addOptions writes extraOptions unchanged. It skips the options that leftOut reports, even if
// the operator sets no option of that name. It does write a name with a control character, so that
// the document fails to render.
func addOptions(doc *ini.Document, section string, options map[string]string, denied []string) {
	for _, key := range slices.Sorted(maps.Keys(options)) {
		allowed := optionName.MatchString(key) && !slices.Contains(denied, key) && !v1alpha1.RefersToCredential(options[key])
		if ini.HasControl(key) || allowed {
			doc.SetVerbatim(section, key, options[key])
		}
	}
}

// LeftOutOfBackend returns a message about the options of a volume backend that are not rendered.
// It returns an empty string if all are rendered. Admission refuses such options, so only an object
// that bypassed admission has them.
func LeftOutOfBackend(b *v1alpha1.CinderBackend) string {
	return leftOut(storage.ForBackend(b), b.Spec.ExtraOptions, b.Spec.Type.DeniedExtraOptions())
}

// LeftOutOfBackup returns the same message as LeftOutOfBackend for a backup target.
func LeftOutOfBackup(b *v1alpha1.CinderBackupBackend) string {
	return leftOut(storage.ForBackup(b), b.Spec.ExtraOptions, b.Spec.Type.DeniedExtraOptions())
}

func leftOut(driver storage.Driver, options map[string]string, denied []string) string {
	var owned, malformed, revealing []string
	for _, key := range slices.Sorted(maps.Keys(options)) {
		switch {
		case slices.Contains(denied, key):
			owned = append(owned, key)
		case !optionName.MatchString(key):
			malformed = append(malformed, fmt.Sprintf("%q", key))
		case v1alpha1.RefersToCredential(options[key]):
			revealing = append(revealing, key)
		}
	}
	var parts []string
	if len(owned) > 0 {
		parts = append(parts, "the operator sets "+strings.Join(owned, ", ")+" itself")
	}
	if len(malformed) > 0 {
		parts = append(parts, "no option can be named "+strings.Join(malformed, ", "))
	}
	if len(revealing) > 0 {
		parts = append(parts, "the value of "+strings.Join(revealing, ", ")+" refers to an option that may hold a credential")
	}
	messages := driver.Plan(nil).Ignored
	if len(parts) > 0 {
		messages = append(messages, "a part of spec.extraOptions is ignored: "+strings.Join(parts, ", and ")+"; remove them")
	}
	return strings.Join(messages, "; ")
}
