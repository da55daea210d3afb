// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const orphansMetric = "cinder_operator_orphaned_children"

// orphans returns the orphan count of the test's target, and whether the metric exists.
func (f *fixture) orphans() (int, bool) {
	f.Helper()
	families, err := suite.metrics.Gather()
	if err != nil {
		f.Fatal(err)
	}
	for _, family := range families {
		if family.GetName() != orphansMetric {
			continue
		}
		for _, m := range family.GetMetric() {
			if l := m.GetLabel(); len(l) == 1 && l[0].GetValue() == f.target {
				return int(m.GetGauge().GetValue()), true
			}
		}
	}
	return 0, false
}

func (f *fixture) awaitOrphans(want int) {
	f.Helper()
	testenv.Eventually(f, fmt.Sprintf("%d orphans", want), func(context.Context) error {
		if got, counted := f.orphans(); !counted || got != want {
			return fmt.Errorf("%d, counted is %v", got, counted)
		}
		return nil
	})
}

func TestOrphans_AreCountedOnConnectAndNeverDeleted(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	hubID, err := projection.HubID(t.Context(), suite.hub, "")
	if err != nil {
		t.Fatal(err)
	}
	child := func(name, owner, kind string) *corev1.ConfigMap {
		return &corev1.ConfigMap{Name: name, Namespace: f.ns, Labels: map[string]string{
			projection.LabelOwnerKind: kind, projection.LabelOwnerName: owner, projection.LabelOwnerNamespace: f.ns,
			projection.LabelOwnerHub: hubID,
		}}
	}
	left := []*corev1.ConfigMap{child("left-1", "gone", v1alpha1.KindCinder), child("left-2", "gone", v1alpha1.KindCinder)}
	for _, c := range left {
		f.create(suite.edge, c)
	}
	f.create(suite.edge, child("kept", cinderName, v1alpha1.KindCinder))
	f.create(suite.edge, child("foreign", "gone", "Nova"))
	other := child("another-hub", "gone", v1alpha1.KindCinder)
	other.Labels[projection.LabelOwnerHub] = "another"
	f.create(suite.edge, other)
	f.cinder()
	// These Cinders have the name in the labels, but their children are in another place.
	for name, move := range map[string]func(*v1alpha1.CinderSpec){
		"other-namespace": func(spec *v1alpha1.CinderSpec) { spec.TargetNamespace = "blocks" },
		"other-cluster":   func(spec *v1alpha1.CinderSpec) { spec.TargetClusterRef.Name += "-2" },
		"on-the-hub":      func(spec *v1alpha1.CinderSpec) { spec.TargetClusterRef = nil },
	} {
		namesake := sampleCinder(f.ns, f.target)
		namesake.Name, namesake.Spec.Database.Database = name, "other"
		move(&namesake.Spec)
		f.create(suite.hub, namesake)
		f.Cleanup(func() {
			if err := suite.hub.Delete(context.Background(), namesake); err != nil {
				t.Error(err)
			}
		})
		f.create(suite.edge, child(name, name, v1alpha1.KindCinder))
	}

	limited := func() *corev1.Secret {
		s := f.register("edge")
		patch := client.RawPatch("application/merge-patch+json", fmt.Appendf(nil, `{"stringData":{"namespaces":%q}}`, f.ns))
		if err := suite.hub.Patch(t.Context(), s, patch); err != nil {
			t.Fatal(err)
		}
		return s
	}
	registration := limited()
	f.awaitOrphans(5)

	if err := suite.hub.Delete(t.Context(), registration); err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(f, "no count of a cluster that is not registered", func(context.Context) error {
		if n, counted := f.orphans(); counted {
			return fmt.Errorf("it is %d", n)
		}
		return nil
	})
	if err := suite.edge.Delete(t.Context(), left[0]); err != nil {
		t.Fatal(err)
	}
	limited()
	f.awaitOrphans(4)

	if err := suite.edge.Get(t.Context(), client.ObjectKeyFromObject(left[1]), left[1]); err != nil || left[1].DeletionTimestamp != nil {
		t.Errorf("the orphan was deleted: %v", err)
	}
}
