// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package network

import (
	"cmp"
	"maps"
	"net/url"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// DefaultRequestTimeoutSeconds allows for an attachment, for which the API waits for a volume
// service. The default of some Gateways is 15 seconds.
const DefaultRequestTimeoutSeconds int32 = 300

// AnnotationWithoutTimeout marks a route that was refused with the default timeout. Its value names
// the Gateway and the path, so that the operator tries the timeout again if one of them changes.
const AnnotationWithoutTimeout = "cinder.c5c3.io/without-timeout"

// headerPrefix tells oslo.middleware which path the Gateway has removed.
const headerPrefix = "X-Forwarded-Prefix"

// HTTPRoute renders the route that publishes the API through a Gateway. It returns nil without
// spec.gateway.
func HTTPRoute(c *v1alpha1.Cinder) *gatewayv1.HTTPRoute {
	spec := c.Spec.Gateway
	if spec == nil {
		return nil
	}
	parent := gatewayv1.ParentReference{Name: gatewayv1.ObjectName(spec.ParentRef.Name)}
	if spec.ParentRef.Namespace != "" {
		parent.Namespace = new(gatewayv1.Namespace(spec.ParentRef.Namespace))
	}
	if spec.ParentRef.SectionName != "" {
		parent.SectionName = new(gatewayv1.SectionName(spec.ParentRef.SectionName))
	}
	return &gatewayv1.HTTPRoute{
		APIVersion: gatewayv1.GroupVersion.String(), Kind: "HTTPRoute",
		Name: c.Name, Namespace: c.TargetNamespace(),
		Labels:      render.Labels(c.Name, render.ComponentAPI),
		Annotations: maps.Clone(spec.Annotations),
		Spec: gatewayv1.HTTPRouteSpec{
			CommonRouteSpec: gatewayv1.CommonRouteSpec{ParentRefs: []gatewayv1.ParentReference{parent}},
			Hostnames:       []gatewayv1.Hostname{gatewayv1.Hostname(spec.EffectiveHostname())},
			Rules: []gatewayv1.HTTPRouteRule{{
				Matches: []gatewayv1.HTTPRouteMatch{{Path: &gatewayv1.HTTPPathMatch{
					Type: new(gatewayv1.PathMatchPathPrefix), Value: new(render.GatewayPath(spec)),
				}}},
				Filters:  prefixFilters(ForwardedPrefix(c)),
				Timeouts: timeouts(ptr.Deref(spec.RequestTimeoutSeconds, DefaultRequestTimeoutSeconds)),
				BackendRefs: []gatewayv1.HTTPBackendRef{{
					Name: gatewayv1.ObjectName(c.Name), Port: new(gatewayv1.PortNumber(render.APIPort))}},
			}},
		},
	}
}

// HTTPRouteWithoutTimeout renders the route for a Gateway that does not support timeouts. The spec
// must have a Gateway.
func HTTPRouteWithoutTimeout(c *v1alpha1.Cinder) *gatewayv1.HTTPRoute {
	route := HTTPRoute(c)
	route.Spec.Rules[0].Timeouts = nil
	metav1.SetMetaDataAnnotation(&route.ObjectMeta, AnnotationWithoutTimeout, gatewayAndPath(c))
	return route
}

// TimeoutWasRefused reports whether the live route must stay without the default timeout. A Gateway
// that refuses it would stop serving the API at each new attempt. live may be nil.
func TimeoutWasRefused(c *v1alpha1.Cinder, live *gatewayv1.HTTPRoute) bool {
	return c.Spec.Gateway.RequestTimeoutSeconds == nil && live != nil && live.Annotations[AnnotationWithoutTimeout] == gatewayAndPath(c)
}

func gatewayAndPath(c *v1alpha1.Cinder) string {
	return gatewayNamespace(c) + "/" + c.Spec.Gateway.ParentRef.Name + render.GatewayPrefix(c)
}

func gatewayNamespace(c *v1alpha1.Cinder) string {
	return cmp.Or(c.Spec.Gateway.ParentRef.Namespace, c.TargetNamespace())
}

// ForwardedPrefix returns the value that the route sends in X-Forwarded-Prefix. It is empty if the route sends none.
func ForwardedPrefix(c *v1alpha1.Cinder) string {
	prefix := render.GatewayPrefix(c)
	// The API encodes the value of the header when it makes a link.
	if plain, err := url.PathUnescape(prefix); err == nil && !strings.ContainsFunc(plain, func(r rune) bool { return r < ' ' || r > '~' }) {
		return plain
	}
	return prefix
}

// prefixFilters remove the prefix from the path, and pass it on in a header. So the API serves the
// same paths to the Gateway and to clients of its Service, and each gets links that work for it.
func prefixFilters(prefix string) []gatewayv1.HTTPRouteFilter {
	if prefix == "" {
		return nil
	}
	return []gatewayv1.HTTPRouteFilter{{
		Type: gatewayv1.HTTPRouteFilterURLRewrite,
		URLRewrite: &gatewayv1.HTTPURLRewriteFilter{Path: &gatewayv1.HTTPPathModifier{
			Type: gatewayv1.PrefixMatchHTTPPathModifier, ReplacePrefixMatch: new("/"),
		}},
	}, {
		Type: gatewayv1.HTTPRouteFilterRequestHeaderModifier,
		// Set replaces a value that the client has sent.
		RequestHeaderModifier: &gatewayv1.HTTPHeaderFilter{Set: []gatewayv1.HTTPHeader{{Name: headerPrefix, Value: prefix}}},
	}}
}

func timeouts(seconds int32) *gatewayv1.HTTPRouteTimeouts {
	if seconds <= 0 {
		return nil
	}
	return &gatewayv1.HTTPRouteTimeouts{Request: new(gatewayv1.Duration(strconv.Itoa(int(seconds)) + "s"))}
}

// Endpoint returns the URL of the API: the URL at the Gateway if the API is published, and the URL
// of the Service otherwise. An API without authentication is never published.
func Endpoint(c *v1alpha1.Cinder) string {
	if c.Spec.Gateway != nil && c.Spec.KeystoneEnabled() {
		return "https://" + c.Spec.Gateway.EffectiveHostname() + render.GatewayPrefix(c) + "/"
	}
	return ServiceEndpoint(c)
}

// ServiceEndpoint returns the URL of the API's Service inside the cluster, without a trailing
// slash.
func ServiceEndpoint(c *v1alpha1.Cinder) string {
	return render.Scheme(c.Spec.APITLS() != nil) + "://" + ServiceHost(c) + ":8776"
}

// ServiceHost returns the host name of the API's Service.
func ServiceHost(c *v1alpha1.Cinder) string {
	return c.Name + "." + c.TargetNamespace() + ".svc.cluster.local"
}
