// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/cel-go/cel"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// The API server cannot call Go, so this rule stands twice. Both must give the same answer for each case.
func TestPrune_RefusesWhatThePoliciesRefuse(t *testing.T) {
	for _, kind := range []string{v1alpha1.KindCinder, v1alpha1.KindCinderBackend, v1alpha1.KindCinderBackupBackend} {
		for name, c := range map[string]struct {
			spec, owner       string
			deleting, refused bool
		}{
			"by default":                {spec: "{}", owner: "a"},
			"without protection":        {spec: "{deletionProtection: false}", owner: "a"},
			"with protection":           {spec: "{deletionProtection: true}", owner: "a", refused: true},
			"with a successor":          {spec: "{deletionProtection: true, successor: {namespace: other}}", owner: "a", refused: true},
			"beside a protected one":    {spec: "{deletionProtection: true}", owner: "b"},
			"while it is being deleted": {spec: "{deletionProtection: true}", owner: "a", deleting: true},
		} {
			t.Run(kind+" "+name, func(t *testing.T) {
				cinder := objectOf(t, v1alpha1.KindCinder, "a", c.spec)
				deleted := objectOf(t, kind, c.owner, "{cinderRef: {name: "+c.owner+"}}")
				if keyOf(deleted.Unstructured) == keyOf(cinder.Unstructured) {
					deleted = cinder
				}
				if c.deleting {
					deleted.SetDeletionTimestamp(new(metav1.Now()))
				}
				k := keyOf(deleted.Unstructured)
				n := &namespace{in: &Input{}, before: objects{k: deleted}, stored: objects{keyOf(cinder.Unstructured): cinder, k: deleted}, answers: map[key]*answer{}}
				n.prune()
				byPlan := n.answers[k] != nil && len(n.answers[k].refusals) > 0
				if byPolicy := policiesRefuse(t, deleted, cinder); byPlan != c.refused || byPolicy != c.refused {
					t.Errorf("refused by the plan: %t, by the policies: %t, want %t", byPlan, byPolicy, c.refused)
				}
			})
		}
	}
}

func objectOf(t *testing.T, kind, name, spec string) *object {
	t.Helper()
	u := &unstructured.Unstructured{}
	if err := yaml.Unmarshal(fmt.Appendf(nil, "{kind: %s, metadata: {name: %s}, spec: %s}", kind, name, spec), &u.Object); err != nil {
		t.Fatal(err)
	}
	obj, err := newObject(u)
	if err != nil {
		t.Fatal(err)
	}
	return obj
}

// policiesRefuse evaluates the shipped policies for a deletion, with a Cinder as their parameter.
func policiesRefuse(t *testing.T, deleted, cinder *object) bool {
	t.Helper()
	text, err := os.ReadFile("../../config/deletion-protection/policies.yaml")
	if err != nil {
		t.Fatal(err)
	}
	env, err := cel.NewEnv(cel.OptionalTypes(), cel.Variable("oldObject", cel.DynType), cel.Variable("params", cel.DynType), cel.Variable("request", cel.DynType))
	if err != nil {
		t.Fatal(err)
	}
	isFalse := func(expression string) bool {
		ast, issues := env.Compile(expression)
		if issues.Err() != nil {
			t.Fatal(issues.Err())
		}
		program, err := env.Program(ast)
		if err != nil {
			t.Fatal(err)
		}
		result, _, err := program.Eval(map[string]any{"oldObject": deleted.Object, "params": cinder.Object, "request": map[string]any{"operation": "DELETE"}})
		if err != nil {
			t.Fatalf("%s: %v", expression, err)
		}
		return result.Value() == false
	}
	selects := func(rule admissionv1.NamedRuleWithOperations) bool {
		return slices.Contains(rule.Operations, admissionv1.Delete) && slices.Contains(rule.Resources, strings.ToLower(deleted.GetKind())+"s")
	}
	return slices.ContainsFunc(strings.Split(string(text), "\n---\n"), func(manifest string) bool {
		var policy admissionv1.ValidatingAdmissionPolicy
		if err := yaml.Unmarshal([]byte(manifest), &policy); err != nil {
			t.Fatal(err)
		}
		spec := policy.Spec
		return spec.MatchConstraints != nil && slices.ContainsFunc(spec.MatchConstraints.ResourceRules, selects) &&
			!slices.ContainsFunc(spec.MatchConditions, func(c admissionv1.MatchCondition) bool { return isFalse(c.Expression) }) &&
			slices.ContainsFunc(spec.Validations, func(v admissionv1.Validation) bool { return isFalse(v.Expression) })
	})
}
