// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"encoding/json"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// The limits of status.change.values.
const (
	maxValues      = 64
	maxFieldLength = 512
)

// Values returns the single values that differ in after, or nil if the status cannot or must not hold them.
func (s Specs) Values(after Specs) []v1alpha1.ChangedValue {
	was, is := s.Leaves(), after.Leaves()
	fields := differences("", was, is)
	unfit := func(field string) bool {
		return len(field) > maxFieldLength || isCredential(field, was[field]) || isCredential(field, is[field])
	}
	if len(fields) > maxValues || slices.ContainsFunc(fields, unfit) {
		return nil
	}
	var values []v1alpha1.ChangedValue
	for _, field := range fields {
		values = append(values, v1alpha1.ChangedValue{Field: field, From: valueDigest(was[field]), To: valueDigest(is[field])})
	}
	return values
}

// isCredential reports whether a field is an option with a credential. Its digest could be compared with guesses.
func isCredential(field, text string) bool {
	var value string
	if json.Unmarshal([]byte(text), &value) != nil {
		return false
	}
	if option, ok := strings.CutPrefix(field, "spec.extraConfig."); ok {
		section, name, _ := strings.Cut(option, ".")
		return catalog.IsCredential(section, name, value)
	}
	_, name, ok := strings.Cut(field, ".extraOptions.")
	return ok && catalog.IsDriverCredential(name, value)
}

func valueDigest(text string) string { return render.Digest(text)[:revisionLength] }

// Leaves returns the JSON text of each value that can wait, by its path. An empty object has none.
func (s Specs) Leaves() map[string]string {
	leaves := map[string]string{}
	addLeaves(leaves, "spec", s.fieldsThatWait())
	for name, spec := range s.Backends {
		addLeaves(leaves, v1alpha1.KindCinderBackend+"/"+name, fieldsOf(spec))
	}
	for name, spec := range s.BackupBackends {
		addLeaves(leaves, v1alpha1.KindCinderBackupBackend+"/"+name, fieldsOf(spec))
	}
	return leaves
}

func addLeaves(leaves map[string]string, path string, tree any) {
	object, isObject := tree.(map[string]any)
	for key, value := range object {
		addLeaves(leaves, path+"."+key, value)
	}
	if !isObject && tree != nil {
		leaves[path] = toJSON(tree)
	}
}

// reverts reports whether a change only takes back values of another one.
func reverts(c, other *Change) bool {
	if c.Revision == other.From {
		return true
	}
	isNew := func(v v1alpha1.ChangedValue) bool {
		return !slices.Contains(other.Values, v1alpha1.ChangedValue{Field: v.Field, From: v.To, To: v.From})
	}
	return len(c.Values) > 0 && !slices.ContainsFunc(c.Values, isNew)
}
