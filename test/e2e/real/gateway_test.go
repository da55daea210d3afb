// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// servesBelowAPath publishes the API below a path, and follows its links. The Gateway is a stand-in.
func (f *fixture) servesBelowAPath(t *testing.T) {
	v := f.createVolume(t, "nfs-a")
	f.lab.Run(t, "crds", f.target.Name, "gateway-api")
	harness.Change(t, f.lab.Hub, f.cinder, func(c *v1alpha1.Cinder) {
		c.Spec.Gateway = &v1alpha1.GatewaySpec{ParentRef: v1alpha1.GatewayParentRefSpec{Name: "public"}, Hostname: "cloud.example.org", Path: "/volume/"}
	})
	route := f.acceptRoute(t)
	f.waitReady(t)
	const public = "https://cloud.example.org/volume/"
	if got := f.status(t).Endpoint; got != public {
		t.Errorf("the endpoint is %q, want %q", got, public)
	}

	service := f.serviceURL(t, "cinder")
	gateway := standInGateway(t, route, service)
	for _, way := range []struct{ address, links string }{{gateway + "/volume", public}, {service, service + "/"}} {
		for path, link := range map[string]string{
			"":                    "v3/",
			"/":                   "v3/",
			"/v3":                 "v3/",
			"/v3/volumes/" + v.id: "v3/volumes/" + v.id,
			"/v3/volumes?limit=1": "v3/volumes?limit=1&marker=",
		} {
			f.expectLink(t, way.address+path, way.links+link)
		}
	}

	harness.Change(t, f.lab.Hub, f.cinder, func(c *v1alpha1.Cinder) { c.Spec.Gateway = nil })
	f.waitReady(t)
	f.delete(t, v.resource)
}

// acceptRoute plays the controller of the Gateway, and returns the route.
func (f *fixture) acceptRoute(t *testing.T) *gatewayv1.HTTPRoute {
	t.Helper()
	f.kubectl(t, "wait", "--for=create", "httproute/cinder", "--timeout=2m")
	route := &gatewayv1.HTTPRoute{}
	if err := json.Unmarshal([]byte(f.kubectl(t, "get", "httproute/cinder", "--output=json")), route); err != nil {
		t.Fatal(err)
	}
	status := gatewayv1.RouteParentStatus{ParentRef: route.Spec.ParentRefs[0], ControllerName: "example.org/gateway"}
	for _, typ := range []string{"Accepted", "ResolvedRefs"} {
		status.Conditions = append(status.Conditions, metav1.Condition{
			Type: typ, Status: metav1.ConditionTrue, Reason: typ, ObservedGeneration: route.Generation, LastTransitionTime: metav1.Now(),
		})
	}
	patch, err := json.Marshal(map[string]any{"status": gatewayv1.RouteStatus{Parents: []gatewayv1.RouteParentStatus{status}}})
	if err != nil {
		t.Fatal(err)
	}
	f.kubectl(t, "patch", "httproute/cinder", "--subresource=status", "--type=merge", "--patch", string(patch))
	return route
}

// standInGateway starts a reverse proxy that follows the rule of the route, and returns its URL. To
// the API it looks like a Gateway that ends TLS for the host name of the route.
func standInGateway(t *testing.T, route *gatewayv1.HTTPRoute, backend string) string {
	t.Helper()
	to, err := url.Parse(backend)
	if err != nil {
		t.Fatal(err)
	}
	rule := route.Spec.Rules[0]
	prefix := *rule.Matches[0].Path.Value
	proxy := &httputil.ReverseProxy{Transport: &http.Transport{DisableKeepAlives: true}, Rewrite: func(r *httputil.ProxyRequest) {
		r.Out.URL.Scheme, r.Out.URL.Host, r.Out.Host = to.Scheme, to.Host, string(route.Spec.Hostnames[0])
		r.Out.Header.Set("X-Forwarded-Proto", "https")
		for _, filter := range rule.Filters {
			if rewrite := filter.URLRewrite; rewrite != nil {
				r.Out.URL.Path = strings.TrimSuffix(*rewrite.Path.ReplacePrefixMatch, "/") + strings.TrimPrefix(r.In.URL.Path, prefix)
			}
			if headers := filter.RequestHeaderModifier; headers != nil {
				for _, header := range headers.Set {
					r.Out.Header.Set(string(header.Name), header.Value)
				}
			}
		}
	}}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasPrefix(r.URL.Path+"/", prefix+"/") {
			http.NotFound(w, r)
			return
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	return server.URL
}

// expectLink checks that a response has a link that starts with want, or redirects there. It waits,
// because the Service may still lead to an old pod.
func (f *fixture) expectLink(t *testing.T, address, want string) {
	t.Helper()
	direct := f.keystone.HTTPClient
	direct.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	harness.Eventually(t, timeout, "a link to "+want+" at "+address, harness.Seldom(func(ctx context.Context) error {
		request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
		if err != nil {
			return err
		}
		request.Header.Set("X-Auth-Token", f.keystone.Token())
		response, err := direct.Do(request)
		if err != nil {
			return err
		}
		defer response.Body.Close()
		type links []struct{ Href string }
		var answer struct {
			Versions []struct{ Links links }
			Volume   struct{ Links links }
			Next     links `json:"volumes_links"`
		}
		if location := response.Header.Get("Location"); strings.HasPrefix(location, want) {
			return nil
		}
		if err := json.NewDecoder(response.Body).Decode(&answer); err != nil {
			return fmt.Errorf("%s, location %q: %w", response.Status, response.Header.Get("Location"), err)
		}
		all := slices.Concat(answer.Volume.Links, answer.Next)
		for _, version := range answer.Versions {
			all = append(all, version.Links...)
		}
		if !slices.ContainsFunc(all, func(link struct{ Href string }) bool { return strings.HasPrefix(link.Href, want) }) {
			return fmt.Errorf("%s with the links %v", response.Status, all)
		}
		return nil
	}))
}
