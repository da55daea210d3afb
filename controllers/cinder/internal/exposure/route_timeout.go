// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package exposure

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render/network"
)

// applyRoute applies the HTTPRoute. Timeouts are an optional feature of the Gateway API, so it
// leaves out the default timeout where the API would not be published with it. It never leaves out
// a timeout of the spec.
func applyRoute(ctx context.Context, p *pass.Pass) (*gatewayv1.HTTPRoute, error) {
	spec := p.Cinder.Spec.Gateway
	live, err := pass.ApplyFrom(ctx, p, func(live *gatewayv1.HTTPRoute) *gatewayv1.HTTPRoute {
		if network.TimeoutWasRefused(p.Cinder, live) {
			return network.HTTPRouteWithoutTimeout(p.Cinder)
		}
		return network.HTTPRoute(p.Cinder)
	})
	switch {
	case err == nil:
		if spec.RequestTimeoutSeconds != nil || !hasTimeout(live) || !refusedAsUnsupported(live, spec.ParentRef) {
			return live, nil
		}
	case !schemaLacksTimeouts(ctx, p, err):
		return nil, err
	case spec.RequestTimeoutSeconds != nil:
		return nil, fmt.Errorf("the HTTPRoutes of %s have no timeouts; update its Gateway API to 1.2 or later, or remove spec.gateway.requestTimeoutSeconds: %w", p.Target, err)
	}
	return pass.ApplyFrom(ctx, p, func(*gatewayv1.HTTPRoute) *gatewayv1.HTTPRoute { return network.HTTPRouteWithoutTimeout(p.Cinder) })
}

// schemaLacksTimeouts reports whether an apply has failed because the HTTPRoutes of the cluster have
// no field timeouts. The API server answers such an apply with status 500 and no details. So this
// function asks with a dry run of a create, from which the API server drops unknown fields.
func schemaLacksTimeouts(ctx context.Context, p *pass.Pass, applyErr error) bool {
	var status apierrors.APIStatus
	probe := network.HTTPRoute(p.Cinder)
	if !hasTimeout(probe) || !errors.As(applyErr, &status) || status.Status().Code != http.StatusInternalServerError {
		return false
	}
	probe.GenerateName, probe.Name = probe.Name+"-", ""
	err := p.Target.Client().Create(ctx, probe, client.DryRunAll, client.FieldValidation(metav1.FieldValidationIgnore))
	return err == nil && !hasTimeout(probe)
}

func hasTimeout(route *gatewayv1.HTTPRoute) bool {
	return slices.ContainsFunc(route.Spec.Rules, func(rule gatewayv1.HTTPRouteRule) bool { return rule.Timeouts != nil })
}

// refusedAsUnsupported reports whether the Gateway refuses the route because it lacks a feature. The
// reason does not say which one.
func refusedAsUnsupported(route *gatewayv1.HTTPRoute, parent v1alpha1.GatewayParentRefSpec) bool {
	accepted, _ := routeAccepted(route, parent)
	return !accepted && slices.ContainsFunc(gatewayConditions(route, parent), func(c metav1.Condition) bool {
		return c.Reason == string(gatewayv1.RouteReasonUnsupportedValue) && c.ObservedGeneration == route.Generation
	})
}

// unsupportedFeatures returns the end of the message for a route that needs a feature which the
// Gateway lacks, or nothing.
func unsupportedFeatures(route *gatewayv1.HTTPRoute, parent v1alpha1.GatewayParentRefSpec) string {
	if !refusedAsUnsupported(route, parent) {
		return ""
	}
	text := ""
	if hasTimeout(route) {
		text += "; if the Gateway does not support timeouts, remove spec.gateway.requestTimeoutSeconds"
	}
	if slices.ContainsFunc(route.Spec.Rules, func(rule gatewayv1.HTTPRouteRule) bool { return len(rule.Filters) > 0 }) {
		text += "; if the Gateway does not support the filter URLRewrite, remove spec.gateway.path"
	}
	return text
}
