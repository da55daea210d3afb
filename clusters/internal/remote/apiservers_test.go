// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package remote

import (
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"

	"c5c3.io/cinder-operator/clusters/internal/registration"
	"c5c3.io/cinder-operator/clusters/internal/transport"
)

func TestAPIServerCIDRs_HaveOneNetworkPerAddress(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		addresses []string
		want      []string
		fault     string
	}{
		"IPv4, sorted and once": {[]string{"192.0.2.9", "192.0.2.10", "192.0.2.9"}, []string{"192.0.2.10/32", "192.0.2.9/32"}, ""},
		"IPv6":                  {[]string{"2001:db8::1"}, []string{"2001:db8::1/128"}, ""},
		"IPv4 in IPv6":          {[]string{"::ffff:192.0.2.1"}, []string{"192.0.2.1/32"}, ""},
		"none":                  {nil, nil, "no address"},
		"a name":                {[]string{"api.example.org"}, nil, `"api.example.org" is not an IP address`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got, err := cidrsOf(&discoveryv1.EndpointSlice{Endpoints: []discoveryv1.Endpoint{{Addresses: tc.addresses}}})
			if !slices.Equal(got, tc.want) || (err == nil) != (tc.fault == "") || err != nil && !strings.Contains(err.Error(), tc.fault) {
				t.Errorf("got %v, %v; want %v, %q", got, err, tc.want, tc.fault)
			}
		})
	}
}

func TestAPIServerCIDRs_StayInMemoryUntilTheyExpire(t *testing.T) {
	reg := &registration.Registration{Server: &url.URL{Host: "edge-1"}}
	c := newConnection(t.Context(), "edge-1", reg, &Options{Scheme: scheme.Scheme, ChildSelector: labels.Everything()})
	c.httpClient = &http.Client{}
	if err := c.newCache("edge-1", &rest.Config{}, 0, nil); err != nil {
		t.Fatal(err)
	}
	c.close(0) // every read from the API server fails now
	c.apiServers.Store(&apiServers{[]string{"192.0.2.1/32"}, time.Now().Add(-apiServersTTL + time.Minute)})
	if got, err := c.APIServerCIDRs(t.Context()); err != nil || !slices.Equal(got, []string{"192.0.2.1/32"}) {
		t.Errorf("before the expiry: %v, %v", got, err)
	}
	c.apiServers.Store(&apiServers{[]string{"192.0.2.1/32"}, time.Now().Add(-apiServersTTL)})
	if got, err := c.APIServerCIDRs(t.Context()); !errors.Is(err, transport.ErrClosed) {
		t.Errorf("after the expiry they were not read again: %v, %v", got, err)
	}
}
