// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// checkFailures maps the condition reason of a failed check to the reason in the record.
var checkFailures = map[string]why{
	v1alpha1.ReasonImageCheckFailed:     whyImageCheck,
	v1alpha1.ReasonImageReleaseMismatch: whyImageCheck,
	v1alpha1.ReasonDataCheckFailed:      whyDataCheck,
	v1alpha1.ReasonDBBackupFailed:       whyDBBackup,
}

// checkFailure says which due check has failed, if any.
func checkFailure(change *v1alpha1.ChangeStatus) why {
	for _, w := range change.DueChecks() {
		if w.Check.Failed {
			return checkFailures[w.Reason]
		}
	}
	return whyNone
}

// releaseHeld reports whether the requested OpenStack release cannot be installed, for example because it is a
// downgrade. A change that waits only for a check has the state UpgradeHeld too, so waitsFor decides. Operators up to
// 0.4.0 write no waitsFor.
func (m *member) releaseHeld() bool {
	if !m.in(v1alpha1.ChangeUpgradeHeld) {
		return false
	}
	isRelease := func(w v1alpha1.ChangeWait) bool { return w.Reason == v1alpha1.ReasonUpgradeHeld }
	return len(m.change.WaitsFor) == 0 || slices.ContainsFunc(m.change.WaitsFor, isRelease)
}

// watchChecks updates the member from the checks of its waiting change. It returns true if the checks decide the state
// of the member, so that the caller must not change it.
func (d *decision) watchChecks(m *member) bool {
	failure := checkFailure(m.change)
	// An edit that does not fix the failed check is no new failure until it has a go-ahead. Example: the image check has
	// failed, and a user edits only an option.
	failedBefore := m.has(early) && !m.has(goAhead)
	switch {
	case m.State == failed:
		// The member keeps a go-ahead, because a backup of the database is repeated only with one.
		if m.has(goAhead) || failure != whyNone || m.away != whyNone {
			return true
		}
		m.mark(repair, true)
		return false
	case m.has(unhealthy), len(m.change.DueChecks()) == 0:
		return false
	case failure != whyNone && !failedBefore:
		d.failCheck(m, failure)
		return true
	case !m.has(goAhead), m.away != whyNone, d.halts(m):
		return false
	}
	// The deadline runs on when the window closes. Otherwise a short window would hide a check that hangs.
	if m.Why != whyChecking {
		m.mark(late, false)
		m.State, m.Why, m.Since = updating, whyChecking, unix(d.now)
	}
	if d.reached(m.since().Add(m.wave.deadline)) && d.warm(m.wave) {
		d.failCheck(m, whyCheckDeadline)
	}
	return true
}

func (d *decision) failCheck(m *member, w why) {
	m.mark(retry, !m.neededFix())
	m.mark(failedCheck, true)
	d.fail(m, w)
}

// beginAfterCheck is called when a change begins after its check has failed. The change counts as a repair, so its
// success ends the stop.
//
// After a resume it counts as an ordinary change. Example: an administrator accepts a failed image check, and the change
// then breaks the API. That is a new failure, and stops the rollout again.
func (m *member) beginAfterCheck() {
	m.mark(repair, !m.has(accepted))
	m.mark(accepted|failedCheck, false)
}
