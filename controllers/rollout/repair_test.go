// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestDecide_ARepairIsNoWayPastTheCanary(t *testing.T) {
	// b1 has got its change with apply-now, and its check has failed.
	failRegion := func(f *fleet, fields string) {
		f.edit("b1", fields)
		f.checkOf("b1", checkFails)
		f.want(stopped, "")
	}
	commit := func(f *fleet, names, fields string) {
		f.edit(names, fields)
		f.checkOf("b1", checkEnded)
		f.wait(settle)
	}
	tell(t, []story{
		{"the same fields skip the wave", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			failRegion(f, "host=bad")
			commit(f, "a1 b1", "host=good")
			f.want(stopped, "b1")
		}},
		{"more fields wait, also after a second edit, until the services are down", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			failRegion(f, "host=bad")
			commit(f, "a1 b1", "debug=on")
			f.want(stopped, "")
			f.wantMessage("so it waits for its wave: an earlier wave has not ended")
			commit(f, "a1 b1", "debug=more")
			f.want(stopped, "")
			f.health("b1", isFalse, isFalse)
			f.want(stopped, "b1")
		}},
		{"more fields pass the stop if no earlier wave has a change", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			failRegion(f, "host=bad")
			commit(f, "b1", "debug=on")
			f.want(stopped, "b1")
		}},
		{"a new release is no repair, also if the services are down", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			failRegion(f, "host=bad")
			commit(f, "b1", "openStackRelease=2026.2")
			f.health("b1", isFalse, isFalse)
			f.want(stopped, "")
			f.wantMessage("brings a new release, so it is no repair")
			commit(f, "b1", "openStackRelease= host=good")
			f.want(stopped, "b1")
		}},
		{"a corrected upgrade waits for the canary", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1", "openStackRelease=2026.2 image=bad")
			failRegion(f, "openStackRelease=2026.2 image=bad")
			commit(f, "a1 b1", "image=good")
			f.want(stopped, "")
			f.resume()
			f.want(progressing, "a1")
		}},
		{"the corrected upgrade of the canary passes the stop", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.hold("a1 b1", "openStackRelease=2026.2 image=bad", checkFails)
			f.edit("a1 b1", "image=good")
			f.check(checkEnded)
			f.wait(settle)
			f.want(stopped, "a1")
		}},
	})
}
