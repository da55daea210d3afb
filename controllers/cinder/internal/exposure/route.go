// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package exposure

import (
	"cmp"
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/readiness"
	"c5c3.io/cinder-operator/internal/render/network"
	"c5c3.io/cinder-operator/internal/render/workload"
)

var httpRouteKind = schema.GroupVersionKind{Group: gatewayv1.GroupName, Version: "v1", Kind: "HTTPRoute"}

var routeReady = readiness.Condition{
	Type: v1alpha1.ConditionHTTPRouteReady, Ready: v1alpha1.ReasonHTTPRouteAccepted,
	Waiting: v1alpha1.ReasonHTTPRouteNotAccepted, Message: "the Gateway accepts the route",
}

// RouteObserver checks the status of the existing HTTPRoute.
var RouteObserver = routeReady.Observer(routeProblem)

// HTTPRoute publishes the API through a Gateway, or removes the route.
func (s *Steps) HTTPRoute(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	typ := v1alpha1.ConditionHTTPRouteReady
	served, err := p.Target.Serves(httpRouteKind)
	if err != nil {
		if _, unavailable := clusters.AsUnavailable(err); unavailable {
			return ctrl.Result{}, err
		}
		p.SetFalse(typ, v1alpha1.ReasonCapabilityProbeFailed, "the operator cannot find out whether %s serves HTTPRoutes: %s", p.Target, err)
		p.PollAfter(p.Intervals.DeploymentPolling)
		return ctrl.Result{}, nil
	}
	spec := &p.Cinder.Spec
	needsRoute := spec.Gateway != nil && spec.KeystoneEnabled()
	if served && !needsRoute {
		err := deleteRoute(ctx, p)
		// Without Keystone, a route that stays would publish an API without authentication.
		if spec.KeystoneEnabled() {
			err = p.SkipIfForbidden(pass.CleanupRoutes, err)
		}
		if err != nil {
			return ctrl.Result{}, err
		}
	}
	if p.Cinder.Spec.Gateway == nil {
		p.SetTrue(typ, v1alpha1.ReasonHTTPRouteNotRequired, "spec.gateway is not set")
		return ctrl.Result{}, nil
	}
	if !served {
		// An event of the registry starts the next pass when the API appears.
		p.SetFalse(typ, v1alpha1.ReasonGatewayAPINotInstalled, "spec.gateway is set, but %s does not serve HTTPRoutes; install the Gateway API there, or remove spec.gateway", p.Target)
		return ctrl.Result{}, nil
	}
	if !p.Cinder.Spec.KeystoneEnabled() {
		// The CustomResourceDefinition rejects this, but an older version of it may be installed.
		p.SetFalse(typ, v1alpha1.ReasonHTTPRouteNotAccepted, "the API is not published, as it runs without authentication; set spec.keystoneEndpoint and spec.serviceUser, or remove spec.gateway")
		return ctrl.Result{}, nil
	}
	if waits, err := mayRunUnauthenticated(ctx, p); err != nil {
		return ctrl.Result{}, err
	} else if waits {
		p.SetFalse(typ, v1alpha1.ReasonHTTPRouteNotAccepted, "the route waits until the rollout of the API is complete, because old pods may run without authentication")
		p.PollAfter(p.Intervals.DeploymentPolling)
		return ctrl.Result{}, nil
	}
	live, err := applyRoute(ctx, p)
	if err != nil {
		return ctrl.Result{}, err
	}
	if ok, message := routeAccepted(live, p.Cinder.Spec.Gateway.ParentRef); !ok {
		p.SetFalse(typ, v1alpha1.ReasonHTTPRouteNotAccepted, "%s%s", message, unsupportedFeatures(live, p.Cinder.Spec.Gateway.ParentRef))
		return ctrl.Result{}, nil
	}
	if s.routeTLSProblem != "" {
		p.SetFalse(typ, v1alpha1.ReasonBackendTLSNotAccepted, "%s", s.routeTLSProblem)
		return ctrl.Result{}, nil
	}
	message := routeReady.Message
	if network.TimeoutWasRefused(p.Cinder, live) {
		message += "; the route has no timeout, because the Gateway or the installed Gateway API does not support one; " +
			"allow for long requests in the settings of the Gateway, or set spec.gateway.requestTimeoutSeconds to try again"
	}
	p.SetTrue(typ, v1alpha1.ReasonHTTPRouteAccepted, message)
	return ctrl.Result{}, nil
}

