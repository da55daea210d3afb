// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"os"
	"path/filepath"
	"testing"

	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// These manifests were written for other operators with this API. The tests of test/corpus
// send them to an API server.
func TestCompatibleManifests_AreAcceptedWithoutWarnings(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("..", "..", "test", "corpus", "compatible", "*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("there are no manifests: %v", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			content, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			var meta struct{ Kind string }
			if err := yaml.Unmarshal(content, &meta); err != nil {
				t.Fatal(err)
			}
			cinder, backend, backup := &v1alpha1.Cinder{}, &v1alpha1.CinderBackend{}, &v1alpha1.CinderBackupBackend{}
			// These types have no UnmarshalJSON, which would ignore unknown fields.
			type (
				strictCinder  v1alpha1.Cinder
				strictBackend v1alpha1.CinderBackend
				strictBackup  v1alpha1.CinderBackupBackend
			)
			into := map[string]any{
				"Cinder": (*strictCinder)(cinder), "CinderBackend": (*strictBackend)(backend), "CinderBackupBackend": (*strictBackup)(backup),
			}[meta.Kind]
			if err := yaml.UnmarshalStrict(content, into); err != nil {
				t.Fatal(err)
			}
			warnings, errs := ValidateCinder(cinder, nil, CinderFacts{})
			switch meta.Kind {
			case "CinderBackend":
				warnings, errs = ValidateCinderBackend(backend, nil, CinderBackendFacts{})
			case "CinderBackupBackend":
				warnings, errs = ValidateCinderBackupBackend(backup, nil, CinderBackupBackendFacts{})
			}
			if len(errs) > 0 || len(warnings) > 0 {
				t.Errorf("violations:\n%swarnings: %q", list(errs), warnings)
			}
		})
	}
}
