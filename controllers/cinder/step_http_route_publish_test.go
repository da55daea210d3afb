// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func published(cr *v1alpha1.Cinder) {
	withKeystone(cr)
	cr.Spec.Gateway = &v1alpha1.GatewaySpec{Hostname: "volume.example.org", ParentRef: v1alpha1.GatewayParentRefSpec{Name: "gw"}}
}

// notPublished waits until a condition reports why the API is not published.
func (f *fixture) notPublished() {
	f.Helper()
	testenv.Eventually(f, "the API is not published", func(context.Context) error {
		return contains(f.awaitCondition(v1alpha1.ConditionHTTPRouteReady, metav1.ConditionFalse, v1alpha1.ReasonHTTPRouteNotAccepted), "until the rollout of the API is complete")
	})
	f.noChild(&gatewayv1.HTTPRoute{}, cinderName)
}

// Old pods accept requests without authentication until the last of them has ended.
func TestHTTPRoute_WaitsForTheLastPodWithoutAuthentication(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	f.secret("user", map[string]string{"pw": "secret"})
	f.update(published)
	f.notPublished()
	f.rollUntilPublished()
}

// If no new configuration can be rendered, the pods keep the old one, which has no authentication.
func TestHTTPRoute_IsNotPublishedWithoutAuthentication(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	f.secret("user", map[string]string{"pw": "secret"})
	f.update(func(cr *v1alpha1.Cinder) {
		published(cr)
		cr.Spec.Region = "a\nb"
	})
	f.awaitCondition(v1alpha1.ConditionSecretsReady, metav1.ConditionFalse, v1alpha1.ReasonConfigError)
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		api := f.deployment(cinderName)
		if api.Status.ObservedGeneration != api.Generation || !workload.AsksKeystone(api.Spec.Template) {
			return errors.New("the pods of before are not replaced")
		}
		return nil
	})
	f.passes()
	f.notPublished()
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Region = "" })
	f.rollUntilPublished()
}

func TestAPI_KeepsAuthenticationUntilTheRouteIsGone(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	f.secret("user", map[string]string{"pw": "secret"})
	f.update(published)
	f.rollUntilPublished()
	var route gatewayv1.HTTPRoute
	f.awaitChild(&route, cinderName)

	allow := f.refuse("no route goes", admissionv1.RuleWithOperations{
		Operations: []admissionv1.OperationType{admissionv1.Delete},
		APIGroups:  []string{gatewayv1.GroupName}, APIVersions: []string{"*"}, Resources: []string{"httproutes"},
	}, "false", func(ctx context.Context) error { return f.children.Delete(ctx, &route, client.DryRunAll) })
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.KeystoneEndpoint, cr.Spec.ServiceUser, cr.Spec.Gateway = "", nil, nil
	})
	f.awaitSaysUnknown(v1alpha1.ConditionDeploymentReady, "no route goes")
	var api appsv1.Deployment
	f.awaitChild(&api, cinderName)
	if !workload.AsksKeystone(api.Spec.Template) {
		t.Error("the API runs without authentication while the route is there")
	}
	allow()
	testenv.Eventually(f, "an API that asks nobody", func(ctx context.Context) error {
		f.awaitChild(&api, cinderName)
		if workload.AsksKeystone(api.Spec.Template) {
			return errors.New("it still asks Keystone")
		}
		if err := f.children.Get(ctx, client.ObjectKeyFromObject(&route), &route); !apierrors.IsNotFound(err) {
			t.Fatalf("the route is still there: %v", err)
		}
		return nil
	})
}

// rollUntilPublished completes the rollouts until the API has a route.
func (f *fixture) rollUntilPublished() {
	f.Helper()
	f.rollUntil(func(*v1alpha1.Cinder) error {
		return f.children.Get(f.Context(), client.ObjectKey{Namespace: f.ns, Name: cinderName}, &gatewayv1.HTTPRoute{})
	})
}

func TestHTTPRoute_WithAnUnresolvedBackendIsNotReady(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.installPublished()
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Gateway.Path = "/volume/" })
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		var route gatewayv1.HTTPRoute
		if f.awaitChild(&route, cinderName); len(route.Spec.Rules[0].Filters) == 0 {
			return errors.New("the route has no filters")
		}
		return contains(cr.Status.Endpoint, "https://volume.example.org/volume/")
	})
	resolved := metav1.Condition{Type: "ResolvedRefs", Status: metav1.ConditionFalse, Reason: "BackendNotFound"}
	f.playGateway(true, routeIsAccepted, resolved)
	f.awaitSays(v1alpha1.ConditionHTTPRouteReady, metav1.ConditionFalse, v1alpha1.ReasonHTTPRouteNotAccepted, "Service cinder", "BackendNotFound")
	resolved.Status, resolved.Reason = metav1.ConditionTrue, "ResolvedRefs"
	f.playGateway(true, routeIsAccepted, resolved)
	f.awaitCondition(v1alpha1.ConditionHTTPRouteReady, metav1.ConditionTrue, v1alpha1.ReasonHTTPRouteAccepted)
}