// mayRunUnauthenticated reports whether the API has no route yet, but may have pods from before
// spec.keystoneEndpoint was set. Such pods serve everybody who can connect to them.
func mayRunUnauthenticated(ctx context.Context, p *pass.Pass) (bool, error) {
	if p.Facts.Updated[p.Cinder.Name] && !p.Facts.KeepsOldConfig {
		return false, nil
	}
	err := p.Scope.Get(ctx, p.Cinder.Name, &gatewayv1.HTTPRoute{})
	return apierrors.IsNotFound(err), client.IgnoreNotFound(err)
}

// UnpublishBeforeAuthIsOff removes the route and the load balancer before the API gets pods that run without
// authentication. The step of the HTTPRoute runs only after the rollout.
func UnpublishBeforeAuthIsOff(ctx context.Context, p *pass.Pass) error {
	if p.Cinder.Spec.KeystoneEnabled() {
		return nil
	}
	var live appsv1.Deployment
	if err := p.Scope.GetShared(ctx, p.Cinder.Name, &live); err != nil {
		return client.IgnoreNotFound(err)
	}
	if !workload.AsksKeystone(live.Spec.Template) {
		return nil
	}
	if _, err := ApplyService(ctx, p); err != nil {
		return err
	}
	served, err := p.Target.Serves(httpRouteKind)
	if err != nil || !served {
		return err
	}
	return deleteRoute(ctx, p)
}

func deleteRoute(ctx context.Context, p *pass.Pass) error {
	return p.DeleteChild(ctx, &gatewayv1.HTTPRoute{Name: p.Cinder.Name, Namespace: p.Cinder.TargetNamespace()})
}

// routeAccepted reports whether the Gateway of the spec sends the requests of the current generation
// of the route to the API. Only the condition Accepted is required: the others count if they exist.
func routeAccepted(route *gatewayv1.HTTPRoute, parent v1alpha1.GatewayParentRefSpec) (bool, string) {
	gateway := "Gateway " + parent.Name
	conditions := gatewayConditions(route, parent)
	accepted := meta.FindStatusCondition(conditions, string(gatewayv1.RouteConditionAccepted))
	resolved := meta.FindStatusCondition(conditions, string(gatewayv1.RouteConditionResolvedRefs))
	invalid := meta.FindStatusCondition(conditions, string(gatewayv1.RouteConditionPartiallyInvalid))
	switch {
	case accepted == nil:
		return false, gateway + " has not accepted or rejected the route yet"
	case accepted.Status != metav1.ConditionTrue:
		return false, gateway + " does not accept the route: " + accepted.Reason + ": " + accepted.Message
	case resolved != nil && resolved.Status != metav1.ConditionTrue:
		return false, fmt.Sprintf("%s cannot resolve Service %s, the backend of the route (ResolvedRefs is %s): %s: %s; check the Service and the log of the Gateway's controller",
			gateway, route.Name, resolved.Status, resolved.Reason, resolved.Message)
	case invalid != nil && invalid.Status == metav1.ConditionTrue && invalid.ObservedGeneration == route.Generation:
		return false, gateway + " does not use the rule of the route: " + invalid.Reason + ": " + invalid.Message
	}
	return true, ""
}

// gatewayConditions returns the conditions that the Gateway of the spec has written, or nil until it
// has seen the current generation of the route. It ignores the status that other Gateways write.
func gatewayConditions(route *gatewayv1.HTTPRoute, parent v1alpha1.GatewayParentRefSpec) []metav1.Condition {
	for _, status := range route.Status.Parents {
		ref := status.ParentRef
		namespace := string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(route.Namespace)))
		if string(ref.Name) != parent.Name || namespace != cmp.Or(parent.Namespace, route.Namespace) || string(ptr.Deref(ref.SectionName, "")) != parent.SectionName {
			continue
		}
		c := meta.FindStatusCondition(status.Conditions, string(gatewayv1.RouteConditionAccepted))
		if c != nil && c.ObservedGeneration == route.Generation {
			return status.Conditions
		}
	}
	return nil
}

func routeProblem(ctx context.Context, children *readiness.Children) (string, error) {
	route := &gatewayv1.HTTPRoute{}
	message, err := children.Get(ctx, children.Cinder.Name, route)
	if err == nil && message == "" && len(route.Spec.ParentRefs) > 0 {
		// The spec may name another Gateway by now.
		parent := route.Spec.ParentRefs[0]
		_, message = routeAccepted(route, v1alpha1.GatewayParentRefSpec{
			Name: string(parent.Name), Namespace: string(ptr.Deref(parent.Namespace, "")), SectionName: string(ptr.Deref(parent.SectionName, "")),
		})
	}
	return message, err
}
