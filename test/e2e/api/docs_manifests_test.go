// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestDocs_EveryManifestIsAccepted(t *testing.T) {
	root := lab.Root()
	checked := 0
	for _, page := range pages(t, root) {
		for _, b := range blocks(t, root, page) {
			if b.language != "yaml" {
				continue
			}
			text := strings.Join(b.lines, "\n")
			switch {
			case strings.HasPrefix(text, "spec:"):
				checked++
				if err := isPart(text); err != nil {
					t.Errorf("%s: %v", b, err)
				}
			case strings.Contains(text, v1alpha1.GroupVersion.String()):
				for i, manifest := range strings.Split(text, "\n---\n") {
					checked++
					if err := isAccepted(t, manifest); err != nil {
						t.Errorf("%s, manifest %d: %v", b, i+1, err)
					}
				}
			}
		}
	}
	if checked < 5 {
		t.Errorf("the test found only %d manifests", checked)
	}
}

// isPart returns an error if none of the kinds has all the fields.
func isPart(text string) error {
	var all []error
	for _, kind := range []client.Object{&v1alpha1.Cinder{}, &v1alpha1.CinderBackend{}, &v1alpha1.CinderBackupBackend{}} {
		err := yaml.UnmarshalStrict([]byte(text), kind)
		if err == nil {
			return nil
		}
		all = append(all, fmt.Errorf("not a part of a %T: %w", kind, err))
	}
	return errors.Join(all...)
}

// isAccepted returns an error if the hub's API server would not create the object.
func isAccepted(t *testing.T, manifest string) error {
	t.Helper()
	obj := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(manifest), obj); err != nil {
		return err
	}
	// The name of the manifest may exist already.
	obj.SetName("of-a-page")
	obj.SetNamespace("default")
	return lab.Hub.Client.Create(t.Context(), obj, client.DryRunAll, client.FieldValidation("Strict"))
}
