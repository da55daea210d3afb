// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"errors"
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// PoliciesAnswer waits until the hub can evaluate the installed policies whose parameters are
// Cinders. The API server renews its list of kinds for policies only every 30 seconds. Until it
// finds the kind Cinder there, it refuses the deletion of every backend. So a test that installs
// the chart must call this function before it deletes a backend, also in a cleanup.
//
// A request to the deletion protection itself needs a stored backend, and so the webhooks. The
// function asks a temporary policy with the same paramKind instead. The API server loads that
// policy after the installed ones, and all of them share the list of kinds and the cache of Cinders.
func (l *Lab) PoliciesAnswer(t testing.TB) {
	t.Helper()
	// With a fixed name, the policy of an earlier call could answer.
	name := "policies-answer-" + rand.String(8)
	policy := &admissionv1.ValidatingAdmissionPolicy{
		Name: name,
		Spec: admissionv1.ValidatingAdmissionPolicySpec{
			ParamKind: &admissionv1.ParamKind{APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.KindCinder},
			MatchConstraints: &admissionv1.MatchResources{ResourceRules: []admissionv1.NamedRuleWithOperations{{
				ResourceNames: []string{name},
				Operations:    []admissionv1.OperationType{admissionv1.Create},
				APIGroups:     []string{""}, APIVersions: []string{"v1"}, Resources: []string{"configmaps"},
			}}},
			Validations: []admissionv1.Validation{{Expression: "true"}},
		},
	}
	binding := &admissionv1.ValidatingAdmissionPolicyBinding{
		Name: name,
		Spec: admissionv1.ValidatingAdmissionPolicyBindingSpec{
			PolicyName: name, ValidationActions: []admissionv1.ValidationAction{admissionv1.Deny},
			ParamRef: &admissionv1.ParamRef{Name: name, ParameterNotFoundAction: new(admissionv1.DenyAction)},
		},
	}
	l.Hub.Create(t, policy)
	l.Hub.Create(t, binding)
	Eventually(t, ReadyTimeout, "the policies of the hub find the kind Cinder", Seldom(func(ctx context.Context) error {
		probe := &corev1.ConfigMap{Namespace: metav1.NamespaceDefault, Name: name}
		switch err := l.Hub.Client.Create(ctx, probe, client.DryRunAll); {
		case err == nil:
			return errors.New("the API server has not loaded the policy " + name)
		case strings.Contains(err.Error(), "no params found"):
			// The API server has looked for the Cinder. All refusals of a policy have the same reason.
			return nil
		default:
			return err
		}
	}))
	l.Hub.Delete(t, binding)
	l.Hub.Delete(t, policy)
}
