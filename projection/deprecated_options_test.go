// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"strconv"
	"testing"

	corev1 "k8s.io/api/core/v1"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"

	"c5c3.io/cinder-operator/clusters"
)

func TestDeprecated_OptionsApply(t *testing.T) {
	kind := clusters.ChildKind{Object: &corev1.Secret{}}
	kind.KeepResourceVersionKey = true //nolint:staticcheck // sets the deprecated field
	p := New(Options{Scheme: clientgoscheme.Scheme, HubUID: "hub", Kinds: []clusters.ChildKind{kind}, MaxKeys: 7})
	for i := range 10 {
		p.applied.put(keyOf("t", strconv.Itoa(i)), applied{})
	}
	if p.applied.entries.Len() != 7 || !p.byResourceVersion["Secret"] {
		t.Errorf("the Projector remembers %d objects, and compares %v by resourceVersion", p.applied.entries.Len(), p.byResourceVersion)
	}
}
