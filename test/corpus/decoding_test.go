// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package corpus

import (
	"encoding/json"
	"errors"
	"maps"
	"math"
	"math/rand/v2"
	"regexp/syntax"
	"slices"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// Each round fills every field of a kind with a value from its schema, and asks the API server which values it
// refuses. All others must be decoded.
func TestSchemas_AdmitOnlyDecodableValues(t *testing.T) {
	rounds, seed := 40, harness.Seed(t)
	if harness.Soak() {
		rounds = 1000
	}
	for _, crd := range loadCRDs(t) {
		t.Run(crd.Spec.Names.Kind, func(t *testing.T) {
			g := generator{rand.New(rand.NewPCG(seed, 0)), t}
			stored := &unstructured.Unstructured{}
			if crd.Spec.Names.Kind != v1alpha1.KindTargetCluster { // it has no spec
				stored = Load(t, "invalid-"+crd.Spec.Names.Singular+"-schema/base*.yaml")[0].Object
			}
			stored.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(crd.Spec.Names.Kind))
			stored.SetNamespace(newNamespace(t, schemaOnly))
			stored.SetName("generated")
			hub.Create(t, stored)
			for part, schema := range crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties {
				for round := 0; round < rounds && (part == "spec" || part == "status") && !t.Failed(); round++ {
					obj := stored.DeepCopy()
					obj.Object[part] = g.value(&schema)
					// A stored object is decoded whatever it holds.
					validate(decodeStored(t, obj))
					obj.Object[part] = without(obj.Object[part], part, refusedFields(t, obj, part))
					for _, e := range v1alpha1.DecodeErrorsOf(decodeStored(t, obj)) {
						t.Errorf("the schema admits %q at %s, which %s", e.Value, e.Field, e.Detail)
					}
				}
			}
		})
	}
}

func decodeStored(t *testing.T, obj *unstructured.Unstructured) any {
	t.Helper()
	typed, err := harness.Scheme.New(obj.GroupVersionKind())
	text, marshalErr := obj.MarshalJSON()
	if err := errors.Join(err, marshalErr, json.Unmarshal(text, typed)); err != nil {
		t.Fatal(err)
	}
	return typed
}

// validate runs the rules of the webhooks, which must end without a panic.
func validate(obj any) {
	switch obj := obj.(type) {
	case *v1alpha1.Cinder:
		admission.DefaultCinder(obj)
		admission.ValidateCinder(obj, nil, admission.CinderFacts{})
	case *v1alpha1.CinderBackend:
		admission.DefaultCinderBackend(obj)
		admission.ValidateCinderBackend(obj, nil, admission.CinderBackendFacts{})
	case *v1alpha1.CinderBackupBackend:
		admission.DefaultCinderBackupBackend(obj)
		admission.ValidateCinderBackupBackend(obj, nil, admission.CinderBackupBackendFacts{})
	}
}

// refusedFields sends a part of the object in a dry run.
func refusedFields(t *testing.T, obj *unstructured.Unstructured, part string) map[string]bool {
	t.Helper()
	var err error
	if part == "status" {
		err = hub.Client.Status().Update(t.Context(), obj.DeepCopy(), client.DryRunAll)
	} else {
		err = hub.Client.Update(t.Context(), obj.DeepCopy(), client.DryRunAll)
	}
	refused := map[string]bool{}
	if status, ok := errors.AsType[*apierrors.StatusError](err); ok && apierrors.IsInvalid(err) {
		for _, cause := range status.ErrStatus.Details.Causes {
			refused[cause.Field] = true
		}
	} else if err != nil {
		t.Fatal(err)
	}
	return refused
}

// without returns a generated value with null for each refused scalar.
func without(value any, path string, refused map[string]bool) any {
	switch value := value.(type) {
	case map[string]any:
		for name := range value {
			value[name] = without(value[name], path+"."+name, refused)
		}
	case []any:
		value[0] = without(value[0], path+"[0]", refused)
	default:
		if refused[path] {
			return nil
		}
	}
	return value
}

// generator makes values at the edges of a schema, and just beyond them.
type generator struct {
	*rand.Rand
	t *testing.T
}

func pick[T any](g generator, values ...T) T { return values[g.IntN(len(values))] }

func (g generator) value(s *apiextensionsv1.JSONSchemaProps) any {
	switch {
	case s.Type == "object":
		fields := map[string]any{}
		for _, name := range slices.Sorted(maps.Keys(s.Properties)) {
			fields[name] = g.value(new(s.Properties[name]))
		}
		if s.AdditionalProperties != nil {
			fields["cpu"] = g.value(s.AdditionalProperties.Schema)
		}
		if s.XPreserveUnknownFields != nil {
			fields["unknown"] = pick[any](g, int64(1), "1e-999999999", true)
		}
		return fields
	case s.Type == "array":
		return []any{g.value(s.Items.Schema)}
	case s.Type == "boolean":
		return g.IntN(2) == 0
	case s.Type == "integer", s.XIntOrString && g.IntN(3) == 0:
		return pick[any](g, int64(0), int64(1), int64(-1), int64(math.MaxInt32), int64(math.MaxInt32+1), int64(math.MinInt32-1),
			int64(math.MaxInt64), int64(math.MinInt64), 1e15, 1e19, 1e300, 0.5)
	case len(s.Enum) > 0:
		return strings.Trim(string(pick(g, s.Enum...).Raw), `"`)
	case s.Format == "date-time":
		return g.mutate(pick(g, "2026-01-31T23:59:59Z", "2026-01-31T23:59:59.5+24:59", "0000-01-01T00:00:00-09:60"))
	case s.Format == "byte":
		return g.mutate(pick(g, "YQ==", "YWI=", "YWJj", "=", "YQ==YQ=="))
	case s.Pattern != "":
		pattern, err := syntax.Parse(s.Pattern, syntax.Perl)
		if err != nil {
			g.t.Fatal(err)
		}
		return pick(g, g.match(pattern), g.match(pattern), g.mutate(g.match(pattern)), g.odd())
	}
	return g.odd()
}

func (g generator) odd() string {
	return pick(g, "", "a", "50%", "1e1.5", "1e999", "1e-999999999", "1e999999999", "99999999999999999999h", strings.Repeat("9", 300))
}

// mutate may replace, add or remove one character.
func (g generator) mutate(text string) string {
	from := g.IntN(len(text) + 1)
	to := min(from+g.IntN(2), len(text))
	return strings.ToValidUTF8(text[:from]+pick(g, "", "9", "6", "t", "z", ".", ",", "-", "_", "=", " ", "\n")+text[to:], "")
}

// match returns a text that matches the pattern.
func (g generator) match(re *syntax.Regexp) string {
	var text strings.Builder
	times := 1
	switch re.Op {
	case syntax.OpLiteral:
		return string(re.Rune)
	case syntax.OpAnyChar, syntax.OpAnyCharNotNL:
		return "x"
	case syntax.OpCharClass:
		// The runes are the first and the last one of each range.
		return string(pick(g, re.Rune...))
	case syntax.OpAlternate:
		return g.match(pick(g, re.Sub...))
	case syntax.OpQuest:
		times = pick(g, 0, 1, 1)
	case syntax.OpStar:
		times = pick(g, 0, 1, 3, 9)
	case syntax.OpPlus:
		times = pick(g, 1, 3, 9, 25)
	case syntax.OpRepeat:
		times = pick(g, re.Min, max(re.Min, re.Max))
	}
	for range times {
		for _, sub := range re.Sub {
			text.WriteString(g.match(sub))
		}
	}
	return text.String()
}
