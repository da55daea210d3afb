// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

const (
	// longestWait is how long later waves wait for a window, or for running work. It covers a weekly window.
	longestWait = 8 * 24 * time.Hour
	// unhealthySlotTime is how long a Cinder that was unhealthy before keeps its slot. Its change may never end.
	unhealthySlotTime = 5 * time.Minute
	// lateSlotTime is how long a Cinder keeps its slot after its go-ahead has expired. It may have used the
	// go-ahead in the last moment, and its status shows that only later.
	lateSlotTime = time.Minute
)

// advance brings the record of one Cinder up to date with its status. It gives no go-ahead.
func (d *decision) advance(m *member) {
	wasFailed := m.is(failed)
	d.advanceChange(m)
	m.noteFailedValues()
	hasResult := m.is(updated) || m.is(failed) || m.is(past)
	passedOver := m.is(skipped) && m.away == whyNone
	ended := hasResult || passedOver
	// A second repair need not wait for the result of the first one.
	repairs := m.isRepair() && m.unrepaired() && !m.is(failed)
	// A failed check stops the rollout at once. Example: a commit changes two backends. One has passed its check and
	// soaks, and the check of the other one fails.
	failsNext := checkFailure(m.next) != whyNone && !m.has(unhealthy)
	mayFollow := ended || repairs || failsNext
	if m.next == nil || !mayFollow {
		m.noteNext()
		return
	}
	isRemainder := len(m.next.DueChecks()) > 0 && !m.is(failed) && !m.neededFix()
	m.follow(m.next)
	m.next = nil
	d.advanceChange(m)
	m.noteFailedValues()
	m.mark(early, m.has(repair) && !repairs && !wasFailed)
	m.mark(retry, m.has(retry) || isRemainder)
}

func (m *member) noteFailedValues() {
	if m.is(failed) && !m.hasFailed {
		m.hasFailed, m.failedWith = true, m.unprovenValues()
	}
}

func (d *decision) advanceChange(m *member) {
	arrives := m.hasNewChange()
	switch {
	case arrives:
		d.startOver(m)
	case m.change != nil:
	case !m.has(follows) || m.State == updated || m.State == past:
		if m.has(begun) {
			m.keepRows()
		} else if m.unrepaired() {
			d.repaired = true // the Cinder has never run the failed change
		}
		d.noteValues(m)
		m.record, m.recorded = record{Cinder: m.Cinder}, false
		return
	}
	if m.State != past {
		d.noteValues(m)
	}
	if arrives || m.change.Waits() {
		m.noteRequests()
	}
	// If the rollout has not seen the change wait, the flag unhealthy is only a guess, and a healthy Cinder corrects it.
	// An updated member keeps the flag, because it has had no soak.
	guessed := arrives || d.predatesRollout(m)
	if guessed && m.State != updated && m.healthy() {
		m.mark(unhealthy, false)
	}
	if m.change.Waits() {
		d.advanceWaiting(m)
	} else {
		d.advanceBegun(m)
	}
	// An old change does not mark the wave as changed. Example: a Cinder of canary has been paused since the last run,
	// or its check has failed then. An update of the operator always counts, because it is the same in each run.
	held := m.State == failed && m.has(failedCheck)
	stays := m.State == skipped || held
	ofThisRun := arrives || !stays || d.operatorUpdate()
	changes := m.State != past && ofThisRun
	m.wave.changed = m.wave.changed || changes
}

func (d *decision) predatesRollout(m *member) bool {
	return m.change != nil && m.change.Since.Before(&d.rollout.CreationTimestamp)
}

func (d *decision) noteValues(m *member) {
	if takenBack := m.updateRows(); takenBack && !d.operatorUpdate() {
		d.endWaivers(m.wave)
	}
}

