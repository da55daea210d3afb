// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/restarts"
)

// edit is the way from the applied specs to the wanted ones, in one call of Decide.
type edit struct {
	*Input
	plan *Plan
	// applied is only a guess if known is false.
	applied Specs
	known   bool
	rollout *v1alpha1.ChangeRollout
}

// effect is what a step from one set of specs to another does.
type effect struct {
	restarts []string
	// harmless says that no user notices the step. invalid says why the specs cannot be rendered.
	harmless bool
	invalid  error
}

func (e *edit) effect(from, to Specs) (f effect) {
	if from.Revision() != to.Revision() {
		f.restarts, f.invalid = restarts.Of(from.Objects(e.Cinder), to.Objects(e.Cinder))
	}
	restartsKnown := e.known && f.invalid == nil
	if restartsKnown && !e.plan.CanWait {
		restartsKnown = !e.changedUnseen()
	}
	if !restartsKnown {
		f.restarts = slices.Sorted(maps.Values(e.Services))
	}
	// If the services are lost together with their specs, nothing restarts. But only the rollout knows whether the change is good.
	unproven := !e.known && e.rollout != nil
	f.harmless = unnoticed(f.restarts, from, to) && !unproven
	return f
}

// unnoticed reports whether no user notices a step. A change of the volume types restarts nothing, but users see it.
func unnoticed(restarts []string, from, to Specs) bool {
	return len(restarts) == 0 && equality.Semantic.DeepEqual(from.Cinder.VolumeTypes, to.Cinder.VolumeTypes) && !takesBackups(from, to)
}

// takesBackups reports whether a new target gets the new backups of a zone from the target without a zone.
func takesBackups(from, to Specs) bool {
	return len(from.BackupsOf("")) > 0 && slices.ContainsFunc(to.BackupZones(), func(zone string) bool { return len(from.BackupsOf(zone)) == 0 })
}

// choose writes the changes into the next record, and returns the specs of the plan.
func (e *edit) choose() *Specs {
	next := &e.plan.Record
	whole := e.effect(e.applied, e.Wanted)
	passed, checks := e.check(next, e.applied, e.Wanted)
	if needsNoWait := whole.harmless || next.Installing; needsNoWait && !e.UpgradeHeld() {
		next.dropWaitingChange()
		e.plan.Turn, e.plan.Due = true, atTurn(checks)
		return &passed
	}

	c := e.newChange(whole)
	s := e.situationOf(c, next.Installing || e.urgent(c, e.applied))
	var part effect
	if len(checks) > 0 {
		part = e.effect(e.applied, passed)
		// Nothing can restart until a person acts, so the wait for running work begins only after that.
		hasFailed := slices.ContainsFunc(atTurn(checks), func(c Check) bool { return c.Failed })
		if hasFailed && part.harmless {
			s.restartsNothing = true
		}
	}
	e.advance(c, s)
	e.plan.Turn = c.InProgress()
	if c.InProgress() && len(checks) == 0 {
		e.begin(c, next.Running())
		next.replaceChange(c)
		if next.RolloutOf != e.Cinder.UID {
			next.forgetRollout()
		}
		return &passed
	}
	e.holdFor(c, checks)
	next.replaceChange(c)

	specs := e.applied
	switch {
	case !e.known && c.State == v1alpha1.ChangeUpgradeHeld:
		e.plan.Incomplete = true // the steps hold the upgrade and wait for the checks themselves
		return new(e.Wanted)
	case !e.known:
		c.Note = "the specs that were applied last are unknown, so the operator repairs nothing until then, and cannot leave an upgrade out"
		return nil
	case e.plan.Turn && part.harmless:
		specs, c.Until = passed, nil
	case e.plan.Turn && c.Until == nil:
		e.split(c, passed, part)
		return &passed
	case whole.invalid != nil:
		c.Note = "the specs cannot be rendered: " + whole.invalid.Error()
	case !e.plan.Turn:
		specs = e.beginUrgentPart(c, passed)
	}
	specs = specs.WithHarmlessBackends(e.Cinder, passed)
	c.describe(specs, e.Wanted)
	return &specs
}

// newChange returns the change to the wanted specs, without a state.
func (e *edit) newChange(whole effect) *Change {
	next, shown := &e.plan.Record, e.Cinder.Status.Change
	c := e.nextChange(next.Change, shown, e.Wanted.Revision())
	c.Restarts, c.Rollout = whole.restarts, e.unlessForgotten(e.rollout, c.ID)
	if running := next.Running(); running != nil && e.isNew(c) {
		c.AfterFailure = running.Fault
	}
	switch {
	case e.known:
		c.describe(e.applied, e.Wanted)
	case shown.Waits() && shown.ID == c.ID:
		c.Changed, c.Values = shown.Changed, shown.Values
	}
	return c
}

