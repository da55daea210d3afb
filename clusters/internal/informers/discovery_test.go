// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package informers

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"c5c3.io/cinder-operator/test/testutil/servertest"
)

// widget is a kind that an aggregated API server serves.
var widget = schema.GroupVersionKind{Group: "widgets.example.org", Version: "v1", Kind: "Widget"}

func TestDiscovery_KeepsTheKindsOfAnAPIServerThatDoesNotAnswer(t *testing.T) {
	freshness := "Current"
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", acceptDiscovery)
		resources := ""
		if freshness == "Current" {
			resources = `{"resource":"widgets","singularResource":"widget","scope":"Namespaced","responseKind":{"kind":"Widget"}}`
		}
		if r.URL.Path == "/api" {
			_, _ = io.WriteString(w, `{"kind":"APIGroupDiscoveryList","items":[]}`)
			return
		}
		_, _ = fmt.Fprintf(w, `{"kind":"APIGroupDiscoveryList","items":[{"metadata":{"name":%q},"versions":[{"version":%q,"freshness":%q,"resources":[%s]}]}]}`,
			widget.Group, widget.Version, freshness, resources)
	}))
	t.Cleanup(s.Close)
	first, err := discover(t.Context(), s.Client(), servertest.ParseURL(t, s.URL), nil)
	if err != nil {
		t.Fatal(err)
	}
	freshness = "Stale"
	for name, tt := range map[string]struct {
		old    *ServedKinds
		serves bool
	}{"known before": {first, true}, "not known": {nil, false}} {
		now, err := discover(t.Context(), s.Client(), servertest.ParseURL(t, s.URL), tt.old)
		if err != nil {
			t.Fatal(err)
		}
		serves, err := now.serves(widget)
		if serves != tt.serves || (err == nil) != tt.serves {
			t.Errorf("%s: serves %t, %v", name, serves, err)
		}
		if mapping, ok := now.kinds[widget]; ok != tt.serves || ok && mapping.name != "widgets" {
			t.Errorf("%s: mapping %v", name, mapping)
		}
	}
}

func TestDiscovery_LimitsTheNumberOfKinds(t *testing.T) {
	for name, groups := range map[string]string{
		"versions": `{"metadata":{"name":"g"},"versions":[{"version":"v1","freshness":"Stale"}` + strings.Repeat(`,{"version":"v1","freshness":"Stale"}`, maxVersions) + `]}`,
		"kinds":    `{"metadata":{"name":"g"},"versions":[{"version":"v1","resources":[{}` + strings.Repeat(",{}", maxKinds) + `]}]}`,
	} {
		s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			_, _ = io.WriteString(w, `{"kind":"APIGroupDiscoveryList","items":[`+groups+`]}`)
		}))
		t.Cleanup(s.Close)
		if _, err := discover(t.Context(), s.Client(), servertest.ParseURL(t, s.URL), nil); !errors.Is(err, errTooManyAPIs) {
			t.Errorf("too many %s: %v", name, err)
		}
	}
}

// A hostile cluster adds a version in each discovery, and calls the earlier ones stale.
func TestDiscovery_LimitsTheKindsThatItKeeps(t *testing.T) {
	versions := ""
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, `{"kind":"APIGroupDiscoveryList","items":[`+map[string]string{"/apis": `{"versions":[` + versions + `]}`}[r.URL.Path]+`]}`)
	}))
	t.Cleanup(s.Close)
	kinds := servertest.Repeat(maxKinds*2/3, func(i int) string { return fmt.Sprintf(`{"responseKind":{"kind":"K%d"}}`, i) })
	versions = `{"version":"v1","resources":[{"responseKind":{"kind":"` + strings.Repeat("K", 2000) + `"}},` + kinds + `]}`
	first, err := discover(t.Context(), s.Client(), servertest.ParseURL(t, s.URL), nil)
	if err != nil {
		t.Fatal(err)
	}
	if len(first.kinds) != maxKinds*2/3 {
		t.Errorf("%d kinds are kept, want all but the one with the long name", len(first.kinds))
	}
	versions = `{"version":"v1","freshness":"Stale"},{"version":"v2","resources":[` + kinds + `]}`
	if _, err := discover(t.Context(), s.Client(), servertest.ParseURL(t, s.URL), first); !errors.Is(err, errTooManyAPIs) {
		t.Errorf("the second discovery: %v", err)
	}
}
