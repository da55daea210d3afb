// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"fmt"
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
)

// Readable returns the JSON of all objects on the cluster except Secrets, by kind and name. Tests
// search it for credentials, because users without access to Secrets can read these objects.
func (c *Cluster) Readable(t testing.TB) map[string]string {
	t.Helper()
	client, err := discovery.NewDiscoveryClientForConfig(c.Config)
	if err != nil {
		t.Fatal(err)
	}
	served, err := client.ServerPreferredResources()
	if err != nil {
		t.Fatalf("ask %s for its kinds: %v", c.Name, err)
	}
	out := map[string]string{}
	for _, group := range served {
		version, err := schema.ParseGroupVersion(group.GroupVersion)
		if err != nil {
			t.Fatal(err)
		}
		for i := range group.APIResources {
			resource := &group.APIResources[i]
			if resource.Kind == "Secret" || !slices.Contains(resource.Verbs, "list") {
				continue
			}
			list := &unstructured.UnstructuredList{}
			list.SetGroupVersionKind(version.WithKind(resource.Kind + "List"))
			if err := c.Client.List(t.Context(), list); err != nil {
				t.Fatalf("list %s on %s: %v", resource.Kind, c.Name, err)
			}
			for i := range list.Items {
				o := &list.Items[i]
				text, err := o.MarshalJSON()
				if err != nil {
					t.Fatal(err)
				}
				out[fmt.Sprintf("%s %s/%s on %s", resource.Kind, o.GetNamespace(), o.GetName(), c.Name)] = string(text)
			}
		}
	}
	return out
}