func (e *edit) situationOf(c *Change, urgent bool) situation {
	s := situation{urgent: urgent, hasRollout: c.Rollout != nil, restartsNothing: len(c.Restarts) == 0}
	if e.UpgradeHeld() {
		s.upgradeHold, s.checking = e.Upgrade.Message, e.Upgrade.Pending()
	}
	if c.Rollout != nil {
		s.wave = e.goAheadFor(c, e.ChangeGoAhead)
	}
	return s
}

// holdFor adds the checks to what a change waits for. A check that has had its turn keeps its condition when the window closes.
func (e *edit) holdFor(c *Change, checks []Check) {
	turnSince := c.TurnSince
	c.TurnSince = metav1.Time{}
	if e.plan.Turn {
		checks, c.State, c.TurnSince = atTurn(checks), v1alpha1.ChangeUpgradeHeld, turnSince
		// One check can follow another one, such as that of a storage after that of the database.
		if turnSince.IsZero() || len(checks) < len(valueOf(e.Record.Change).Due) {
			c.TurnSince = metav1.NewTime(e.Now.Truncate(time.Second))
		}
		// After a stop, the part that has passed must begin before the services start.
		if end := c.TurnSince.Add(e.CheckWait); end.After(e.Now) && !e.Down() && slices.ContainsFunc(checks, func(c Check) bool { return c.Runs }) {
			c.Until = new(metav1.NewTime(end))
		}
	}
	for _, check := range checks {
		if !check.waits() {
			continue
		}
		shown := &v1alpha1.ChangeCheck{Object: check.Object, Failed: check.Failed}
		if e.plan.Turn || slices.Contains(valueOf(e.Record.Change).Due, check.ID) {
			shown.Condition, c.Due, e.plan.Due = check.Condition, append(c.Due, check.ID), append(e.plan.Due, check)
		}
		c.WaitsFor = append(c.WaitsFor, v1alpha1.ChangeWait{Reason: check.Reason, Message: check.Message, Check: shown})
	}
	sortWaits(c.WaitsFor)
}

// split begins the part of a change that has passed its checks. That part keeps the ID, for which the rollout has given its
// go-ahead. The rest becomes a new change.
func (e *edit) split(rest *Change, passed Specs, f effect) {
	part := &Change{Revision: passed.Revision()}
	part.ID, part.Since, part.Rollout, part.Restarts = rest.ID, rest.Since, rest.Rollout, f.restarts
	part.describe(e.applied, passed)
	e.begin(part, e.plan.Record.Running())
	e.plan.Record.Previous = part

	if e.annotated(v1alpha1.AnnotationApplyNow, rest.ID) {
		rest.RequestedAs = rest.ID
	}
	rest.Since = metav1.Unix(max(e.Now.Unix(), rest.Since.Unix()+1), 0) // another time gives another ID
	rest.ID, rest.Restarts = ID(rest.Revision, rest.Since), e.effect(passed, e.Wanted).restarts
	rest.IdleSince, rest.AfterFailure = metav1.Time{}, false
	rest.describe(passed, e.Wanted)
	if rest.Rollout != nil && !e.requested(rest) {
		rest.State = v1alpha1.ChangeWaitingForWave
	}
}

// beginUrgentPart begins the part of a waiting change that waits for no window and no wave, if there is one. It returns the
// specs after that part. The waiting change keeps its ID.
func (e *edit) beginUrgentPart(c *Change, passed Specs) Specs {
	next := &e.plan.Record
	switch {
	case e.urgentWithoutUpgrade(c, e.applied):
		e.plan.Turn = true
		passed, _ = e.check(next, e.applied, e.Wanted.WithImagesOf(e.applied))
	case e.UpgradeHeld() || !e.revertsRunning(e.applied, passed):
		return e.applied
	}
	f := e.effect(e.applied, passed)
	if f.invalid != nil {
		c.Note = "without the upgrade, the specs cannot be rendered: " + f.invalid.Error()
		return e.applied
	}
	if len(f.restarts) > 0 {
		part := e.nextChange(nil, nil, passed.Revision())
		part.Restarts, part.Partial = f.restarts, true
		part.describe(e.applied, passed)
		e.begin(part, next.Running())
		next.Previous = part
	}
	return passed
}
