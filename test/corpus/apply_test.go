// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package corpus

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/internal/preview"
)

// apply sends a manifest as Flux does, and returns the stored object.
func apply(t *testing.T, c client.Client, manifest *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	u := manifest.DeepCopy()
	return u, c.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(u), client.FieldOwner("gitops"), client.ForceOwnership)
}

// eachField calls visit with each key of a tree, and the map that has it.
func eachField(path string, value any, visit func(path string, parent map[string]any, name string)) {
	switch value := value.(type) {
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(value)) {
			visit(path+"."+name, value, name)
			eachField(path+"."+name, value[name], visit)
		}
	case []any:
		for i, item := range value {
			eachField(fmt.Sprintf("%s[%d]", path, i), item, visit)
		}
	}
}

// Each field of the production sample loses its value, and each block its entries.
func TestPlan_RefusesTheEmptyKeysThatApplyRefuses(t *testing.T) {
	manifests := []*unstructured.Unstructured{{}, {}, {}}
	if err := read(config("samples", "gitops", "base", "cinder.yaml"), manifests[0], manifests[1], manifests[2]); err != nil {
		t.Fatal(err)
	}
	type block = map[string]any
	maps.Copy(manifests[0].Object["spec"].(block), block{
		"extraConfig": block{"DEFAULT": block{"osapi_max_limit": "500"}}, "secretConfig": block{"profiler": block{"hmac_keys": block{"name": "keys"}}},
		"logging": block{"perLoggerLevels": block{"cinder": "DEBUG"}}, "podLabels": block{"team": "storage"}, "availabilityZone": "nova",
		"api": block{"uwsgi": block{"threads": int64(2)}}, "jobs": block{"nodeSelector": block{"role": "control"}}, "deletionProtection": false,
	})
	manifests[1].Object["spec"].(block)["extraOptions"] = block{"rbd_max_clone_depth": "3"}
	manifests[2].Object["spec"].(block)["extraOptions"] = block{"backup_s3_timeout": "30"}
	mayBeEmpty := []string{"spec.extraConfig", "spec.extraConfig.DEFAULT", "spec.secretConfig", "spec.secretConfig.profiler", "spec.extraOptions", "spec.logging.perLoggerLevels"}

	namespace, dryRun := newNamespace(t, withWebhooks), client.NewDryRunClient(hub.Client)
	for _, manifest := range manifests {
		manifest.SetNamespace(namespace)
		stored, err := apply(t, hub.Client, manifest)
		if err != nil {
			t.Fatal(err)
		}
		eachField("spec", manifest.Object["spec"], func(path string, parent block, name string) {
			was, values := parent[name], []any{nil}
			if _, isBlock := was.(block); isBlock {
				values = append(values, block{})
			}
			for _, parent[name] = range values {
				_, err := apply(t, dryRun, manifest)
				refusals := planned(t, preview.Input{
					Hub: &preview.Hub{}, Before: []*unstructured.Unstructured{stored}, After: []*unstructured.Unstructured{asRead(t, manifest.DeepCopy())},
				}).Refusals
				if (err != nil) != (len(refusals) > 0) {
					t.Errorf("%s %s: %v: the hub answers %v, and the plan %q", manifest.GetKind(), path, parent[name], err, strings.Join(refusals, "; "))
				}
				if err != nil && slices.Contains(mayBeEmpty, path) {
					t.Errorf("%s: %v is refused: %v", path, parent[name], err)
				}
			}
			parent[name] = was
		})
	}
}
