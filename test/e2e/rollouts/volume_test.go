// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"slices"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestRollout_StopsAtAFailedVolumeAndGoesOnAfterAFix(t *testing.T) {
	t.Parallel()
	f := newFleet(t, map[string]map[string]string{"edge-1": nil})
	canary, last := cinders(1, "staging", "edge-1"), cinders(1, "tenant", "edge-1")
	all := slices.Concat(canary, last)
	f.install(all)
	f.createRollout(v1alpha1.CinderRolloutSpec{
		Namespaces: []string{"*"}, SettleTime: "1s",
		Waves: []v1alpha1.RolloutWave{{Name: "canary", Namespaces: []string{"staging"}, Evidence: v1alpha1.EvidenceVolume}},
	})
	job := &batchv1.Job{Namespace: "staging", Name: render.VolumeTestName(canary[0].Name)}
	setWeigher := func(name string) {
		f.change(all, func(c *v1alpha1.Cinder) {
			c.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"scheduler_default_weighers": name}}
		})
	}

	f.lab.Run(t, "job-end", "edge-1", "--namespace", job.Namespace, "--job", job.Name, "--exit-code", "1", "--message", `{"backends":[{"error":"no weigher"}]}`)
	setWeigher("Misspelled")
	f.lab.WaitFor(t, harness.RolloutTimeout, f.rollout, harness.Want{
		Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: "its volume test has failed (CinderBackend edge-1-0-nfs: no weigher",
	})
	f.waitFor(canary, isReady)
	f.expectWaiting(last)

	f.lab.Run(t, "job-end", "edge-1", "--namespace", job.Namespace, "--job", job.Name, "--clear")
	setWeigher("ChanceWeigher")
	f.waitRollout("gives the fix to all Cinders", func(s *v1alpha1.CinderRolloutStatus) bool {
		return s.Phase == v1alpha1.RolloutIdle && allAre(s, all, v1alpha1.RolloutCinderUpdated)
	})
	f.clusterOf(canary[0]).WaitGone(t, harness.ReadyTimeout, job)
}
