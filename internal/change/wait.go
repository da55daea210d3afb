// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/report"
)

// situation is all that decideWait needs to know.
type situation struct {
	now time.Time
	// upgradeHold says why the change cannot be installed. checking says that this will be known in seconds.
	upgradeHold string
	checking    bool
	// urgent says that the change waits for nothing else.
	urgent      bool
	maintenance *v1alpha1.MaintenanceSpec
	// hasRollout says that the change follows a rollout. wave says why that gives no go-ahead, and is nil if it does.
	hasRollout bool
	wave       *v1alpha1.ChangeWait
	// restartsNothing says that the change interrupts no running work.
	restartsNothing bool
	// idleSince is the start of the wait for running work; zero if it has not begun.
	idleSince time.Time
	// report is the last report, or nil.
	report *report.Report
}

// decision says whether a change begins, or what it waits for.
type decision struct {
	state            v1alpha1.ChangeState
	waits            []v1alpha1.ChangeWait
	until, idleSince time.Time
}

// add notes a cause to wait. The first one gives the state.
func (d *decision) add(state v1alpha1.ChangeState, w v1alpha1.ChangeWait, until time.Time) {
	if len(d.waits) == 0 {
		d.state, d.until = state, until
	}
	w.Reason = cmp.Or(w.Reason, string(state))
	d.waits = append(d.waits, w)
}

// decideWait checks running work last, so that the answer is recent when the pods stop.
func decideWait(s situation) decision {
	type wait = v1alpha1.ChangeWait
	d := decision{state: v1alpha1.ChangeInProgress}
	if s.upgradeHold != "" && !s.checking {
		d.add(v1alpha1.ChangeUpgradeHeld, wait{Message: s.upgradeHold}, time.Time{})
	}
	if !s.urgent {
		d.addSchedule(s)
	}
	if s.checking && len(d.waits) == 0 {
		state := v1alpha1.ChangeUpgradeHeld
		if s.hasRollout {
			state = v1alpha1.ChangeWaitingForWave // a rollout would skip a held Cinder, and go on without its canary
		}
		d.add(state, wait{Reason: v1alpha1.ReasonUpgradeHeld, Message: s.upgradeHold}, time.Time{})
	}
	return d
}

// addSchedule adds the window, the wave and the running work.
func (d *decision) addSchedule(s situation) {
	type wait = v1alpha1.ChangeWait
	opens, errs := admission.NextWindow(s.maintenance, s.now)
	switch {
	case len(errs) > 0:
		d.add(v1alpha1.ChangeInvalidWindow, wait{Message: errs[0].Error()}, time.Time{})
	case opens.After(s.now):
		d.add(v1alpha1.ChangeWaitingForWindow, wait{Message: "the next maintenance window opens at " + admission.FormatTime(opens)}, opens)
	}
	if s.wave != nil {
		d.add(v1alpha1.ChangeWaitingForWave, *s.wave, time.Time{})
	}
	if len(d.waits) > 0 || s.maintenance == nil || s.restartsNothing {
		return
	}
	if d.idleSince = s.idleSince; d.idleSince.IsZero() || d.idleSince.Before(opens) {
		d.idleSince = s.now
	}
	until := d.idleSince.Add(s.maintenance.WaitForIdle.Or(0))
	if why := RunningWork(s.report, d.idleSince, s.now); why != "" && s.now.Before(until) {
		why += "; this wait ends at " + admission.FormatTime(until.In(opens.Location()))
		if !opens.IsZero() {
			why += ", or begins again in the next window"
		}
		d.add(v1alpha1.ChangeWaitingForIdle, wait{Message: why}, until)
	}
}

// advance sets the state of a change that has not begun.
func (in *Input) advance(c *Change, s situation) {
	s.now, s.maintenance, s.idleSince, s.report = in.Now, in.Cinder.Spec.Maintenance, c.IdleSince.Time, in.Report
	d := decideWait(s)
	sortWaits(d.waits)
	c.State, c.WaitsFor, c.IdleSince = d.state, d.waits, metav1.NewTime(d.idleSince.Truncate(time.Second))
	if !d.until.IsZero() {
		c.Until = new(metav1.NewTime(d.until.Truncate(time.Second)))
	}
}

// begin starts a change. running is the change that it replaces, or nil.
func (in *Input) begin(c, running *Change) {
	availableBeforeRunning := running.InProgress() && running.WasAvailable
	available := Available(func(typ string) bool {
		return in.condition(typ).Status == metav1.ConditionTrue || in.Cinder.Status.ShowsCheck(in.condition(typ))
	})
	c.State, c.WasAvailable = v1alpha1.ChangeInProgress, availableBeforeRunning || available
	c.IdleSince, c.TurnSince = metav1.Time{}, metav1.Time{}
}

// sortWaits puts failures first, then the causes that need a person, and last those that end by themselves.
func sortWaits(waits []v1alpha1.ChangeWait) {
	const failedCheck, openCheck = "failed check", "open check"
	order := []string{
		failedCheck, v1alpha1.ReasonUpgradeHeld, v1alpha1.WaitRolloutStopped, v1alpha1.ReasonInvalidWindow, v1alpha1.WaitRolloutSuspended,
		v1alpha1.WaitForApproval, openCheck, v1alpha1.ReasonWaitingForWindow, v1alpha1.ReasonWaitingForWave, v1alpha1.ReasonWaitingForIdle,
	}
	rank := func(w v1alpha1.ChangeWait) int {
		switch {
		case w.Check == nil:
			return slices.Index(order, w.Reason)
		case w.Check.Failed:
			return slices.Index(order, failedCheck)
		}
		return slices.Index(order, openCheck)
	}
	slices.SortStableFunc(waits, func(a, b v1alpha1.ChangeWait) int { return cmp.Compare(rank(a), rank(b)) })
}

// readMargin allows for the duration of a read, because a report has the time of its end, and for times that
// are rounded to seconds.
const readMargin = 5 * time.Second

// RunningWork says why Cinder may have running work; empty if it has none. A report from before the wait does
// not count: the user may have started a backup just before the change.
func RunningWork(r *report.Report, since, now time.Time) string {
	workIsKnown := r != nil && r.Work.Fresh(now) && r.Work.Error == ""
	if !workIsKnown || !r.Work.ReadAt.After(since.Add(readMargin)) {
		return "no new report shows yet whether Cinder has running work"
	}
	for _, s := range r.Work.States {
		if s.InFlight() > 0 {
			return fmt.Sprintf("Cinder has running work, such as a %s in the state %s", s.Kind, s.State)
		}
	}
	return ""
}
