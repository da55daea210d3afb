// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package exposure

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/network"
)

var backendTLSPolicyKind = httpRouteKind.GroupVersion().WithKind("BackendTLSPolicy")

// RouteTLS runs with the Deployment of the API, because an upgrade reaches the step of the route only after the
// rollout. It returns only errors that concern the whole pass.
func (s *Steps) RouteTLS(ctx context.Context, p *pass.Pass) error {
	problem, err := s.applyRouteTLS(ctx, p)
	if pass.EndsPass(err) {
		return err
	}
	if err != nil {
		problem = err.Error()
	}
	if problem != "" {
		s.routeTLSProblem = problem
		p.PollAfter(p.Intervals.HealthCheck) // the policy has no watch
	}
	return nil
}

// applyRouteTLS tells the Gateway how to verify an API with TLS. The message says why the Gateway cannot reach the API.
//
// The policy is not among projection.Kinds: a role from an earlier release could not list it, and every deletion on
// that cluster would fail. It belongs to the ConfigMap with the authority, and Kubernetes deletes both together.
func (s *Steps) applyRouteTLS(ctx context.Context, p *pass.Pass) (message string, _ error) {
	if p.Cinder.Spec.APITLS() == nil || p.Cinder.Spec.Gateway == nil {
		return "", p.DeleteChild(ctx, &corev1.ConfigMap{Name: render.APIAuthorityName(p.Cinder.Name)})
	}
	if s.certificateProblem != "" {
		return "the BackendTLSPolicy stays as it is until the certificate is usable; SecretsReady says why", nil
	}
	if served, err := p.Target.Serves(backendTLSPolicyKind); err != nil || !served {
		return fmt.Sprintf("spec.api.tls needs a BackendTLSPolicy, which %s does not serve; update its Gateway API to 1.4 or later", p.Target), err
	}
	names := routeNames(p.Cinder)
	i := slices.IndexFunc(names, func(name string) bool { return s.certificate.VerifyHostname(name) == nil })
	if i < 0 {
		return "the Gateway cannot verify the certificate of spec.api.tls; add one of these DNS names to it: " + strings.Join(names, ", "), nil
	}
	authority, err := s.applyAPIAuthority(ctx, p)
	if err != nil {
		return "", err
	}
	message, err = applyBackendTLSPolicy(ctx, p, network.BackendTLSPolicy(p.Cinder, names[i], authority))
	if apierrors.IsForbidden(err) {
		return fmt.Sprintf("%s; apply the roles of this operator version on %s", err, p.Target), nil
	}
	return message, err
}

// routeNames returns the names that a Gateway can verify in the certificate, the best one first.
func routeNames(cr *v1alpha1.Cinder) []string {
	return append(serviceNames(cr), cr.Spec.Gateway.EffectiveHostname())
}

// applyAPIAuthority keeps an earlier authority until no pod has a certificate from it.
func (s *Steps) applyAPIAuthority(ctx context.Context, p *pass.Pass) (*corev1.ConfigMap, error) {
	const key = v1alpha1.DefaultCABundleKey
	return pass.ApplyFrom(ctx, p, func(live *corev1.ConfigMap) *corev1.ConfigMap {
		bundle := s.authority
		if live != nil && !p.Facts.Updated[p.Cinder.Name] {
			bundle += strings.Replace(live.Data[key], bundle, "", 1)
		}
		return &corev1.ConfigMap{
			Name: render.APIAuthorityName(p.Cinder.Name), Namespace: p.Cinder.TargetNamespace(), Labels: render.CommonLabels(p.Cinder.Name),
			Data: map[string]string{key: bundle},
		}
	})
}

func applyBackendTLSPolicy(ctx context.Context, p *pass.Pass, intent *gatewayv1.BackendTLSPolicy) (message string, _ error) {
	name := fmt.Sprintf("BackendTLSPolicy %s/%s on %s", intent.Namespace, intent.Name, p.Target)
	live := &gatewayv1.BackendTLSPolicy{}
	found, err := p.GetLive(ctx, intent.Name, live)
	switch {
	case err != nil:
		return "", err
	case !found:
		err = p.Target.Client().Create(ctx, intent)
	case live.Labels[render.LabelManagedBy] != render.ManagedBy:
		// The policy of the user counts.
	case !equality.Semantic.DeepEqual(live.Spec, intent.Spec), !slices.Equal(live.OwnerReferences, intent.OwnerReferences):
		before := client.MergeFromWithOptions(live.DeepCopy(), client.MergeFromWithOptimisticLock{})
		live.Spec, live.OwnerReferences = intent.Spec, intent.OwnerReferences
		err = p.Target.Client().Patch(ctx, live, before)
	}
	if err != nil {
		return "", fmt.Errorf("apply %s: %w", name, err)
	}
	message = "the Gateway has not accepted " + name + " yet; it must support this kind"
	for _, ancestor := range live.Status.Ancestors {
		switch c := meta.FindStatusCondition(ancestor.Conditions, string(gatewayv1.PolicyConditionAccepted)); {
		case c == nil, c.ObservedGeneration != live.Generation:
		case c.Status == metav1.ConditionTrue:
			return "", nil
		default:
			message = fmt.Sprintf("the Gateway does not accept %s: %s: %s", name, c.Reason, c.Message)
		}
	}
	return message, nil
}
