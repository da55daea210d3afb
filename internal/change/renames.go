// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strconv"

	"c5c3.io/cinder-operator/internal/render/references"
)

// Gone reports whether a Secret, or else a ConfigMap, is known not to exist.
type Gone func(secret bool, name string) bool

// WithRenamedInputs returns s with those references of wanted that replace a Secret or ConfigMap which is gone.
// The generators of Kustomize rotate credentials in this way. A reference stays if a field beside it differs
// too: the credentials for another server would not fit.
func (s Specs) WithRenamedInputs(wanted Specs, gone Gone) Specs {
	s.Cinder = withRenames(s.Cinder, wanted.Cinder, references.OfCinder, gone)
	s.Backends = eachWithRenames(s.Backends, wanted.Backends, references.OfBackend, gone)
	s.BackupBackends = eachWithRenames(s.BackupBackends, wanted.BackupBackends, references.OfBackupBackend, gone)
	return s
}

func eachWithRenames[T any](applied, wanted map[string]T, list func(*T) []references.Reference, gone Gone) map[string]T {
	out := maps.Clone(applied)
	for name, spec := range applied {
		if next, ok := wanted[name]; ok {
			out[name] = withRenames(spec, next, list, gone)
		}
	}
	return out
}

func withRenames[T any](applied, wanted T, list func(*T) []references.Reference, gone Gone) T {
	was, is := list(&applied), list(&wanted)
	renamed := slices.DeleteFunc(slices.Clone(was), func(ref references.Reference) bool {
		return ref.Use == references.KeystoneAdmin || !isRenamed(ref, was, is)
	})
	if len(renamed) == 0 {
		return applied
	}
	wasRest, isRest := withoutReferences(applied, was), withoutReferences(wanted, is)
	result, from := fieldsOf(applied), fieldsOf(wanted)
	followed := false
	for _, ref := range renamed {
		differs := func(path []string) bool { return !reflect.DeepEqual(fieldAt(wasRest, path), fieldAt(isRest, path)) }
		if !slices.ContainsFunc(fieldsBeside(ref), differs) && gone(ref.Kind == references.Secret, ref.Name) {
			setField(result, ref.Path, fieldAt(from, ref.Path))
			followed = true
		}
	}
	var out T
	if text, err := json.Marshal(result); !followed || err != nil || json.Unmarshal(text, &out) != nil {
		return applied
	}
	return out
}

// isRenamed reports whether the field of a reference names another object in is. A pull Secret that only moves
// within its list is no new name.
func isRenamed(ref references.Reference, was, is []references.Reference) bool {
	i := slices.IndexFunc(is, func(next references.Reference) bool { return slices.Equal(next.Path, ref.Path) })
	if i < 0 || is[i].Name == ref.Name {
		return false
	}
	return !slices.ContainsFunc(was, func(old references.Reference) bool {
		return old.Name == is[i].Name && old.Path[0] == "imagePullSecrets" && ref.Path[0] == old.Path[0]
	})
}

// fieldsBeside returns the paths of the fields that say what a reference is for. The options of a backend of
// type Driver name its server.
func fieldsBeside(ref references.Reference) [][]string {
	if ref.Path[0] == "driver" {
		return [][]string{{"driver"}, {"extraOptions"}}
	}
	return [][]string{ref.Path[:len(ref.Path)-1]}
}

// withoutReferences returns a spec as a JSON tree that lacks its references.
func withoutReferences(spec any, refs []references.Reference) map[string]any {
	fields := fieldsOf(spec)
	for _, ref := range refs {
		setField(fields, ref.Path, nil)
	}
	return fields
}

// fieldAt returns a part of a JSON tree, or nil.
func fieldAt(tree any, path []string) any {
	for _, step := range path {
		object, _ := tree.(map[string]any)
		list, _ := tree.([]any)
		tree = object[step]
		if i, err := strconv.Atoi(step); err == nil && i >= 0 && i < len(list) {
			tree = list[i]
		}
	}
	return tree
}

// setField replaces a part of a JSON tree. The value nil removes a field of an object.
func setField(tree any, path []string, value any) {
	last := path[len(path)-1]
	switch parent := fieldAt(tree, path[:len(path)-1]).(type) {
	case map[string]any:
		parent[last] = value
		if value == nil {
			delete(parent, last)
		}
	case []any:
		if i, err := strconv.Atoi(last); err == nil && i < len(parent) {
			parent[i] = value
		}
	}
}
