// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"encoding/json"
	"maps"
	"reflect"
	"strings"
)

// Gone reports whether a Secret, or else a ConfigMap, is known not to exist.
type Gone func(secret bool, name string) bool

// WithRenamedInputs returns s with those references of wanted that replace a Secret or ConfigMap which is gone.
// The generators of Kustomize rotate credentials in this way. A reference stays if a field beside it differs
// too: the credentials for another server would not fit.
func (s Specs) WithRenamedInputs(wanted Specs, gone Gone) Specs {
	was, is := fieldsOf(s), fieldsOf(wanted)
	if !followRenames(was, is, "", gone) {
		return s
	}
	var out Specs
	if text, err := json.Marshal(was); err != nil || json.Unmarshal(text, &out) != nil {
		return s
	}
	return out
}

// followRenames changes the JSON object was, which is at this path, and reports whether it did.
func followRenames(was, is map[string]any, path string, gone Gone) (changed bool) {
	isReference := func(key string, _ any) bool {
		return strings.HasPrefix(path, "/cinder/secretConfig/") || key == "configMapRef" || strings.HasSuffix(strings.ToLower(key), "secretref")
	}
	wasRest, isRest := maps.Clone(was), maps.Clone(is)
	maps.DeleteFunc(wasRest, isReference)
	maps.DeleteFunc(isRest, isReference)
	alone := reflect.DeepEqual(wasRest, isRest)
	for key, value := range was {
		old, _ := value.(map[string]any)
		next, _ := is[key].(map[string]any)
		name, _ := old["name"].(string)
		switch {
		case old == nil || next == nil:
		case !isReference(key, nil):
			changed = followRenames(old, next, path+"/"+key, gone) || changed
		case alone && next["name"] != name && gone(key != "configMapRef", name):
			was[key], changed = next, true
		}
	}
	return changed
}
