// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestDiscover_FindsAWrongCopyOnAWebServer(t *testing.T) {
	for want, document := range map[string]string{
		"another issuer":    `{"issuer": "SELF/old"}`,
		"status 404":        `{"issuer": "SELF", "jwks_uri": "SELF/keys"}`,
		"has no key":        `{"issuer": "SELF", "jwks_uri": "SELF` + issuerPath + `"}`,
		"invalid character": `<html>`,
	} {
		mux := http.NewServeMux()
		mux.HandleFunc(issuerPath, func(w http.ResponseWriter, r *http.Request) {
			fmt.Fprint(w, strings.ReplaceAll(document, "SELF", "http://"+r.Host))
		})
		server := httptest.NewServer(mux)
		t.Cleanup(server.Close)
		needed := &trust{URL: server.URL}
		if err := needed.discover(t.Context()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
