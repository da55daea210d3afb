// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"slices"
)

// missingEvidence returns the reason why a waiting change lacks evidence and needs an approval. It returns whyNone if
// the change has evidence, skips its wave, or is waived. If an earlier wave is the cause, it also returns that wave.
//
// Example: canary has reverted a new image, and a Cinder of prod still waits with it. The result is whyNoEvidence
// and the wave canary.
func (d *decision) missingEvidence(m *member) (why, *wave) {
	switch {
	case d.skipsWave(m), m.has(waived):
		return whyNone, nil
	case m.waitedElsewhere():
		return whyOtherRollout, nil
	case d.overlaps[d.claims.Key(m.cinder.Namespace)] != "":
		return whyOverlap, nil
	case m.isRepair(): // it may keep values of the failed change
	case m.has(suspect), d.hasFailedValue(m):
		return whySuspect, nil
	case m.has(leftOver):
		return whyNoEvidence, nil
	}
	empty := m.approvals().EmptyWave
	for _, w := range m.wave.earlier {
		if w.Name == empty {
			return whyEmptyWave, w
		}
		if lack := w.lacksEvidence(m.values); lack != whyNone {
			return lack, w
		}
	}
	return whyNone, nil
}

// waitedElsewhere reports whether the change has waited for another rollout before.
//
// Example: rollout A is stopped, and an administrator moves the namespace to rollout B. B must not start the change
// without an approval, because B does not know why A has stopped.
func (m *member) waitedElsewhere() bool {
	earlier := m.change.Rollout
	if earlier == nil {
		return false
	}
	another := earlier.UID != "" && earlier.UID != m.wave.source.UID
	return earlier.State != "" || another
}

// endWaivers clears the flag waived in all waves after w. It is called when a change in w fails, or is edited or
// reverted.
//
// Example: an administrator approves prod without evidence, and then canary fails. The approval was given before that
// failure, so prod needs a new one.
func (d *decision) endWaivers(w *wave) {
	for _, later := range d.waves {
		if slices.Contains(later.earlier, w) {
			for _, m := range later.members {
				m.mark(waived, false)
			}
		}
	}
}

// collectEvidence sets examples, fields and untried of the wave. Later waves compare their changes with them.
func (w *wave) collectEvidence() {
	w.examples, w.fields, w.untried = nil, map[uint32]bool{}, false
	for _, m := range w.members {
		for _, r := range m.rows {
			w.fields[r.Field] = true
		}
		succeeded := m.is(updated) && m.change != nil && !m.has(unhealthy)
		inRun := m.recorded && m.State != past
		if inRun && !succeeded && len(m.values) == 0 {
			w.untried = true
		}
		if m.away != whyNone || !m.healthy() || m.failsTest() {
			continue
		}
		if succeeded || !w.changed {
			w.examples = append(w.examples, m)
		}
	}
}

// lacksEvidence returns the reason why this wave is no evidence for a change of a later wave, or whyNone.
//
// Example: a change of prod only. No Cinder of canary has changed, so one healthy Cinder there is enough. If canary has
// changed too, one of its Cinders must have succeeded with its change.
func (w *wave) lacksEvidence(change values) why {
	switch {
	case !w.changed && len(w.examples) == 0:
		return whyUnhealthyWave
	case !w.changed:
		return whyNone
	case w.untried && len(change) == 0, !slices.ContainsFunc(w.examples, func(m *member) bool { return m.supports(change) }):
		return whyNoEvidence
	}
	// Each field that this wave changes too needs a success of its own. Example: in canary, Cinder a has succeeded with
	// a new image, and Cinder b with a new option is skipped. The success of a is no evidence for the option.
	for _, v := range change {
		tried := func(m *member) bool { return m.hasRow(v.field) && m.supports(change) }
		wasToTry := w.untried || w.fields[v.field]
		if wasToTry && !slices.ContainsFunc(w.examples, tried) {
			return whyNoEvidence
		}
	}
	return whyNone
}

