// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// beginRun forgets the results of the last run when a change arrives at a rollout that has nothing to do.
func (d *decision) beginRun() {
	if d.status.Waiting+d.status.Updating > 0 || d.status.StopID != "" {
		return
	}
	if !slices.ContainsFunc(d.members, func(m *member) bool { return m.hasNewChange() && !d.endedEarlier(m) }) {
		return
	}
	// A waiting change must not gain evidence only because a new run forgets the old one. Example: canary has reverted
	// an image, and a paused Cinder of prod still waits with it. In the new run, canary looks unchanged and healthy.
	for _, w := range d.waves {
		w.collectEvidence()
	}
	for _, m := range d.members {
		if m.is(skipped) && m.change.Waits() {
			_, w := d.missingEvidence(m)
			lacksEvidence := w != nil && w.changed
			m.mark(leftOver, m.has(leftOver) || lacksEvidence)
		}
	}
	for _, m := range d.members {
		if m.endsWithRun() {
			m.set(past, whyNone, d.now)
		}
		if !m.recorded || m.State == past {
			m.rows = nil
		}
	}
	for _, w := range d.waves {
		w.changed = false
	}
	d.status.Run = d.newRun()
}

// restoreChanged copies the field changed of each wave from the last status. Example: canary has changed, and an
// administrator renames it to first. Each wave with a new name then counts as changed.
func (d *decision) restoreChanged() {
	if d.operatorUpdate() {
		return // an update cannot be reverted for one Cinder; it disappears only when another restart has applied it
	}
	changed := map[string]bool{}
	renamed := false
	for _, old := range d.status.Waves {
		changed[old.Name] = old.Changed
		removed := old.Changed && !slices.ContainsFunc(d.waves, func(w *wave) bool { return w.Name == old.Name })
		renamed = renamed || removed
	}
	for _, w := range d.waves {
		was, known := changed[w.Name]
		mayBeRenamed := !known && renamed
		w.changed = was || mayBeRenamed
	}
}

func (d *decision) newRun() *v1alpha1.RolloutRun {
	return &v1alpha1.RolloutRun{StartTime: metav1.NewTime(d.now.Truncate(time.Second))}
}

// continueRun opens the last run again, because a Cinder that was skipped or has failed in it is back.
func (d *decision) continueRun() {
	s := &d.status
	if s.Run != nil {
		return
	}
	s.Run = d.newRun()
	if s.LastRun != nil {
		s.Run.StartTime, s.Run.FirstFailure = s.LastRun.StartTime, s.LastRun.FirstFailure
	}
}

// noteFailure keeps the first failure of the run.
func (d *decision) noteFailure(m *member) {
	d.continueRun()
	if d.status.Run.FirstFailure == "" {
		d.status.Run.FirstFailure = failureOf(m, fmt.Sprintf("%s (%s)", reasons[m.Why], m.symptom()))
	}
}

func failureOf(m *member, reason string) string {
	return fmt.Sprintf("Cinder %s/%s has failed: %s", m.cinder.Namespace, m.cinder.Name, reason)
}

// reportRun updates status.run, and moves it to status.lastRun when the run has ended. The counts of the next status
// must be set before.
func (d *decision) reportRun() {
	s := &d.status
	busy := s.Waiting+s.Updating > 0 || s.StopID != ""
	switch {
	case busy:
		d.continueRun()
		return
	case s.Run == nil:
		return
	case s.Run.FirstFailure != "":
	case len(d.members) == 0:
		s.Run = nil // the Cinders are deleted, or follow another rollout
		return
	case s.Updated == 0 && s.Skipped > 0:
		return // all changes are skipped so far, so the run stays open
	}
	s.LastRun, s.Run = s.Run, nil
	s.LastRun.EndTime = new(metav1.NewTime(d.now.Truncate(time.Second)))
	s.LastRun.RolloutCounts = s.RolloutCounts
	switch {
	case s.LastRun.FirstFailure != "":
		s.LastRun.Result = v1alpha1.RolloutHadFailures
	case slices.ContainsFunc(d.members, (*member).keepsAChange):
		s.LastRun.Result = v1alpha1.RolloutSucceeded
	default:
		s.LastRun.Result = v1alpha1.RolloutReverted
	}
}

// keepsAChange reports whether the Cinder has had a change in this run, and has not reverted all of it.
func (m *member) keepsAChange() bool {
	kept := func(r row) bool { return !r.reverted() }
	if !m.recorded || m.State == past || m.change == nil {
		return false
	}
	rows := m.followedRows()
	return len(rows) == 0 || slices.ContainsFunc(rows, kept)
}

// endsWithRun reports whether a new run forgets the result of the Cinder. A failure stays while it needs its repair.
func (m *member) endsWithRun() bool {
	if !m.is(failed) {
		return m.is(updated)
	}
	if !m.hasNewChange() {
		return !m.change.Waits()
	}
	return m.change.Waits() && m.recovered() && checkFailure(m.change) == whyNone
}
