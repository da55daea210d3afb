// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package orphans

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// The suite of controllers/cinder tests the count itself, on real API servers.
func TestCount_StartsWhenAClusterConnectsOrChangesItsNamespaces(t *testing.T) {
	t.Parallel()
	cluster := func(connected metav1.ConditionStatus, namespaces ...string) *v1alpha1.TargetCluster {
		return &v1alpha1.TargetCluster{Status: v1alpha1.TargetClusterStatus{
			Namespaces: namespaces, Conditions: []metav1.Condition{{Type: v1alpha1.ConditionConnected, Status: connected}},
		}}
	}
	const up, down = metav1.ConditionTrue, metav1.ConditionFalse
	for name, c := range map[string]struct {
		was, is *v1alpha1.TargetCluster
		want    bool
	}{
		"the first connection":        {&v1alpha1.TargetCluster{}, cluster(up), true},
		"a new connection":            {cluster(down), cluster(up), true},
		"another namespace":           {cluster(up, "a"), cluster(up, "a", "b"), true},
		"no change":                   {cluster(up, "a"), cluster(up, "a"), false},
		"a change while disconnected": {cluster(up, "a"), cluster(down, "a", "b"), false},
	} {
		if got := connectedAgain().Update(event.UpdateEvent{ObjectOld: c.was, ObjectNew: c.is}); got != c.want {
			t.Errorf("%s: a count starts: %t", name, got)
		}
	}
}
