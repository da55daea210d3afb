// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// installPublished installs a Cinder with spec.gateway, until its route exists.
func (f *fixture) installPublished() {
	f.Helper()
	f.secrets()
	f.secret("user", map[string]string{"pw": "secret"})
	f.cinder(published)
	f.endJob("cinder-db-sync", true)
	f.rollUntilPublished()
}

// playGateway waits until the route has a timeout or has none, and writes these conditions.
func (f *fixture) playGateway(withTimeout bool, conditions ...metav1.Condition) {
	f.Helper()
	testenv.Eventually(f, "answer to the route", func(ctx context.Context) error {
		var route gatewayv1.HTTPRoute
		f.awaitChild(&route, cinderName)
		if (route.Spec.Rules[0].Timeouts != nil) != withTimeout {
			return errors.New("the route has other timeouts")
		}
		for i := range conditions {
			conditions[i].ObservedGeneration, conditions[i].LastTransitionTime = route.Generation, metav1.Now()
		}
		route.Status.Parents = []gatewayv1.RouteParentStatus{{ParentRef: route.Spec.ParentRefs[0], ControllerName: "example.org/gateway", Conditions: conditions}}
		return f.children.Status().Update(ctx, &route)
	})
}

var (
	routeIsAccepted    = metav1.Condition{Type: "Accepted", Status: metav1.ConditionTrue, Reason: "Accepted"}
	routeIsUnsupported = metav1.Condition{Type: "Accepted", Status: metav1.ConditionFalse, Reason: "UnsupportedValue"}
)

func TestHTTPRoute_OnAGatewayWithoutTimeouts(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.installPublished()
	f.playGateway(true, routeIsUnsupported)
	f.playGateway(false, routeIsAccepted)
	f.awaitSays(v1alpha1.ConditionHTTPRouteReady, metav1.ConditionTrue, v1alpha1.ReasonHTTPRouteAccepted, "the route has no timeout")

	var before, after gatewayv1.HTTPRoute
	f.awaitChild(&before, cinderName)
	f.runPass(2)
	f.passes()
	if f.awaitChild(&after, cinderName); after.ResourceVersion != before.ResourceVersion {
		t.Errorf("the route that works was changed to %+v", after.Spec)
	}

	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Gateway.RequestTimeoutSeconds = new(int32(60)) })
	f.playGateway(true, routeIsUnsupported)
	f.awaitSays(v1alpha1.ConditionHTTPRouteReady, metav1.ConditionFalse, v1alpha1.ReasonHTTPRouteNotAccepted, "remove spec.gateway.requestTimeoutSeconds")
}

// The standard channel of the Gateway API has timeouts since version 1.2.
func TestHTTPRoute_OnAGatewayAPIWithoutTimeouts(t *testing.T) {
	crds, err := load(gatewayAPI)
	if err != nil {
		t.Fatal(err)
	}
	for _, version := range crds[0].Spec.Versions {
		delete(version.Schema.OpenAPIV3Schema.Properties["spec"].Properties["rules"].Items.Schema.Properties, "timeouts")
	}
	server := testenv.Start(t, &testenv.Server{CRDs: crds})
	// addAccounts writes to the suite, so no other test may run yet.
	if err := addAccounts("old-gateway-api", server); err != nil {
		t.Fatal(err)
	}
	t.Parallel()
	f := newFixture(t)
	f.target = "old-" + f.ns
	f.children = server.Client
	f.create(f.children, namespace(f.ns))
	f.register("old-gateway-api")
	f.installPublished()
	f.playGateway(false, routeIsAccepted)
	f.awaitSays(v1alpha1.ConditionHTTPRouteReady, metav1.ConditionTrue, v1alpha1.ReasonHTTPRouteAccepted, "the route has no timeout")

	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Gateway.RequestTimeoutSeconds = new(int32(60)) })
	f.awaitSaysUnknown(v1alpha1.ConditionHTTPRouteReady, "update its Gateway API to 1.2 or later")
}
