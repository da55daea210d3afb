// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/placement"
)

const (
	// maxListed is the length of status.cinders. With all Cinders of a large fleet, etcd would refuse the object.
	maxListed = 200
	// maxNamed is how many names a message has.
	maxNamed = 3
	// maxMessage is the length of a message in bytes. An invalid selector can be of any length.
	maxMessage = 2048
)

// listOrder sorts status.cinders by state. If the list is too long, the first states stay in it.
var listOrder = []v1alpha1.RolloutCinderState{
	v1alpha1.RolloutCinderFailed, v1alpha1.RolloutCinderUpdating, v1alpha1.RolloutCinderSkipped,
	v1alpha1.RolloutCinderSoaking, v1alpha1.RolloutCinderWaiting, v1alpha1.RolloutCinderUpdated,
}

// report writes the records, the counts, the phase and the condition into the status.
func (d *decision) report() {
	s := &d.status
	s.ObservedGeneration, s.RolloutCounts, s.Waves, s.Cinders = d.rollout.Generation, v1alpha1.RolloutCounts{}, nil, nil
	s.Values = d.encodeRows()
	var records []record
	for i, w := range d.waves {
		ws := v1alpha1.RolloutWaveStatus{Name: w.Name, Cinders: int32(len(w.members)), Changed: w.changed}
		for _, m := range w.members {
			if m.recorded {
				m.Wave = uint16(i)
				records = append(records, m.record)
			}
			if entry, ok := d.entry(m); ok {
				add(&ws.RolloutCounts, entry.State)
				add(&s.RolloutCounts, entry.State)
				s.Cinders = append(s.Cinders, entry)
			}
		}
		s.Waves = append(s.Waves, ws)
	}
	s.Record = encode(records)
	d.reportRun()
	if len(s.Cinders) > maxListed {
		slices.SortStableFunc(s.Cinders, func(a, b v1alpha1.RolloutCinderStatus) int {
			return cmp.Compare(slices.Index(listOrder, a.State), slices.Index(listOrder, b.State))
		})
		s.Cinders = s.Cinders[:maxListed]
	}

	s.Wave, s.Until = "", nil
	if w := cmp.Or(d.current, d.approving, d.firstWave(func(m *member) bool { return m.is(waiting) || m.is(updating) })); s.Waiting+s.Updating > 0 || d.approving != nil {
		d.current, s.Wave = w, w.Name
	} else {
		d.current = nil
	}
	var message string
	s.Phase, message = d.phase()
	ready := metav1.Condition{
		Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue, Reason: string(s.Phase), Message: message + d.notes(),
		ObservedGeneration: d.rollout.Generation, LastTransitionTime: metav1.NewTime(d.now.Truncate(time.Second)),
	}
	ready.Message = strings.ToValidUTF8(ready.Message[:min(len(ready.Message), maxMessage)], "")
	if d.stopped() {
		ready.Status, ready.Reason = metav1.ConditionFalse, string(s.StopCause)
	}
	if d.invalid != nil {
		ready.Reason = string(v1alpha1.StopInvalidRule)
	}
	meta.SetStatusCondition(&s.Conditions, ready)
}

func (d *decision) entry(m *member) (v1alpha1.RolloutCinderStatus, bool) {
	entry := v1alpha1.RolloutCinderStatus{Namespace: m.cinder.Namespace, Name: m.cinder.Name, UID: m.cinder.UID, Wave: m.wave.Name}
	// While a Cinder is paused or its cluster is unavailable, the operator cannot tell whether an edit restarts
	// anything.
	unread := m.away == whyPaused || m.away == whyUnreachable
	edited := !d.operatorUpdate() && unread &&
		m.condition(v1alpha1.ConditionDatabaseReady).ObservedGeneration < m.cinder.Generation
	switch {
	case m.recorded && m.State != past:
		entry.State, entry.Since, entry.Reason = stateNames[m.State], metav1.NewTime(m.since()), reasons[m.Why]
		if m.change != nil {
			entry.Change, entry.NeedsApproval = m.change.ID, m.has(named)
		}
	case edited:
		entry.State, entry.Since, entry.Reason = v1alpha1.RolloutCinderSkipped, m.condition(v1alpha1.ConditionReady).LastTransitionTime, reasons[m.away]
	}
	return entry, entry.State != ""
}

func add(counts *v1alpha1.RolloutCounts, s v1alpha1.RolloutCinderState) {
	switch s {
	case v1alpha1.RolloutCinderWaiting:
		counts.Waiting++
	case v1alpha1.RolloutCinderUpdating, v1alpha1.RolloutCinderSoaking:
		counts.Updating++
	case v1alpha1.RolloutCinderUpdated:
		counts.Updated++
	case v1alpha1.RolloutCinderFailed:
		counts.Failed++
	case v1alpha1.RolloutCinderSkipped:
		counts.Skipped++
	}
}

func (d *decision) firstWave(f func(*member) bool) *wave {
	for _, w := range d.waves {
		if slices.ContainsFunc(w.members, f) {
			return w
		}
	}
	return nil
}

