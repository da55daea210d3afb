// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// testsAWaveWithAVolume changes the weigher, which restarts only the scheduler. The scheduler looks it up for each
// volume, and not at its start.
func (f *fixture) testsAWaveWithAVolume(t *testing.T) {
	rollout := &v1alpha1.CinderRollout{
		Namespace: harness.ClustersNamespace, Name: "volumes",
		Spec: v1alpha1.CinderRolloutSpec{
			Namespaces: []string{f.cinder.Namespace}, SettleTime: "1s", ProgressDeadline: "5m",
			Waves: []v1alpha1.RolloutWave{{Name: "canary", Evidence: v1alpha1.EvidenceVolume}},
		},
	}
	f.waitSettled(t)
	f.lab.Hub.Create(t, rollout)
	defer f.lab.Hub.Delete(t, rollout)
	f.lab.WaitRollout(t, rollout, "is idle", func(s *v1alpha1.CinderRolloutStatus) bool { return s.Phase == v1alpha1.RolloutIdle })
	history := harness.Record[*v1alpha1.Cinder](t, f.lab.Hub, &v1alpha1.CinderList{})

	// No step ends the test for a wrong result, so the last one restores the Cinder.
	f.rollOutWeigher(t, rollout, "ChanceWeigher", v1alpha1.RolloutIdle, "")
	passed := false
	history.Replay(t, func(c *v1alpha1.Cinder, _ map[client.ObjectKey]*v1alpha1.Cinder) error {
		passed = passed || meta.IsStatusConditionTrue(c.Status.Conditions, v1alpha1.ConditionVolumeTestPassed)
		return nil
	})
	if !passed {
		t.Error("no volume test has passed")
	}
	f.rollOutWeigher(t, rollout, "MisspelledWeigher", v1alpha1.RolloutStopped, "the volume is not created")
	f.rollOutWeigher(t, rollout, "", v1alpha1.RolloutIdle, "")

	harness.Eventually(t, time.Minute, "the Job of the test is gone", harness.Seldom(func(context.Context) error {
		if left := f.kubectl(t, "get", "jobs,pods", "--output", "name"); strings.Contains(left, render.VolumeTestName(f.cinder.Name)) {
			return fmt.Errorf("the namespace has:\n%s", left)
		}
		return nil
	}))
}

// waitSettled waits until a rollout takes the Cinder for healthy, without a change.
func (f *fixture) waitSettled(t *testing.T) {
	t.Helper()
	f.waitReady(t)
	f.lab.WaitFor(t, timeout, f.cinder, harness.UpToDate(v1alpha1.ReasonUpToDate), harness.Want{Type: v1alpha1.ConditionServicesUp, Status: metav1.ConditionTrue})
}

// rollOutWeigher sets the weigher, or removes it if it is empty. After the verdict of the rollout, the Cinder must be Ready, and have
// no volume and no type of the test.
func (f *fixture) rollOutWeigher(t *testing.T, rollout *v1alpha1.CinderRollout, weigher string, phase v1alpha1.RolloutPhase, message string) {
	t.Helper()
	began, earlier, value := time.Now(), "", "null"
	if change := f.status(t).Change; change != nil {
		earlier = change.ID
	}
	if weigher != "" {
		value = `"` + weigher + `"`
	}
	f.kubectl(t, "patch", "cinder", f.cinder.Name, "--type=merge", "--patch", `{"spec":{"extraConfig":{"DEFAULT":{"scheduler_default_weighers":`+value+`}}}}`)
	f.lab.WaitRollout(t, rollout, "judges the weigher "+value, func(s *v1alpha1.CinderRolloutStatus) bool {
		for _, c := range s.Cinders {
			if c.Name == f.cinder.Name && c.Change != earlier {
				return c.State == v1alpha1.RolloutCinderUpdated || c.State == v1alpha1.RolloutCinderFailed
			}
		}
		return false
	})
	got := meta.FindStatusCondition(rollout.Status.Conditions, v1alpha1.ConditionReady).Message
	t.Logf("with the weigher %s, the rollout is %s after %s: %s", value, rollout.Status.Phase, time.Since(began).Round(time.Second), got)
	if rollout.Status.Phase != phase || !strings.Contains(got, message) {
		t.Errorf("want %s with %q; its Cinders are %+v", phase, message, rollout.Status.Cinders)
	}
	f.waitSettled(t)
	for _, path := range []string{"volumes?all_tenants=1", "types?is_public=false"} {
		var list any
		_, err := f.api.Get(t.Context(), f.api.ServiceURL(path), &list, nil) //nolint:bodyclose // Get closes it
		if err != nil || strings.Contains(fmt.Sprint(list), "cinder-operator-test") {
			t.Errorf("%s has %v; the error is %v", path, list, err)
		}
	}
}
