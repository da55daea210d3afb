// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package transport

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/test/testutil/servertest"
)

func TestDescribe_NamesTheProxy(t *testing.T) {
	server, reg := tlsServer(t, func(http.ResponseWriter, *http.Request) { t.Error("a request has reached the server") })
	for name, c := range map[string]struct {
		// status is the answer of the proxy. Without one, nothing listens.
		status        int
		cause, remedy string
	}{
		"a wrong password":   {http.StatusProxyAuthRequired, "the proxy refuses the login (407)", "proxy-url"},
		"a forbidden server": {http.StatusForbidden, "the proxy answered 403", ""},
		"a closed port":      {0, "the proxy cannot be reached", ""},
	} {
		t.Run(name, func(t *testing.T) {
			proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(c.status) }))
			t.Cleanup(proxy.Close)
			if c.status == 0 {
				proxy.Close()
			}
			through := *reg
			through.Proxy = servertest.ParseURL(t, "http://hub:"+secretValue+"@"+proxy.Listener.Addr().String())
			client, _, _ := clientFor(t, &through, true)
			resp, err := servertest.Get(t, client, server.URL)
			if err == nil {
				_ = resp.Body.Close()
				t.Fatalf("the answer is %s", resp.Status)
			}
			if cause, remedy := Describe(err), RemedyOf(err); cause != c.cause || !strings.Contains(remedy, c.remedy) {
				t.Errorf("the cause is %q, and the remedy %q", cause, remedy)
			}
		})
	}
}
