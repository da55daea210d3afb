// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// If the list were dropped, a stored record would not match its digest.
func TestSpecs_TellAnEmptyListOfExportsFromNone(t *testing.T) {
	const empty = `"additionalExports":[]`
	withNFS := func(fields string) Specs {
		var spec v1alpha1.CinderBackendSpec
		if err := json.Unmarshal([]byte(`{"nfs":{`+fields+`}}`), &spec); err != nil {
			t.Fatal(err)
		}
		return Specs{Backends: map[string]v1alpha1.CinderBackendSpec{"a": *spec.DeepCopy()}}
	}
	none, listed := withNFS(""), withNFS(empty)
	if strings.Contains(toJSON(none), "additionalExports") || !strings.Contains(toJSON(listed), empty) {
		t.Errorf("the specs are stored as\n%s\n%s", toJSON(none), toJSON(listed))
	}
	if got := none.Changed(listed); !slices.Equal(got, []string{"CinderBackend/a"}) {
		t.Errorf("changed: %v", got)
	}
}
