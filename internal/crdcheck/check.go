// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package crdcheck

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/openapi"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Remedy is the command that updates the CustomResourceDefinitions. The user replaces CHART with
// the Helm chart of the running version.
const Remedy = "helm show crds CHART | kubectl apply --server-side --force-conflicts -f -"

// path is the OpenAPI path of the API group on the hub. Every account can read it, even an account
// that is limited to one namespace.
var path = "apis/" + v1alpha1.GroupVersion.String()

// Definition is the result for one CustomResourceDefinition on the hub.
type Definition struct {
	// Name is the name of the CustomResourceDefinition.
	Name string
	// Missing are the fields of the Go type that the CustomResourceDefinition lacks, as JSON paths
	// such as spec.api.deployment. An empty list means that the CustomResourceDefinition is up to
	// date or newer.
	Missing []string
}

// Checker compares the schemas on a hub with the Go types. It is not safe for concurrent use.
type Checker struct {
	hub openapi.Client
	// version is the URL of the schemas that last was computed from. The URL changes with the
	// schemas.
	version string
	last    []Definition
}

// New returns a Checker for a hub. The client must have a request timeout, because Check sets none.
func New(hub openapi.Client) *Checker { return &Checker{hub: hub} }

// Check compares every CustomResourceDefinition of this program with its Go type. It downloads the
// schemas only if they changed since the last call.
func (c *Checker) Check() ([]Definition, error) {
	paths, err := c.hub.Paths()
	if err != nil {
		return nil, fmt.Errorf("list the schemas that the hub publishes: %w", err)
	}
	published, ok := paths[path]
	if !ok {
		return nil, fmt.Errorf("the hub publishes no schema of %s", v1alpha1.GroupVersion)
	}
	if url := published.ServerRelativeURL(); url != c.version || c.last == nil {
		raw, err := published.Schema(runtime.ContentTypeJSON)
		if err != nil {
			return nil, fmt.Errorf("get the schema of %s from the hub: %w", v1alpha1.GroupVersion, err)
		}
		if c.last, err = compare(raw); err != nil {
			return nil, err
		}
		c.version = url
	}
	return c.last, nil
}

// compare compares an OpenAPI v3 document with the Go types. It skips a kind that the document does
// not contain.
func compare(raw []byte) ([]Definition, error) {
	var doc struct {
		Components struct {
			Schemas map[string]struct {
				schema
				Kinds []struct {
					Group, Kind string
				} `json:"x-kubernetes-group-version-kind"`
			} `json:"schemas"`
		} `json:"components"`
	}
	if err := json.Unmarshal(raw, &doc); err != nil {
		return nil, fmt.Errorf("read the schema of %s: %w", v1alpha1.GroupVersion, err)
	}
	out := []Definition{}
	for _, object := range []any{v1alpha1.Cinder{}, v1alpha1.CinderBackend{}, v1alpha1.CinderBackupBackend{}, v1alpha1.CinderRollout{}, v1alpha1.TargetCluster{}} {
		t := reflect.TypeOf(object)
		for _, s := range doc.Components.Schemas {
			if len(s.Kinds) != 1 || s.Kinds[0].Kind != t.Name() {
				continue
			}
			d := Definition{Name: strings.ToLower(t.Name()) + "s." + v1alpha1.GroupVersion.Group}
			for _, part := range []string{"Spec", "Status"} {
				field, ok := t.FieldByName(part)
				if name := strings.ToLower(part); ok {
					d.Missing = append(d.Missing, s.Properties[name].missing(field.Type, name)...)
				}
			}
			out = append(out, d)
		}
	}
	return out, nil
}
