// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func TestRenameHiddenVariables_KeepsTheReferences(t *testing.T) {
	env := []corev1.EnvVar{{Name: "A", Value: "one"}, {Name: "A", Value: "$(A) $$(A)"}, {Name: "B", Value: "$(A)"}}
	want := []corev1.EnvVar{{Name: "OVERRIDDEN_0_A", Value: "one"}, {Name: "A", Value: "$(OVERRIDDEN_0_A) $$(A)"}, env[2]}
	if renameHiddenVariables(env); !slices.Equal(env, want) {
		t.Errorf("got %v, want %v", env, want)
	}
}
