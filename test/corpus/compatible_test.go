// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package corpus

import (
	"bytes"
	"encoding/json"
	"fmt"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The test uses strict validation, as kubectl does.
func TestCompatibleManifests_KeepAllTheirValues(t *testing.T) {
	for _, c := range []checks{schemaOnly, withWebhooks} {
		namespace := newNamespace(t, c)
		for _, m := range Load(t, "compatible/*.yaml") {
			t.Run(string(c)+"/"+m.File, func(t *testing.T) {
				obj := m.in(namespace)
				if err := hub.Client.Create(t.Context(), obj, client.FieldValidation(metav1.FieldValidationStrict), client.DryRunAll); err != nil {
					t.Fatal(err)
				}
				for _, lost := range differences("spec", m.Object.Object["spec"], obj.Object["spec"]) {
					t.Error(lost)
				}
			})
		}
	}
}

// differences returns the fields of a manifest that are missing or changed in the API server's
// response. It ignores additional fields, which are defaults.
func differences(path string, wrote, got any) []string {
	fields, ok := wrote.(map[string]any)
	if !ok {
		// The comparison uses JSON, because a number in a file has another type than in a response.
		was, err := json.Marshal(wrote)
		is, errNow := json.Marshal(got)
		if err != nil || errNow != nil || !bytes.Equal(was, is) {
			return []string{fmt.Sprintf("%s was %s and is %s", path, was, is)}
		}
		return nil
	}
	have, ok := got.(map[string]any)
	if !ok {
		return []string{path + " is missing"}
	}
	var out []string
	for name, value := range fields {
		if _, ok := have[name]; !ok {
			out = append(out, path+"."+name+" is missing")
			continue
		}
		out = append(out, differences(path+"."+name, value, have[name])...)
	}
	return out
}