// startOver replaces the record with that of the new change, which has no go-ahead and no approval.
func (d *decision) startOver(m *member) {
	old, next := m.record, record{Cinder: m.Cinder, Change: changeDigest(m.change.ID), Since: unix(d.now)}
	switch {
	case d.endedEarlier(m):
		next.State, next.Flags = past, begun
	case !m.recorded:
		// If the change is older than the rollout, the earlier health is unknown. The Cinder counts as unhealthy until
		// the rollout sees it healthy.
		next.mark(unhealthy, d.predatesRollout(m))
	case old.State == updated || old.State == past:
	default:
		next.Flags = old.Flags & (unhealthy | follows | repair | accepted | late)
		begunHealthy := old.has(begun) && !old.has(unhealthy)
		next.mark(follows, old.has(follows) || begunHealthy)
		if old.has(repair) || old.State == failed {
			next.Flags |= repair | d.scopeOfRepair(m)
		}
		// If the Cinder has recovered, an edit does not turn its early change into a repair. Otherwise any edit would
		// let that change begin in a stopped rollout.
		next.mark(early, old.has(early) && !old.has(failedCheck) && m.recovered())
		if old.has(failedCheck) && checkFailure(m.change) != whyNone {
			next.mark(early|failedCheck, true) // the edit has repaired nothing
		}
		wasUpdating := old.has(begun) && old.State == updating
		switch {
		case wasUpdating && old.has(follows|unhealthy) && !m.change.Waits():
			// The first fix restarts the progress deadline, and further edits do not. Otherwise a user who edits a
			// broken Cinder every few minutes would keep it from ever failing.
			next.State, next.Since, next.Flags = updating, old.Since, next.Flags|begun|goAhead
		case !old.has(begun):
			// Edits must not extend the time for which later waves wait.
			next.Turn = old.Turn
			if old.has(unsettled) || old.State == skipped {
				next.State, next.Since = old.State, old.Since
			}
		}
	}
	if m.recorded && old.State != past {
		begunWithoutValues := len(m.values) == 0 && old.has(begun)
		unknown := len(m.rows) == 0 || begunWithoutValues
		next.mark(valuesLost, old.has(valuesLost) || unknown)
		// These flags survive an edit: the rollout does not know the bad value, so it cannot tell whether the edit
		// removed it.
		next.Flags |= old.Flags & (suspect | leftOver)
	}
	if old.has(begun) {
		m.keepRows()
	}
	if next.has(follows) && !old.has(follows) {
		d.endWaivers(m.wave)
	}
	m.record, m.recorded = next, true
}

func (d *decision) advanceWaiting(m *member) {
	m.mark(begun, false)
	if !m.has(follows) && !m.unrepaired() {
		m.mark(unhealthy, m.unhealthyBefore(d.now))
	}
	if d.watchChecks(m) {
		return
	}
	if m.State == updating && m.mayBegin() && !d.halts(m) {
		if !m.has(late) {
			d.expireGoAheadIfLate(m)
		}
		if !m.has(late) || !d.reached(m.since().Add(lateSlotTime)) {
			return
		}
	}
	// Withdraw the unused go-ahead. Example: the window has closed. When it opens again, other Cinders may use all
	// slots.
	m.mark(goAhead, false)
	switch {
	case m.away != whyNone:
		m.set(skipped, m.away, d.now)
	case m.has(late):
		m.set(skipped, whyLate, d.now)
	case m.in(v1alpha1.ChangeWaitingForWindow) && m.Turn != 0 && d.reached(m.turnEnd()):
		m.set(skipped, whyLongWindow, d.now)
	default:
		m.set(waiting, whyNone, d.now)
		if m.change.Since.After(d.newest) {
			d.newest = m.change.Since.Time
		}
	}
}

// expireGoAheadIfLate takes back a go-ahead that the Cinder has not used in time.
func (d *decision) expireGoAheadIfLate(m *member) {
	end := m.since().Add(m.wave.deadline)
	if m.in(v1alpha1.ChangeWaitingForIdle) || m.Why == whyIdle {
		m.Why, m.Turn = whyIdle, cmp.Or(m.Turn, m.Since)
		if !d.crowded {
			end = m.turnEnd()
		}
	}
	if d.reached(end) && d.warm(m.wave) {
		m.mark(goAhead, false)
		m.mark(late, true)
		m.Why, m.Since = whyLate, unix(d.now)
	}
}

func (m *member) turnEnd() time.Time { return time.Unix(int64(m.Turn), 0).Add(longestWait) }

// mayBegin reports whether the Cinder would use a go-ahead now, to run its checks or to begin its change.
func (m *member) mayBegin() bool {
	if m.away != whyNone {
		return false
	}
	return m.in(v1alpha1.ChangeWaitingForWave) || m.in(v1alpha1.ChangeWaitingForIdle) || m.in(v1alpha1.ChangeUpgradeHeld)
}

