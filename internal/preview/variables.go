// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/crdschema"
)

// variable matches what Flux substitutes after a build, such as ${HOST} or ${PORT:=3306}.
var variable = regexp.MustCompile(`\$\{[A-Za-z_]\w*([:=#%/^,-][^}]*)?\}`)

// variables has the text of each field whose value is unknown, by its path.
type variables map[string]string

// takeVariables finds the variables of a manifest. A field gets the value on the hub if that fits. Otherwise a text keeps
// its variable, and a field of another type is removed, because no rule could read it. An unknown protection is on.
func (n *namespace) takeVariables(s *crdschema.Schema, u, old *unstructured.Unstructured) variables {
	if !n.in.Variables {
		return nil
	}
	found := variables{}
	metadata, _ := u.Object["metadata"].(map[string]any)
	for _, name := range []string{"name", "namespace", "labels"} {
		if text := fmt.Sprint(metadata[name]); variable.MatchString(text) {
			found["metadata."+name] = text
		}
	}
	s.Walk(u, old, func(f crdschema.Field) {
		text, _ := f.Value.(string)
		switch {
		case !variable.MatchString(text):
		case n.in.Hub != nil && f.Stored != nil && canBecome(text, fmt.Sprint(f.Stored)):
			f.Set(f.Stored)
			n.assumesValues = true
		case f.Path == "spec.deletionProtection":
			found[f.Path] = text
			f.Set(true)
		case f.Schema.Type == "string":
			found[dotted(f.Path)] = text
		default:
			found[dotted(f.Path)] = text
			delete(f.Parent, f.Name)
		}
	})
	return found
}

func canBecome(template, value string) bool {
	parts := variable.Split(template, -1)
	for i := range parts {
		parts[i] = regexp.QuoteMeta(parts[i])
	}
	matched, _ := regexp.MatchString("(?s)^"+strings.Join(parts, ".*")+"$", value)
	return matched
}

var brackets = strings.NewReplacer("[", ".", "]", "")

// dotted gives a path one form. The schema writes the key of a map after a dot, and the rules write it in brackets.
func dotted(path string) string { return brackets.Replace(path) }

// explain reports whether a variable may be the cause of an error. A forbidden field is forbidden with any value.
func (v variables) explain(path string, typ field.ErrorType) bool {
	_, has := v[dotted(path)]
	return has && typ != field.ErrorTypeForbidden
}

// withoutTheirWarnings removes the warnings of a webhook about these fields. A warning begins with its field.
func (v variables) withoutTheirWarnings(warnings []string) []string {
	return slices.DeleteFunc(warnings, func(warning string) bool {
		path, _, _ := strings.Cut(warning, ": ")
		return v[dotted(path)] != ""
	})
}

// withStandIns returns specs that can be rendered: each variable becomes a word, which is the same on both sides.
func withStandIns(s admission.Specs) (out admission.Specs, err error) {
	text, err := json.Marshal(s)
	if err != nil {
		return out, err
	}
	text = variable.ReplaceAllFunc(text, func(name []byte) []byte { return fmt.Appendf(nil, "v%x", crc32.ChecksumIEEE(name)) })
	if err := json.Unmarshal(text, &out); err != nil {
		return out, err
	}
	if id, _ := address.DatabaseID(s.Cinder); s.Cinder.Status.Schema != nil && s.Cinder.Status.Schema.Database == id {
		out.Cinder.Status.Schema.Database, _ = address.DatabaseID(out.Cinder)
	}
	return out, nil
}

// predict is change.Predict for specs that may have variables.
func (n *namespace) predict(before, after admission.Specs) (change.Prediction, error) {
	p, err := change.Predict(before, after)
	if err == nil || !n.in.Variables {
		return p, err
	}
	before, errBefore := withStandIns(before)
	after, errAfter := withStandIns(after)
	if errBefore != nil || errAfter != nil {
		return p, err
	}
	if second, err := change.Predict(before, after); err == nil {
		return second, nil
	}
	return p, err
}

// changedFrom returns the fields of the spec that gain, lose or change a variable.
func (v variables) changedFrom(old variables) []string {
	paths := slices.AppendSeq(slices.Collect(maps.Keys(v)), maps.Keys(old))
	return slices.DeleteFunc(paths, func(path string) bool { return v[path] == old[path] || !strings.HasPrefix(path, "spec.") })
}

// warnOfVariables names the changed variables of an object. Beside a refusal it names all, because one may be its cause.
func (e *Entry) warnOfVariables(k key, a *answer, old variables) {
	paths := slices.DeleteFunc(slices.Collect(maps.Keys(a.variables)), func(path string) bool { return a.variables[path] == old[path] && len(a.refusals) == 0 })
	if !a.deletes {
		paths = append(paths, a.variables.changedFrom(old)...)
	}
	slices.Sort(paths)
	paths = slices.Compact(paths)
	if len(paths) > 0 {
		e.warn(Variable, k.object(), strings.Join(paths, ", ")+
			": the plan cannot check a value with a variable; to check it, substitute the variables as your tool does, for example with flux envsubst")
	}
}
