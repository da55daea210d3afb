// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

// The command kubectl explain prints only descriptions, without defaults and limits.
func TestEveryDescriptionSaysDefaultAndLimit(t *testing.T) {
	files, err := filepath.Glob("../../config/crd/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no CRDs: %v", err)
	}
	fields := 0
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		crd := &apiextensionsv1.CustomResourceDefinition{}
		if err := yaml.Unmarshal(text, crd); err != nil {
			t.Fatal(err)
		}
		spec, ok := crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"]
		if ok {
			fields += describe(t, crd.Spec.Names.Singular+".spec", spec)
		}
	}
	if fields < 20 {
		t.Errorf("only %d fields have a default or a limit", fields)
	}
}

func TestTheReferenceHasEveryField(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/fields.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, kind := range []any{
		CinderSpec{}, CinderStatus{}, CinderBackendSpec{}, CinderBackendStatus{}, CinderBackupBackendSpec{}, CinderBackupBackendStatus{},
		CinderRolloutSpec{}, CinderRolloutStatus{}, TargetClusterStatus{},
	} {
		inReference(t, string(page), reflect.TypeOf(kind))
	}
}

// inReference checks that the page has a table for a type, with its fields, and for the types of
// these.
func inReference(t *testing.T, page string, typ reflect.Type) {
	t.Helper()
	_, section, found := strings.Cut(page, "\n### "+typ.Name()+"\n")
	if !found {
		t.Errorf("the page has no section for %s", typ.Name())
		return
	}
	section, _, _ = strings.Cut(section, "\n### ")
	for _, field := range reflect.VisibleFields(typ) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if name == "" {
			continue
		}
		if !strings.Contains(section, "\n| `"+name+"` _") {
			t.Errorf("the page does not have %s.%s", typ.Name(), name)
		}
		of := field.Type
		for of.Kind() == reflect.Pointer || of.Kind() == reflect.Slice {
			of = of.Elem()
		}
		if of.Kind() == reflect.Struct && of.PkgPath() == typ.PkgPath() {
			inReference(t, page, of)
		}
	}
}

// describe checks a field and its subfields, and counts them.
func describe(t *testing.T, path string, s apiextensionsv1.JSONSchemaProps) int {
	t.Helper()
	var values []string
	if s.Default != nil && !strings.Contains(s.Description, "is accepted for compatibility and ignored") {
		values = append(values, strings.Trim(string(s.Default.Raw), `"`))
	}
	if len(s.XValidations) == 1 && strings.HasPrefix(s.XValidations[0].Message, "must be a duration") {
		s.MaxLength = nil // no valid duration is longer
	}
	if strings.Contains(s.Pattern, "numkMGTPE") {
		s.MaxLength = nil // all quantities have this limit
	}
	for _, limit := range []*int64{s.MaxItems, s.MaxProperties, s.MaxLength} {
		// VerticalPodAutoscalers support two resources, which have their own fields. The usual
		// limit for names of objects and hosts, 253, needs no description.
		if limit != nil && *limit > 2 && *limit != 253 {
			values = append(values, fmt.Sprint(*limit))
		}
	}
	for _, limit := range []*float64{s.Minimum, s.Maximum, s.MultipleOf} {
		// The usual limits of pods, seconds and ports need no description: at least 1, and 65535
		// for ports. Nor does the limit of an int32.
		if limit != nil && *limit > 1 && *limit != 65535 && *limit != math.MaxInt32 {
			values = append(values, fmt.Sprintf("%.0f", *limit))
		}
	}
	for _, value := range values {
		if !strings.Contains(s.Description, value) {
			t.Errorf("the description of %s does not say %s", path, value)
		}
	}
	found := len(values)
	for name, property := range s.Properties {
		// Fields of Kubernetes types have their own descriptions.
		if property.Description == "" || name == "behavior" || name == "affinity" || name == "topologySpreadConstraints" {
			continue
		}
		found += describe(t, path+"."+name, property)
	}
	return found
}
