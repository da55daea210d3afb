// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package crdcheck

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"k8s.io/client-go/openapi"
	"sigs.k8s.io/yaml"
)

// definitions returns the CustomResourceDefinitions of this repository as a hub publishes them, by
// kind.
func definitions(t *testing.T) map[string]map[string]any {
	t.Helper()
	files, err := filepath.Glob("../../config/crd/*.yaml")
	if err != nil || len(files) != 5 {
		t.Fatalf("%d files (%v), want 5", len(files), err)
	}
	out := map[string]map[string]any{}
	for _, name := range files {
		raw, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		var crd struct {
			Spec struct {
				Names    struct{ Kind string }
				Versions []struct {
					Schema struct {
						OpenAPIV3Schema map[string]any `json:"openAPIV3Schema"`
					}
				}
			}
		}
		if err := yaml.Unmarshal(raw, &crd); err != nil {
			t.Fatal(err)
		}
		kind := crd.Spec.Names.Kind
		out[kind] = crd.Spec.Versions[0].Schema.OpenAPIV3Schema
		out[kind]["x-kubernetes-group-version-kind"] = []any{map[string]any{"group": "cinder.openstack.c5c3.io", "version": "v1alpha1", "kind": kind}}
	}
	return out
}

// properties returns the properties of a field in a schema.
func properties(schema map[string]any, fields ...string) map[string]any {
	for _, field := range fields {
		schema = schema["properties"].(map[string]any)[field].(map[string]any)
	}
	return schema["properties"].(map[string]any)
}

// hub publishes schemas, and counts how often they are read.
type hub struct {
	schemas map[string]map[string]any
	version string
	reads   int
}

func (h *hub) Paths() (map[string]openapi.GroupVersion, error) {
	return map[string]openapi.GroupVersion{path: h}, nil
}
func (h *hub) ServerRelativeURL() string { return "/openapi/v3/" + path + "?hash=" + h.version }
func (h *hub) Schema(string) ([]byte, error) {
	h.reads++
	return json.Marshal(map[string]any{"components": map[string]any{"schemas": h.schemas}})
}

func TestChecker(t *testing.T) {
	h := &hub{schemas: definitions(t)}
	c := New(h)
	missing := func() map[string][]string {
		t.Helper()
		found, err := c.Check()
		if err != nil || len(found) != 5 {
			t.Fatalf("%d CRDs (%v), want 5", len(found), err)
		}
		out := map[string][]string{}
		for _, d := range found {
			if len(d.Missing) > 0 {
				out[d.Name] = d.Missing
			}
		}
		return out
	}
	if got := missing(); len(got) > 0 {
		t.Errorf("the committed CRDs lack %v", got)
	}

	properties(h.schemas["Cinder"], "spec")["fromTheFuture"] = map[string]any{"type": "string"}
	h.version = "newer"
	if got := missing(); len(got) > 0 {
		t.Errorf("newer CRDs lack %v, want nothing", got)
	}

	delete(properties(h.schemas["Cinder"], "spec"), "podDisruptionBudget")
	delete(properties(h.schemas["Cinder"], "spec", "api", "deployment"), "replicas")
	delete(properties(h.schemas["CinderBackend"], "status"), "reason")
	h.version = "older"
	got := missing()
	if want := []string{"spec.api.deployment.replicas", "spec.podDisruptionBudget"}; len(got) != 2 || !slices.Equal(slices.Sorted(slices.Values(got["cinders.cinder.openstack.c5c3.io"])), want) {
		t.Errorf("older CRDs lack %v, want %v of the Cinder and one of the CinderBackend", got, want)
	}
	if want := []string{"status.reason"}; !slices.Equal(got["cinderbackends.cinder.openstack.c5c3.io"], want) {
		t.Errorf("the older CRD of the CinderBackend lacks %v, want %v", got, want)
	}

	reads := h.reads
	missing()
	if h.reads != reads {
		t.Error("schemas that did not change were read again")
	}
}