func command(verb string, r *v1alpha1.CinderRollout) string {
	return fmt.Sprintf("kubectl cinder rollout %s %s", verb, r.Name)
}

// phase returns the phase with its message. It sets status.until, and status.wave for a stop.
func (d *decision) phase() (v1alpha1.RolloutPhase, string) {
	w := d.current
	switch {
	case d.invalid != nil:
		return v1alpha1.RolloutStopped, fmt.Sprintf("no change begins until the spec is corrected: %v", d.invalid)
	case d.status.StopCause == v1alpha1.StopProgressUnknown:
		return v1alpha1.RolloutStopped, "changes have waited for a rollout whose status is lost, and it may have stopped them; " +
			"check the Cinders that have the change, then run: " + command("resume", d.rollout)
	case d.stopped():
		return v1alpha1.RolloutStopped, d.failures() + d.upgrades()
	case placement.IsSuspended(d.rollout):
		return v1alpha1.RolloutSuspended, "no change begins; to go on, run: " + command("resume", d.rollout)
	case w == nil && d.status.Skipped > 0:
		return v1alpha1.RolloutIdle, "no change waits for its wave, apart from those of skipped Cinders"
	case w == nil:
		return v1alpha1.RolloutIdle, "no change waits for its wave"
	}
	has := func(s state, whys ...why) bool {
		return slices.ContainsFunc(w.members, func(m *member) bool {
			forReason := whys == nil || slices.Contains(whys, m.Why)
			return m.is(s) && forReason
		})
	}
	switch {
	case has(waiting, whySuspended):
		return v1alpha1.RolloutSuspended, fmt.Sprintf("CinderRollout %s is suspended; to go on, run: %s", w.source.Name, command("resume", w.source))
	case has(updating, whyTesting):
		return v1alpha1.RolloutProgressing, fmt.Sprintf("Cinders of wave %s test their change with a volume", w.Name)
	case has(updating):
		return v1alpha1.RolloutProgressing, fmt.Sprintf("Cinders of wave %s are changing", w.Name)
	case d.approving == w:
		return v1alpha1.RolloutWaitingForApproval, d.approvalMessage(w) + " run: " + command("approve", d.rollout)
	case has(soaking):
		d.until(w, func(m *member) bool { return m.is(soaking) }, (*member).soakEnd)
		return v1alpha1.RolloutSoaking, fmt.Sprintf("the changed Cinders of wave %s must stay healthy", w.Name)
	case has(waiting, whySettling):
		d.until(w, func(m *member) bool { return m.is(waiting) && m.has(unsettled) }, d.settledAt)
		return v1alpha1.RolloutSettling, fmt.Sprintf("wave %s begins when no more changes arrive", w.Name)
	case has(waiting, whyWindow):
		return v1alpha1.RolloutProgressing, fmt.Sprintf("Cinders of wave %s wait for their maintenance windows", w.Name)
	case has(waiting, whySlot):
		return v1alpha1.RolloutProgressing, fmt.Sprintf("Cinders of wave %s are next", w.Name)
	}
	return v1alpha1.RolloutProgressing, fmt.Sprintf("wave %s waits up to settleTime for a cluster that is unavailable or has no TargetCluster", w.Name)
}

// approvalMessage says why a wave needs an approval, and what else would help.
func (d *decision) approvalMessage(w *wave) string {
	message := fmt.Sprintf("wave %s needs an approval;", w.Name)
	for _, m := range w.members {
		if !m.has(named) {
			continue
		}
		switch missing, earlier := d.missingEvidence(m); {
		case missing == whyOtherRollout:
			return fmt.Sprintf("changes of wave %s began to wait for CinderRollout %s, and have not followed the same rollout since; check them, then",
				w.Name, m.change.Rollout.Name)
		case missing == whyOverlap:
			return fmt.Sprintf("CinderRollout %s also names namespace %q, and is suspended, stopped or requires approvals; name the namespace in only one rollout, or",
				d.overlaps[d.claims.Key(m.cinder.Namespace)], m.cinder.Namespace)
		case missing == whySuspect:
			return fmt.Sprintf("wave %s would get a change that has stopped this rollout; revert it, or", w.Name)
		case missing == whyEmptyWave:
			return fmt.Sprintf("wave %s has no Cinder that could try the changes of wave %s; correct its selector, or", earlier.Name, w.Name)
		case earlier != nil && count(earlier.members, (*member).lacksLoadBalancer) == len(earlier.members):
			return fmt.Sprintf("wave %s is no evidence for wave %s, because its Cinders have LoadBalancerReady False; check them, then", earlier.Name, w.Name)
		case missing == whyUnhealthyWave:
			return fmt.Sprintf("wave %s has no healthy Cinder that could try the changes of wave %s; repair one, or", earlier.Name, w.Name)
		case earlier != nil && slices.ContainsFunc(earlier.members, func(other *member) bool { return other.away != whyNone }):
			return fmt.Sprintf("wave %s has no result for the changes of wave %s, and Cinders of it are paused, unreachable or held; wait until they are back, or", earlier.Name, w.Name)
		case earlier != nil:
			return fmt.Sprintf("no healthy Cinder of wave %s has taken and kept the changes of wave %s; revert them, give them to that wave, or", earlier.Name, w.Name)
		case missing != whyNone:
			return fmt.Sprintf("changes of wave %s are left from a run in which they did not succeed in an earlier wave; revert them, or", w.Name)
		case m.Why == whyImage:
			message = fmt.Sprintf("wave %s would get an image that no earlier wave runs; give it to an earlier wave first, or", w.Name)
		}
	}
	return message
}

