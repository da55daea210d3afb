// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package network_test

import (
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/network"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

func TestTheRoutePublishesTheService(t *testing.T) {
	c, _, _ := full()
	render := func() string { return rendertest.YAML(t, network.HTTPRoute(c)) }
	rendertest.Golden(t, "httproute-full.yaml", render())
	rendertest.Stable(t, render)
	if got := network.Endpoint(c); got != "https://volume.example.org/volume/" {
		t.Errorf("the endpoint is %q", got)
	}

	c.Spec.KeystoneEndpoint = ""
	if got := network.Endpoint(c); got != "http://cinder.openstack.svc.cluster.local:8776" {
		t.Errorf("the endpoint of an API that is not published is %q", got)
	}

	c.Spec.Gateway = &v1alpha1.GatewaySpec{ParentRef: v1alpha1.GatewayParentRefSpec{Name: "public"}, Hostname: "Volume.example.org"}
	rendertest.Golden(t, "httproute-plain.yaml", rendertest.YAML(t, network.HTTPRoute(c)))

	c.Spec.Gateway = nil
	if network.HTTPRoute(c) != nil {
		t.Error("a route without a gateway")
	}
	if got := network.Endpoint(c); got != "http://cinder.openstack.svc.cluster.local:8776" {
		t.Errorf("the endpoint is %q", got)
	}
}

func TestHTTPRoute_Paths(t *testing.T) {
	for _, tt := range []struct{ path, match, header, endpoint string }{
		{"", "/", "", "/"},
		{"/", "/", "", "/"},
		{"/volume", "/volume", "/volume", "/volume/"},
		{"/volume/", "/volume", "/volume", "/volume/"},
		{" volume\n", "/volume", "/volume", "/volume/"},
		{"/edge-1/volume", "/edge-1/volume", "/edge-1/volume", "/edge-1/volume/"},
		{"/block%20storage", "/block%20storage", "/block storage", "/block%20storage/"},
		{"/a%0Ab", "/a%0Ab", "/a%0Ab", "/a%0Ab/"},
		{"/v3-api", "/v3-api", "/v3-api", "/v3-api/"},
		// The API serves these paths itself.
		{"/v3/", "/v3", "", "/"},
		{"/v3/volumes", "/v3/volumes", "", "/"},
	} {
		t.Run(tt.path, func(t *testing.T) {
			c, _, _ := full()
			c.Spec.Gateway.Path = tt.path
			rule := network.HTTPRoute(c).Spec.Rules[0]
			header := ""
			if len(rule.Filters) > 0 {
				header = rule.Filters[1].RequestHeaderModifier.Set[0].Value
			}
			if match := *rule.Matches[0].Path.Value; match != tt.match || header != tt.header {
				t.Errorf("the route matches %q and sends the prefix %q, want %q and %q", match, header, tt.match, tt.header)
			}
			if got, want := network.Endpoint(c), "https://volume.example.org"+tt.endpoint; got != want {
				t.Errorf("the endpoint is %q, want %q", got, want)
			}
		})
	}
}

func TestHTTPRoute_TimeoutOfTheSpec(t *testing.T) {
	c, _, _ := full()
	c.Spec.Gateway.RequestTimeoutSeconds = new(int32(86400))
	if got := *network.HTTPRoute(c).Spec.Rules[0].Timeouts.Request; got != "86400s" {
		t.Errorf("the timeout is %q", got)
	}
	c.Spec.Gateway.RequestTimeoutSeconds = new(int32(0))
	if got := network.HTTPRoute(c).Spec.Rules[0].Timeouts; got != nil {
		t.Errorf("0 gives the timeouts %v", got)
	}
}

func TestTimeoutWasRefused(t *testing.T) {
	for name, tt := range map[string]struct {
		change func(*v1alpha1.GatewaySpec)
		want   bool
	}{
		"another host name":     {func(g *v1alpha1.GatewaySpec) { g.Hostname = "other.example.org" }, true},
		"another Gateway":       {func(g *v1alpha1.GatewaySpec) { g.ParentRef.Name = "other" }, false},
		"another path":          {func(g *v1alpha1.GatewaySpec) { g.Path = "/" }, false},
		"a timeout in the spec": {func(g *v1alpha1.GatewaySpec) { g.RequestTimeoutSeconds = new(int32(300)) }, false},
	} {
		c, _, _ := full()
		live := network.HTTPRouteWithoutTimeout(c)
		tt.change(c.Spec.Gateway)
		if got := network.TimeoutWasRefused(c, live); got != tt.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