// halts reports whether a stop or a suspension keeps the change from beginning. A stop lets a repair pass.
func (d *decision) halts(m *member) bool {
	if m.wave.suspended {
		return true
	}
	return d.stopped() && !m.isRepair()
}

func (d *decision) advanceBegun(m *member) {
	if !m.has(begun) {
		if m.has(failedCheck) || m.State == failed {
			m.beginAfterCheck()
		}
		m.Flags = m.Flags&^(late|unsettled|suspect|leftOver|waived|early|addsRelease) | begun | goAhead
		m.State, m.Why, m.Since = updating, whyNone, unix(d.now)
	}
	if m.State == past || m.State == updated {
		return
	}
	m.requestTest()
	switch {
	case m.State == failed:
		if !m.has(accepted) || !m.works() || m.failsRequests() {
			return
		}
		m.set(soaking, whyNone, d.now)
	case m.away == whyPaused && m.State == updating && !m.has(unhealthy):
		// The Cinder is not skipped, and its deadline keeps running. Example: a user pauses canary because the change
		// broke it. A skip would stop prod from waiting for canary.
	case m.away != whyNone:
		m.set(skipped, m.away, d.now)
		return
	}
	if d.operatorUpdate() && m.otherInProgress() && !m.has(repair) {
		// A tenant's change of the specs runs at the same time. If it breaks the Cinder, the update of the operator must
		// not stop for the whole fleet.
		m.mark(unhealthy, true)
	}
	if m.has(unhealthy) {
		switch {
		case m.applied():
			m.set(updated, whyUnhealthy, d.now)
		case m.State != updating || d.reached(m.since().Add(min(m.wave.deadline, unhealthySlotTime))):
			m.set(skipped, whyUnhealthy, d.now)
		}
		return
	}
	observable := m.Why != whyNoReport || m.healthy()
	if m.State == skipped && observable {
		m.set(updating, whyNone, d.now)
	}
	if m.State == updating {
		d.watchChange(m)
	}
	if m.State == soaking {
		d.watchSoak(m)
	}
}

func (d *decision) watchChange(m *member) {
	switch {
	case m.works():
		m.set(soaking, whyNone, d.now)
	case m.testResult() == metav1.ConditionFalse:
		d.fail(m, whyTestFailed)
	case m.jobFailure() != whyNone && !m.has(follows): // with follows, the Job may belong to the earlier change
		d.fail(m, m.jobFailure())
	case m.applied() && m.volumeTypes().Status == metav1.ConditionFalse:
		d.fail(m, whyVolumeTypes)
	case d.reached(m.since().Add(m.wave.deadline)) && d.warm(m.wave):
		d.fail(m, m.whyOverdue())
	case m.has(testRequested):
		m.Why = whyTesting
	}
}

// whyOverdue says what the Cinder lacks at the progress deadline.
func (m *member) whyOverdue() why {
	switch {
	case !m.applied() || m.ready().Status != metav1.ConditionTrue:
	case m.lacksLoadBalancer():
		return whyLoadBalancer
	case m.healthy():
		return whyTestDeadline
	}
	return whyDeadline
}

func (d *decision) watchSoak(m *member) {
	at, broken := m.brokenAt()
	switch {
	case broken && !m.otherInProgress() && d.reached(at):
		d.fail(m, whySoak)
	case m.failsRequests() && !m.otherInProgress():
		d.fail(m, whyRequests)
	case m.testResult() == metav1.ConditionFalse:
		d.fail(m, whyTestFailed)
	case !d.reached(m.soakEnd()) || !d.warm(m.wave):
	case m.healthy() && m.testResult() == metav1.ConditionTrue:
		m.set(updated, whyNone, d.now)
		d.repaired = d.repaired || m.has(repair)
		d.forgetFailedValues(m)
	case !broken && d.reached(m.soakEnd().Add(m.wave.deadline)), d.reached(m.soakEnd().Add(longestWait)):
		m.set(skipped, whyNoReport, d.now)
	}
}

func (m *member) soakEnd() time.Time { return m.since().Add(m.wave.soak) }

func (d *decision) fail(m *member, w why) {
	m.set(failed, w, d.now)
	d.noteFailure(m)
	if !m.has(accepted) {
		d.endWaivers(m.wave)
	}
	d.newFailure = d.newFailure || !m.has(accepted)
}
