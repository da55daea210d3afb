// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/placement"
)

// settleLimit limits how long other arriving changes delay a change, as a multiple of settleTime. Example: with a
// settleTime of 5 minutes, the delay ends after 15 minutes.
const settleLimit = 3

// trials summarizes which changes of this run have succeeded, and which are in progress.
type trials struct {
	// proven is true if a change has succeeded. provenImages has the images that have succeeded in this wave or an
	// earlier one.
	proven       bool
	provenImages map[string]bool
	// trying has the images of the Cinders that change or soak.
	trying map[string]bool
	// quiet is true if no change is in progress or about to begin. Only then does a late Cinder get another go-ahead.
	quiet bool
}

func (d *decision) trials() *trials {
	e := &trials{provenImages: map[string]bool{}, trying: map[string]bool{}}
	for _, m := range d.members {
		switch {
		case m.is(updating), m.is(soaking):
			e.trying[m.image()] = true
		case m.is(updated) && !m.has(unhealthy):
			// A successful fix or revert does not prove that the original change is good, and other Cinders still wait
			// with it.
			e.proven = e.proven || !m.has(follows)
		}
	}
	e.quiet = len(e.trying) == 0 && !slices.ContainsFunc(d.members, func(m *member) bool { return m.is(waiting) && m.mayBegin() })
	return e
}

// allows reports whether the change may begin while others are in progress. The first change of a run must succeed
// alone, and so must the first change with each image.
//
// Example: with a maxConcurrent of 3, one Cinder gets the new image first. After its soak, three change at a time.
func (e *trials) allows(m *member) bool {
	switch {
	case m.setsImage() && e.provenImages[m.image()]:
		return true
	case !e.proven:
		return len(e.trying) == 0
	}
	return !m.setsImage() || !e.trying[m.image()]
}

// approvalFor says why a waiting change needs an approval, if it does.
func (d *decision) approvalFor(m *member) why {
	switch missing, _ := d.missingEvidence(m); {
	case missing != whyNone:
		return missing
	case d.skipsWave(m), m.has(approved):
	case m.approvals().NewImage:
		return whyImage
	case placement.RequiresApproval(m.wave.RolloutWave):
		return whyApproval
	}
	return whyNone
}

// approvals returns the causes for an approval that the plan knows too.
func (m *member) approvals() placement.Approvals {
	earlier := make([]placement.Trial, len(m.wave.earlier))
	for i, w := range m.wave.earlier {
		earlier[i] = placement.Trial{Wave: w.Name, Cinders: len(w.members), Images: w.images}
	}
	return placement.ApprovalsFor(m.cinder, m.change.Changed, earlier)
}

// imagesOf returns Trial.Images for a wave.
func (d *decision) imagesOf(w *wave) (images map[string]bool) {
	for _, m := range w.members {
		present := m.away == whyNone && !m.is(skipped)
		counts := d.expectedBack(m) || m.failing() || present
		if counts && images == nil {
			images = map[string]bool{}
		}
		if present && !m.failing() && m.runsImage() {
			images[m.image()] = true
		}
	}
	return images
}

// giveGoAheads walks through the waves, lets changes begin, and notes why the other changes wait.
func (d *decision) giveGoAheads() {
	for _, w := range d.waves {
		w.collectEvidence()
	}
	d.withdrawGoAheads()
	e := d.trials()
	// A Cinder without its TargetCluster may belong to the first wave, so later waves wait for it.
	if slices.ContainsFunc(d.members, func(m *member) bool { return m.away == whyNoCluster && d.expectedBack(m) }) {
		d.current = d.waves[0]
	}
	var toApprove []*member
	for _, w := range d.waves {
		for _, m := range w.members {
			if m.is(updated) && !m.has(unhealthy) && m.runsImage() {
				e.provenImages[m.image()] = true
			}
		}
		behind := d.current != nil
		holds, unapproved := d.decideWave(w, behind, e)
		if holds && !behind {
			d.current = w
		}
		asksFirst := d.approving == nil || d.current == w
		if len(unapproved) > 0 && asksFirst {
			d.approving, toApprove = w, unapproved
		}
		w.images = d.imagesOf(w)
	}
	d.status.ApprovalID = ""
	if len(toApprove) > 0 {
		var ids strings.Builder
		for _, m := range toApprove {
			missing, _ := d.missingEvidence(m)
			m.mark(named, true)
			m.mark(withoutEvidence, missing != whyNone)
			fmt.Fprintln(&ids, m.cinder.UID, m.change.ID, m.has(withoutEvidence))
		}
		d.status.ApprovalID = shortID(string(d.rollout.UID) + ids.String())
	}
}

