// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/admission"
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
				if err := isPart(t, text); err != nil {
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

// isPart returns an error unless a sample is accepted after its fields were replaced by those of
// the text.
func isPart(t *testing.T, text string) error {
	t.Helper()
	var part struct {
		Spec map[string]any `json:"spec"`
	}
	if err := yaml.UnmarshalStrict([]byte(text), &part); err != nil {
		return err
	}
	var all []error
	for _, file := range []string{"cinder-with-keystone.yaml", "cinderbackend.yaml", "cinderbackupbackend.yaml"} {
		obj := &unstructured.Unstructured{}
		sample(t, file, obj)
		for field, value := range part.Spec {
			if err := unstructured.SetNestedField(obj.Object, value, "spec", field); err != nil {
				return err
			}
		}
		err := dryRun(t, obj)
		if err == nil {
			return nil
		}
		all = append(all, fmt.Errorf("not a part of %s: %w", file, err))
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
	return dryRun(t, obj)
}

// dryRun returns an error if the hub's API server would not create the object. The lab has no
// webhooks, so dryRun applies their rules for a Cinder itself.
func dryRun(t *testing.T, obj *unstructured.Unstructured) error {
	t.Helper()
	// The name of the manifest may exist already.
	obj.SetName("of-a-page")
	obj.SetNamespace("default")
	if err := lab.Hub.Client.Create(t.Context(), obj, client.DryRunAll, client.FieldValidation("Strict")); err != nil || obj.GetKind() != "Cinder" {
		return err
	}
	cinder := &v1alpha1.Cinder{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, cinder); err != nil {
		return err
	}
	admission.DefaultCinder(cinder)
	_, errs := admission.ValidateCinder(cinder, nil, admission.CinderFacts{})
	return errs.ToAggregate()
}