// supports reports whether the success of this Cinder is evidence for a change of a later wave.
//
// Regions may have their own values, so another value in the same field counts. Example: canary has succeeded with the
// image eu/cinder:2, which supports us/cinder:2 in prod. But if canary has failed with tag 2 and was fixed with tag 3,
// it supports only tag 3.
func (m *member) supports(change values) bool {
	neededFix := m.neededFix()
	if neededFix && len(m.values) == 0 {
		return false
	}
	if m.has(valuesLost) && !m.values.cover(change) {
		return false
	}
	relevant := len(m.rows) == 0
	for _, r := range m.rows {
		same := change.sets(r.Field, r.To)
		mayTouch := len(change) == 0 || change.hasField(r.Field)
		withdrawn := r.Edited || r.reverted()
		switch {
		case same:
		case withdrawn && mayTouch:
			return false // for example, canary went from 1 to 2 and back to 1, and prod wants 2
		case r.reverted():
		case change.sets(r.Field, r.From) && !m.values.sets(r.Field, r.From):
			return false // for example, canary went from 1 to 2 and sets 1 in no other backend, and prod wants 1
		case neededFix && r.Base != r.To:
			return false // for example, canary needed an extra option to work, and prod does not set it
		}
		relevant = relevant || same || !r.reverted()
	}
	return relevant
}

func (d *decision) hasFailedValue(m *member) bool {
	return slices.ContainsFunc(d.failedValues, func(r row) bool { return m.values.sets(r.Field, r.To) })
}

// rememberFailure stores the values with which a Cinder has stopped the rollout. A later change with such a value needs
// an approval.
//
// At a new stop, the waiting values of the same fields count as failed too. Example: canary fails with the image
// eu/cinder:2 while prod waits with us/cinder:2. Both images are stored. After a failed check only the first one is
// stored, because prod runs the check on its own image.
func (d *decision) rememberFailure(broken *member, newStop bool) {
	for _, v := range broken.failedWith {
		d.addFailedValue(v, broken.wave)
	}
	if !newStop || broken.has(failedCheck) {
		return
	}
	for _, m := range d.members {
		if !m.change.Waits() || m.isRepair() {
			continue
		}
		related := len(m.values) == 0
		stored := !related
		for _, v := range m.values {
			if len(broken.failedWith) == 0 || broken.failedWith.hasField(v.field) {
				related = true
				stored = d.addFailedValue(v, broken.wave) && stored
			}
		}
		m.mark(waived, m.has(waived) && !related)
		m.mark(suspect, m.has(suspect) || !stored)
	}
}

// addFailedValue stores a failed value. It returns false if status.values already has maxFailedRows of them.
func (d *decision) addFailedValue(v value, w *wave) bool {
	if slices.ContainsFunc(d.failedValues, func(r row) bool { return r.Field == v.field && r.To == v.to }) {
		return true
	}
	if len(d.failedValues) >= maxFailedRows {
		return false
	}
	d.failedValues = append(d.failedValues, row{Failed: true, Field: v.field, To: v.to, Wave: uint16(slices.Index(d.waves, w))})
	return true
}

// forgetFailedValues is called when a Cinder has succeeded. It removes the values of that Cinder from the failed values,
// if they failed in the same wave or a later one.
//
// Example: an image has failed on one Cinder of canary, and then works on another one. The image is no longer suspect.
// It stays suspect if it works only after a fix has added an option.
func (d *decision) forgetFailedValues(m *member) {
	if m.neededFix() && !slices.ContainsFunc(m.rows, d.correctsFailedField) {
		return
	}
	index := slices.Index(d.waves, m.wave)
	d.failedValues = slices.DeleteFunc(d.failedValues, func(bad row) bool {
		return index <= int(bad.Wave) && slices.ContainsFunc(m.rows, func(r row) bool { return r.Field == bad.Field && r.To == bad.To })
	})
}

// correctsFailedField reports whether a fix has replaced or reverted the value of a field that has failed. Example:
// tag 2 has failed, and the fix sets tag 3.
func (d *decision) correctsFailedField(r row) bool {
	changed := r.Base != r.To || r.reverted()
	return r.Edited && changed && slices.ContainsFunc(d.failedValues, func(bad row) bool { return bad.Field == r.Field })
}
