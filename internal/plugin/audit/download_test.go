// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package audit

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/client-go/rest"
)

// The server is a mock of a pod behind the proxy of an API server. The tests with a real Cinder have both.
func TestGet(t *testing.T) {
	const prefix = "/api/v1/namespaces/openstack/services/"
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.Header.Get(tokenHeader) != "token":
			w.WriteHeader(http.StatusForbidden)
		case r.URL.Path == prefix+"audit:8776/proxy/report":
			fmt.Fprint(w, `{"compared":{"Volume":2},"rbdLogin":["--id"]}`)
		case r.URL.Path == prefix+"redirects:8776/proxy/report":
			http.Redirect(w, r, prefix+"audit:8776/proxy/report", http.StatusFound)
		default:
			fmt.Fprint(w, "{}")
		}
	}))
	defer server.Close()
	cfg := &rest.Config{Host: server.URL}
	if r, err := get(t.Context(), cfg, "openstack", "audit", "token"); err != nil || r.Compared[Volume] != 2 || len(r.RBDLogin) != 1 {
		t.Errorf("got %+v: %v", r, err)
	}
	for _, test := range []struct{ service, token, want string }{
		{"audit", "other", "forbidden"}, {"redirects", "token", "status 302"}, {"empty", "token", "no report"},
	} {
		if _, err := get(t.Context(), cfg, "openstack", test.service, test.token); err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("the error for %s is %v, want %q", test.service, err, test.want)
		}
	}
}