func (d *decision) until(w *wave, f func(*member) bool, end func(*member) time.Time) {
	for _, m := range w.members {
		if !f(m) {
			continue
		}
		if d.status.Until == nil || end(m).After(d.status.Until.Time) {
			d.status.Until = &metav1.Time{Time: end(m)}
		}
	}
}

func (d *decision) failures() string {
	resume := command("resume", d.rollout)
	w := d.firstWave((*member).failing)
	if w == nil {
		return "a Cinder has failed, and is not in this rollout any more; to go on, run: " + resume
	}
	d.status.Wave = w.Name
	// The earlier waves are stopped, and an approval needs a person too.
	awaitsWave := func(m *member) bool { return m.Why == whyEarlierWave || m.has(named) }
	awaitsRepair := func(m *member) bool {
		unchanged := m.State == failed || !m.isRepair() || m.releaseHeld() || awaitsWave(m)
		return m.failing() && unchanged
	}
	if d.firstWave(awaitsRepair) == nil {
		return "the failed Cinders have got a new change; the rollout goes on by itself when they have stayed healthy through the soak"
	}
	var found []string
	for _, m := range d.members {
		if !m.failing() {
			continue
		}
		reason := "its next change has not succeeded yet"
		switch {
		case m.State == failed && m.failedInTest():
			reason = fmt.Sprintf("%s (%s)", reasons[m.Why], m.testMessage())
		case m.State == failed:
			reason = reasons[m.Why]
		case m.releaseHeld():
			reason = "its next change cannot begin, and its DatabaseReady says why"
		case m.has(addsRelease):
			reason = "its next change brings a new release, so it is no repair"
		case m.has(early) && m.has(failedCheck):
			reason = "its next change has left the failed check as it was, so it is no repair"
		case m.has(early):
			reason = "its next change has arrived before the failure, so it is no repair"
		case awaitsWave(m):
			reason = "its next change has a new release or more fields than the failed one, so it waits for its wave: " + reasons[m.Why]
		}
		switch {
		case !m.recovered(), m.isRepair() && m.State != failed, m.in(v1alpha1.ChangeInProgress):
		case !m.has(failedCheck):
			reason += ", but it has recovered"
		case m.away == whyNone && len(m.change.DueChecks()) == 0:
			reason += ", but the check has passed since"
		}
		found = append(found, failureOf(m, reason))
	}
	return fmt.Sprintf("%s; fix or revert the change, or go on with: %s", some(found), resume)
}

// upgrades returns a warning about the Cinders that have finished an upgrade, which a revert cannot undo.
func (d *decision) upgrades() string {
	var names []string
	for _, m := range d.members {
		if m.upgraded() {
			names = append(names, fmt.Sprintf("%s/%s runs %s", m.cinder.Namespace, m.cinder.Name, m.cinder.Status.InstalledRelease))
		}
	}
	if names == nil {
		return ""
	}
	return ". A revert will not work for the Cinders that have upgraded, so keep their release and image: " + some(names)
}

// notes lists possible mistakes in the spec: namespaces that follow another rollout, and parts that select no Cinder.
func (d *decision) notes() string {
	if d.operatorUpdate() {
		return ""
	}
	var notes []string
	for namespace, winner := range d.claims {
		wanted := slices.Contains(d.rollout.Spec.Namespaces, namespace) || d.claims["*"] == d.rollout.Name
		if winner != d.rollout.Name && wanted {
			notes = append(notes, fmt.Sprintf("namespace %q follows CinderRollout %s instead", namespace, winner))
		}
	}
	slices.Sort(notes)
	notes = append(admission.RolloutWarnings(d.rollout, admission.CinderRolloutFacts{}), notes...)
	if len(d.members) == 0 {
		notes = append(notes, "spec.namespaces selects no Cinder")
	}
	for _, w := range d.waves {
		if len(w.members) == 0 && len(d.members) > 0 && w.Name != v1alpha1.RestWave {
			notes = append(notes, fmt.Sprintf("wave %s selects no Cinder", w.Name))
		}
	}
	if notes == nil {
		return ""
	}
	return " (" + some(notes) + ")"
}

func some(items []string) string {
	if len(items) > maxNamed {
		items = append(items[:maxNamed:maxNamed], fmt.Sprintf("and %d more", len(items)-maxNamed))
	}
	return strings.Join(items, "; ")
}
