// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pipeline

import (
	"slices"
	"testing"

	policyv1 "k8s.io/api/policy/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func TestDeprecated_WritesConditions(t *testing.T) {
	c := testenv.Start(t, &testenv.Server{}).Client
	pdb := &policyv1.PodDisruptionBudget{Name: "deprecated", Namespace: "default"}
	if err := c.Create(t.Context(), pdb); err != nil {
		t.Fatal(err)
	}
	status := Begin(pdb, pdbConditions)
	True(pdbConditions(pdb), 1, "A", "Yes", "a")
	False(pdbConditions(pdb), 1, "B", "No", "b")
	Unknown(pdbConditions(pdb), 1, "C", "Maybe", "c")
	Pending(pdbConditions(pdb), 1, "A", "D")
	if err := status.Write(t.Context(), c, pdb); err != nil {
		t.Fatal(err)
	}

	stored := &policyv1.PodDisruptionBudget{}
	if err := c.Get(t.Context(), client.ObjectKeyFromObject(pdb), stored); err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, condition := range stored.Status.Conditions {
		got = append(got, condition.Type+" "+string(condition.Status)+" "+condition.Reason)
	}
	if want := []string{"A True Yes", "B False No", "C Unknown Maybe", "D Unknown Pending"}; !slices.Equal(got, want) {
		t.Errorf("the stored conditions are %q, want %q", got, want)
	}
}
