// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestPlace_KeepsClustersOfOneNameApart(t *testing.T) {
	canary := labels.Set{"stage": "canary"}
	waves, err := wavesOf(&v1alpha1.CinderRollout{Spec: v1alpha1.CinderRolloutSpec{Waves: []v1alpha1.RolloutWave{
		{Name: "canary", ClusterSelector: &metav1.LabelSelector{MatchLabels: canary}},
		{Name: "second", Namespaces: []string{"region-2"}},
	}}})
	if err != nil {
		t.Fatal(err)
	}
	known := map[string]labels.Set{"workload": canary, "workload.region-1": nil, "workload.region-2": nil}
	for namespace, want := range map[string]string{"region-1": v1alpha1.RestWave, "region-2": "second"} {
		cinder := &v1alpha1.Cinder{Namespace: namespace}
		cinder.Spec.TargetClusterRef = &v1alpha1.TargetClusterRefSpec{Name: "workload", Namespaced: true}
		if got, placed := place(waves, cinder, known); got.Name != want || !placed {
			t.Errorf("the Cinder of %s is in wave %s (%t), want %s", namespace, got.Name, placed, want)
		}
	}
}
