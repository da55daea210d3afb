// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package policies_test

import (
	"bytes"
	"os"
	"testing"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/apiserver/pkg/admission/plugin/cel"
	"k8s.io/apiserver/pkg/admission/plugin/policy/validating"
	"k8s.io/apiserver/pkg/cel/environment"
	"sigs.k8s.io/yaml"
)

// A hub may run Kubernetes 1.31, whose API server accepts the expressions of 1.30. The lab runs a
// newer version.
func TestPolicies_CompileOnTheOldestHub(t *testing.T) {
	for _, file := range []string{"limits.yaml", "../deletion-protection/policies.yaml", "../inline-nfs/policy.yaml"} {
		raw, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		compiled := 0
		for manifest := range bytes.SplitSeq(raw, []byte("\n---\n")) {
			if !bytes.Contains(manifest, []byte("\nkind: ValidatingAdmissionPolicy\n")) {
				continue
			}
			policy := &admissionregistrationv1.ValidatingAdmissionPolicy{}
			if err := yaml.UnmarshalStrict(manifest, policy); err != nil {
				t.Fatal(err)
			}
			t.Run(policy.Name, func(t *testing.T) { compile(t, policy) })
			compiled++
		}
		if compiled == 0 {
			t.Errorf("%s has no policy", file)
		}
	}
}

func compile(t *testing.T, policy *admissionregistrationv1.ValidatingAdmissionPolicy) {
	t.Helper()
	compiler, err := cel.NewCompositedCompiler(environment.MustBaseEnvSet(version.MajorMinor(1, 30)))
	if err != nil {
		t.Fatal(err)
	}
	declared := cel.OptionalVariableDeclarations{HasParams: policy.Spec.ParamKind != nil, HasAuthorizer: true}
	check := func(result cel.CompilationResult) {
		if result.Error != nil {
			t.Errorf("%s\n%v", result.ExpressionAccessor.GetExpression(), result.Error)
		}
	}
	for _, v := range policy.Spec.Variables {
		check(compiler.CompileAndStoreVariable(&validating.Variable{Name: v.Name, Expression: v.Expression}, declared, environment.NewExpressions))
	}
	for _, v := range policy.Spec.Validations {
		check(compiler.CompileCELExpression(&validating.ValidationCondition{Expression: v.Expression}, declared, environment.NewExpressions))
		if v.MessageExpression != "" {
			check(compiler.CompileCELExpression(&validating.MessageExpressionCondition{MessageExpression: v.MessageExpression}, declared, environment.NewExpressions))
		}
	}
	for _, c := range policy.Spec.MatchConditions {
		check(compiler.CompileCELExpression(&validating.ValidationCondition{Expression: c.Expression}, declared, environment.NewExpressions))
	}
	if len(policy.Spec.Validations) == 0 {
		t.Error("the policy has no validations")
	}
}
