// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package config

import (
	"os"
	"path/filepath"
	"testing"

	"sigs.k8s.io/yaml"
)

// A client-side kubectl apply stores the manifest as JSON in an annotation. The test fails at three
// quarters of the limit, which leaves room for the annotations of other tools.
func TestCRDs_FitIntoAClientSideApply(t *testing.T) {
	const annotationLimit = 256 << 10
	const budget = annotationLimit * 3 / 4
	files, err := filepath.Glob("crd/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no CRDs: %v", err)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		annotation, err := yaml.YAMLToJSON(text)
		if err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		if len(annotation) > budget {
			t.Errorf("%s has %d bytes as JSON, want at most %d; remove the descriptions of more Kubernetes types in hack/generate-api.sh",
				file, len(annotation), budget)
		}
	}
}
