// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var optionalChildrenCases = []reasonCase{{"optional", onHub, (*caseFixture).optionalChildren}}

// optionalChildren checks children that exist only if the spec contains them. The Gateway accepts
// the route late, and an autoscaler with the same name already exists.
func (f *caseFixture) optionalChildren() {
	vertical := map[string]any{"spec": map[string]any{"targetRef": map[string]any{"apiVersion": "apps/v1", "kind": "Deployment", "name": "other"}}}
	other := f.createUnstructured("VerticalPodAutoscaler", vpaVersion, "cinder-scheduler", vertical)
	f.createServiceUser()
	f.createCinder(withKeystone, withGateway, withVPA, withHPA, withNetworkPolicy)
	f.waitCinder(isFalse(v1alpha1.ConditionHTTPRouteReady, v1alpha1.ReasonHTTPRouteNotAccepted), isFalse(v1alpha1.ConditionVPAReady, v1alpha1.ReasonVPAError),
		isTrue(v1alpha1.ConditionHPAReady, v1alpha1.ReasonHPAReady), isTrue(v1alpha1.ConditionNetworkPolicyReady, v1alpha1.ReasonNetworkPolicyReady))
	f.cluster.Delete(f, other)
	f.reconcileAgain()
	f.waitCinder(isTrue(v1alpha1.ConditionVPAReady, v1alpha1.ReasonVPAReady))

	route := f.acceptRoute()
	f.waitCinder(isTrue(v1alpha1.ConditionHTTPRouteReady, v1alpha1.ReasonHTTPRouteAccepted))

	f.changeCinder(func(c *v1alpha1.Cinder) { c.Spec.Gateway, c.Spec.Scheduler = nil, nil })
	f.waitCinder(isTrue(v1alpha1.ConditionHTTPRouteReady, v1alpha1.ReasonHTTPRouteNotRequired), isTrue(v1alpha1.ConditionVPAReady, v1alpha1.ReasonVPANotRequired))
	f.cluster.WaitGone(f, harness.ReadyTimeout, route)
	f.cluster.WaitGone(f, harness.ReadyTimeout, newUnstructured("VerticalPodAutoscaler", vpaVersion, f.ns, "cinder-scheduler"))
}

// acceptRoute plays the Gateway.
func (f *caseFixture) acceptRoute() *unstructured.Unstructured {
	f.Helper()
	route := newUnstructured("HTTPRoute", routeVersion, f.ns, "cinder")
	harness.Eventually(f, harness.ReadyTimeout, "the HTTPRoute exists", func(ctx context.Context) error {
		return f.cluster.Client.Get(ctx, client.ObjectKeyFromObject(route), route)
	})
	setStatus(f, f.cluster, route, acceptedRoute(route))
	return route
}

// acceptedRoute returns the status of a route that its Gateway has accepted.
func acceptedRoute(route *unstructured.Unstructured) map[string]any {
	return map[string]any{"parents": []any{map[string]any{
		"parentRef": map[string]any{"name": "gw"}, "controllerName": "example.org/gateway",
		"conditions": []any{map[string]any{
			"type": "Accepted", "status": "True", "reason": "Accepted", "message": "set by the test", "observedGeneration": route.GetGeneration(),
			"lastTransitionTime": metav1.Now().UTC().Format("2006-01-02T15:04:05Z"),
		}},
	}}}
}
