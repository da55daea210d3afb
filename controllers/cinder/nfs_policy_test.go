// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"

	"c5c3.io/cinder-operator/controllers/cinder/internal/backends"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	plan "c5c3.io/cinder-operator/internal/storage"
)

func TestNFSPolicy_IsMissedOnAnUnpreparedCluster(t *testing.T) {
	t.Parallel()
	p := &pass.Pass{Target: readBy{reader: suite.full}}
	p.Facts.Unprepared, p.Facts.Backends = true, make([]render.Backend, 1)
	if got := backends.NFSPolicyNote(t.Context(), p); got != "" {
		t.Errorf("without an export, the note is %q", got)
	}
	p.Facts.Backends[0].Pod.Exports = make([]plan.Export, 1)
	if got := backends.NFSPolicyNote(t.Context(), p); !strings.Contains(got, "apply config/inline-nfs") {
		t.Errorf("without a policy, the note is %q", got)
	}
	binding := &admissionv1.ValidatingAdmissionPolicyBinding{Name: "cinder-operator-inline-nfs-writers"}
	binding.Spec.PolicyName, binding.Spec.ValidationActions = binding.Name, []admissionv1.ValidationAction{admissionv1.Deny}
	if err := suite.full.Create(t.Context(), binding); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = suite.full.Delete(t.Context(), binding) }()
	if got := backends.NFSPolicyNote(t.Context(), p); got != "" {
		t.Errorf("with the policy, the note is %q", got)
	}
}
