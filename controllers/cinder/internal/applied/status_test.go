// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package applied

import (
	"testing"
	"time"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
)

func TestShowChanges_SetsUpToDate(t *testing.T) {
	in := func(state v1alpha1.ChangeState, changed ...string) *change.Change {
		waits := []v1alpha1.ChangeWait{{Reason: string(state), Message: "a reason"}}
		return &change.Change{ID: "abc", State: state, Changed: changed, Restarts: []string{"api"}, WaitsFor: waits}
	}
	const command = ", run: kubectl annotate cinder block -n openstack --overwrite " + v1alpha1.AnnotationApplyNow + "=abc"
	for name, c := range map[string]struct {
		record          change.Record
		reason, message string
	}{
		"all is applied": {change.Record{Change: in(v1alpha1.ChangeApplied)}, v1alpha1.ReasonUpToDate, "no change waits"},
		"a change waits": {
			change.Record{Change: in(v1alpha1.ChangeWaitingForWindow, "spec.api")}, string(v1alpha1.ChangeWaitingForWindow),
			"the change of spec.api will restart api, and waits: a reason; to apply it now" + command,
		},
		"an upgrade waits": {
			change.Record{Change: in(v1alpha1.ChangeWaitingForWave, "spec.openStackRelease")}, string(v1alpha1.ChangeWaitingForWave),
			"the change of spec.openStackRelease will restart api, and waits: a reason; to apply it now, and begin the upgrade with it" + command,
		},
		"no command helps, and an update runs": {
			change.Record{Change: in(v1alpha1.ChangeUpgradeHeld), Update: in(v1alpha1.ChangeInProgress)}, string(v1alpha1.ChangeUpgradeHeld),
			"a change of the specs will restart api, and waits: a reason. Also, the update of the operator is in progress, and restarts api",
		},
	} {
		cr := &v1alpha1.Cinder{Namespace: "openstack", Name: "block"}
		showChanges((&pass.Env{Now: time.Now}).NewPass(cr, nil), &c.record)
		if got := cr.Status.Conditions[0]; got.Reason != c.reason || got.Message != c.message {
			t.Errorf("%s: UpToDate is %s: %s", name, got.Reason, got.Message)
		}
	}
}