// withdrawGoAheads takes back the unused go-aheads of the changes that have lost their evidence.
func (d *decision) withdrawGoAheads() {
	for _, m := range d.members {
		if !m.is(updating) || !m.change.Waits() {
			continue
		}
		if missing, _ := d.missingEvidence(m); missing != whyNone {
			m.mark(goAhead, false)
			m.set(waiting, whyNone, d.now)
		}
	}
}

// decideWave reports whether later waves wait for this one, and returns the changes that can be approved now.
func (d *decision) decideWave(w *wave, behind bool, e *trials) (holds bool, unapproved []*member) {
	var candidates, alsoNamed []*member
	for _, m := range w.members {
		if !m.recorded {
			continue
		}
		if m.change.Waits() && d.halts(m) {
			m.Turn = 0
		}
		switch m.State {
		case updating, soaking:
			holds = holds || !m.has(unhealthy) || !m.has(begun)
		case skipped:
			holds = holds || d.expectedBack(m)
			switch {
			case !m.change.Waits():
			case m.Why != whyLate || !m.mayBegin():
				if d.approvalFor(m) != whyNone {
					alsoNamed = append(alsoNamed, m)
				}
			case d.halts(m) || behind:
			case d.approvalFor(m) != whyNone:
				unapproved = append(unapproved, m)
			case e.quiet:
				m.mark(goAhead, true)
				e.quiet = false
			}
		case waiting:
			approval := d.approvalFor(m)
			m.mark(unsettled, !d.skipsWave(m) && !d.reached(d.settledAt(m)))
			restless := m.has(unsettled) && d.reached(m.since().Add(settleLimit*w.settle))
			// Some changes do not block later waves. Example: a tenant sets an image that no earlier wave runs. Later
			// waves need not wait, because that image needs an approval there too.
			holdsOthers := !restless && approval != whyImage && approval != whySuspect
			holds = holds || holdsOthers
			m.Why = d.obstacle(m, behind, approval)
			switch m.Why {
			case whyNone:
				candidates = append(candidates, m)
			case whyWindow:
				m.Turn = cmp.Or(m.Turn, unix(d.now))
				d.reached(m.turnEnd())
			case approval:
				unapproved = append(unapproved, m)
			}
		}
	}
	d.fillSlots(w, candidates, e)
	if len(unapproved) > 0 {
		unapproved = append(unapproved, alsoNamed...)
	}
	return holds, unapproved
}

// obstacle says what a change waits for, apart from a slot.
func (d *decision) obstacle(m *member, behind bool, approval why) why {
	switch {
	case d.halts(m) && d.stopped():
		return whyStopped
	case d.halts(m):
		return whySuspended
	case m.has(unsettled):
		return whySettling
	case behind && !d.skipsWave(m):
		return whyEarlierWave
	case approval != whyNone:
		return approval
	case !m.mayBegin():
		return whyWindow
	}
	return whyNone
}

func (d *decision) fillSlots(w *wave, candidates []*member, e *trials) {
	// Healthy Cinders go first, because only they can show that the change is good.
	slices.SortStableFunc(candidates, func(a, b *member) int { return cmp.Compare(a.Flags&unhealthy, b.Flags&unhealthy) })
	free := w.Limit(len(w.members)) - count(w.members, func(m *member) bool { return m.is(updating) })
	hasSlot := func(m *member) bool { return free > 0 && e.allows(m) && d.warm(w) }
	for _, m := range candidates {
		if !d.skipsWave(m) && !hasSlot(m) {
			m.Why = whySlot
			continue
		}
		m.set(updating, whyNone, d.now)
		m.mark(goAhead, true)
		e.trying[m.image()] = true
		free--
	}
}

// settledAt returns the time at which no more changes are expected to arrive with that of the Cinder.
func (d *decision) settledAt(m *member) time.Time {
	quiet, latest := d.newest.Add(m.wave.settle), m.change.Since.Add(settleLimit*m.wave.settle)
	if quiet.After(latest) {
		return latest
	}
	return quiet
}

// expectedBack reports whether the cluster of a Cinder has been unavailable for less than settleTime. Later waves wait
// during that time. Example: the API server of canary restarts for a minute, and prod must not go first.
func (d *decision) expectedBack(m *member) bool {
	since := d.started
	switch {
	case m.away != whyUnreachable && m.away != whyNoCluster:
		return false
	case m.is(skipped):
		since = m.since()
	case m.away == whyUnreachable:
		since = m.condition(v1alpha1.ConditionReady).LastTransitionTime.Time
	}
	return !d.reached(since.Add(m.wave.settle))
}
