// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestCheckRollout_NamesTheCindersThatItMisses(t *testing.T) {
	now := time.Now()
	rollout := func(namespace, name string, phase v1alpha1.RolloutPhase, namespaces ...string) v1alpha1.CinderRollout {
		return v1alpha1.CinderRollout{
			Namespace: namespace, Name: name, CreationTimestamp: metav1.NewTime(now.Add(-time.Hour)),
			Spec: v1alpha1.CinderRolloutSpec{Namespaces: namespaces}, Status: v1alpha1.CinderRolloutStatus{Phase: phase},
		}
	}
	read := func(name string, namespaces ...string) v1alpha1.CinderRollout {
		return rollout("clusters", name, v1alpha1.RolloutIdle, namespaces...)
	}
	update, misplaced, fresh := read(v1alpha1.OperatorUpdateRollout, "*"), rollout("openstack", "a", "", "*"), rollout("clusters", "a", "", "*")
	fresh.CreationTimestamp.Time = now
	type all = []v1alpha1.CinderRollout
	const missed = ". The Cinders in region-1 follow no rollout"
	for name, tc := range map[string]struct {
		// The test checks the first rollout.
		rollouts all
		want     string
	}{
		"a pattern":                         {all{read("a", "openstack", "region-*"), update}, `or write "*" for all` + missed},
		"a pattern beside another rollout":  {all{read("a", "openstack", "region-*"), read("b", "*"), update}, `"region-*" is not the name of a namespace`},
		"a typo":                            {all{read("a", "openstack", "regoin-1"), update}, "namespace regoin-1: correct or remove the entry" + missed},
		"a typo beside an ignored rollout":  {all{read("a", "openstack", "regoin-1"), misplaced, update}, missed},
		"a future region":                   {all{read("a", "openstack", "region-1", "region-2"), update}, ""},
		"a region that is left out":         {all{read("a", "openstack"), update}, ""},
		"the wrong namespace":               {all{misplaced, update}, "is ignored, so no change waits for it: create it in namespace clusters"},
		"an update in the wrong namespace":  {all{rollout("openstack", v1alpha1.OperatorUpdateRollout, "", "*"), update}, "is ignored"},
		"an operator that reads no rollout": {all{misplaced}, "has no status"},
		"a new rollout":                     {all{fresh, update}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			c := &checker{Result: &Result{}, now: now, cinders: make([]v1alpha1.Cinder, 2)}
			c.cinders[0].Namespace, c.cinders[1].Namespace = "openstack", "region-1"
			c.checkRollout(&tc.rollouts[0], tc.rollouts)
			if tc.want == "" && len(c.Findings) == 0 {
				return
			}
			if tc.want == "" || len(c.Findings) != 1 || !strings.Contains(c.Findings[0].Message, tc.want) {
				t.Errorf("got %+v, want %q", c.Findings, tc.want)
			}
		})
	}
}
