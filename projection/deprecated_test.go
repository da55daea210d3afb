// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/projection"
)

func TestDeprecated_SweepUnnamedKeepsTheRevisionInUse(t *testing.T) {
	f := onTarget(t)
	names := f.applyRevisions("base", 2)
	d := deployment("d")
	mounting(&d.Spec.Template.Spec, names[0])
	f.apply(d)
	if err := f.scope.SweepUnnamed(f.ctx, &corev1.Secret{}, "base"); err != nil {
		t.Fatal(err)
	}
	f.wantRemaining(names, names[0])
}

func TestDeprecated_OwnersNamesTheOwnerOfAChild(t *testing.T) {
	f := onTarget(t)
	kind, namespace, name, ok := projection.Owners(clusters.Event{Object: f.apply(deployment("d"))})
	if !ok || kind != "ConfigMap" || namespace != f.ns || name != f.owner.Name {
		t.Errorf("got %s %s/%s, %t", kind, namespace, name, ok)
	}
}
