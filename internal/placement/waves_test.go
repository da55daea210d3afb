// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package placement

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestCandidates(t *testing.T) {
	early := labels.Set{"stage": "early"}
	waves, err := WavesOf(&v1alpha1.CinderRollout{Spec: v1alpha1.CinderRolloutSpec{Waves: []v1alpha1.RolloutWave{
		{Name: "canary", Namespaces: []string{"test"}},
		{Name: "early", ClusterSelector: &metav1.LabelSelector{MatchLabels: early}},
	}}})
	if err != nil {
		t.Fatal(err)
	}
	clusters := map[string]labels.Set{"labelled": early, "plain": {}}
	for name, c := range map[string]struct{ namespace, cluster, want string }{
		"the first wave that matches wins":     {"test", "labelled", "canary"},
		"a label selects the wave":             {"shop", "labelled", "early"},
		"no wave matches":                      {"shop", "plain", v1alpha1.RestWave},
		"an unknown cluster can be in several": {"shop", "unknown", "early " + v1alpha1.RestWave},
	} {
		cinder := &v1alpha1.Cinder{Namespace: c.namespace}
		cinder.Spec.TargetClusterRef = &v1alpha1.TargetClusterRefSpec{Name: c.cluster}
		var names []string
		for _, w := range Candidates(waves, cinder, clusters) {
			names = append(names, w.Name)
		}
		if got := strings.Join(names, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
