// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package applied

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
)

// maxListed limits a list in a message. The status has the whole list.
const maxListed = 6

// show writes the record to the status.
func (r *Run) show(record *change.Record) {
	p, status := r.p, &r.p.Cinder.Status
	if r.digest != "" {
		status.AppliedRevision, status.AppliedDigest = change.RevisionOf(r.digest), r.digest
	}
	status.FormerDigest = formerDigest(record)
	announceBegin(p, status.Change, record.Change, subject(record.Change, nil))
	announceBegin(p, status.Change, record.Previous, subject(record.Previous, nil))
	announceBegin(p, status.OperatorUpdate, record.Update, subject(record.Update, record.Update))
	announcePartial(p, status.PreviousChange, record.Previous)
	showChanges(p, record)
	if r.in.UpdateHold == "" {
		meta.RemoveStatusCondition(p.Conditions(), v1alpha1.ConditionAPIProtected)
	} else {
		p.SetFalse(v1alpha1.ConditionAPIProtected, v1alpha1.ReasonAccessUndecided, "%s", r.in.UpdateHold)
	}
	// Only a waiting change can list a check. An edit that restarts nothing has no change.
	unlisted := p.Facts.Held
	if !record.Change.Waits() {
		unlisted = slices.Concat(r.plan.Due, unlisted)
	}
	for _, check := range unlisted {
		reason, message := v1alpha1.ReasonUpgradeHeld, check.Object+" waits for a check: "+check.Message
		if c := meta.FindStatusCondition(*p.Conditions(), v1alpha1.ConditionUpToDate); c.Status != metav1.ConditionTrue {
			reason, message = c.Reason, c.Message+". Also, "+message
		}
		p.SetFalse(v1alpha1.ConditionUpToDate, reason, "%s", message)
	}
}

func showChanges(p *pass.Pass, record *change.Record) {
	status := &p.Cinder.Status
	status.Change, status.PreviousChange, status.OperatorUpdate = statusOf(record.Change), statusOf(record.Previous), statusOf(record.Update)
	setUpToDate(p, record.Change, record.Previous, record.Update)
}

func statusOf(c *change.Change) *v1alpha1.ChangeStatus {
	if c == nil {
		return nil
	}
	return c.DeepCopy()
}

func announceBegin(p *pass.Pass, was *v1alpha1.ChangeStatus, is *change.Change, subject string) {
	if is == nil || is.Waits() {
		return
	}
	if was.Waits() && was.ID == is.ID {
		p.QueueEvent(corev1.EventTypeNormal, v1alpha1.EventChangeReleased, subject+" begins, and restarts "+list(is.Restarts))
	}
}

func announcePartial(p *pass.Pass, was *v1alpha1.ChangeStatus, is *change.Change) {
	if is == nil || !is.Partial {
		return
	}
	if was == nil || was.ID != is.ID {
		p.QueueEvent(corev1.EventTypeNormal, v1alpha1.EventChangeReleased, subject(is, nil)+" begins without the upgrade, and restarts "+list(is.Restarts))
	}
}

// setUpToDate describes the changes. The reason is that of the first one that is not applied.
func setUpToDate(p *pass.Pass, specs, previous, update *change.Change) {
	var reason string
	var messages []string
	for _, c := range []*change.Change{specs, previous, update} {
		switch {
		case c.InProgress():
			reason = cmp.Or(reason, v1alpha1.ReasonChangeInProgress)
			messages = append(messages, subject(c, update)+" is in progress, and restarts "+list(c.Restarts))
		case c.Waits():
			reason = cmp.Or(reason, string(c.State))
			messages = append(messages, waitingMessage(p.Cinder, subject(c, update), c))
		}
	}
	if reason != "" {
		p.SetFalse(v1alpha1.ConditionUpToDate, reason, "%s", strings.Join(messages, ". Also, "))
		return
	}
	message := "no change waits"
	if _, errs := admission.NextWindow(p.Cinder.Spec.Maintenance, p.Now()); len(errs) > 0 {
		message += "; the next one will wait until you correct " + errs[0].Error()
	}
	p.SetTrue(v1alpha1.ConditionUpToDate, v1alpha1.ReasonUpToDate, message)
}

func subject(c, update *change.Change) string {
	switch {
	case c == update:
		return "the update of the operator"
	case c != nil && len(c.Changed) > 0:
		return "the change of " + list(c.Changed)
	}
	return "a change of the specs"
}

func waitingMessage(cr *v1alpha1.Cinder, subject string, c *change.Change) string {
	if len(c.Restarts) > 0 {
		subject += " will restart " + list(c.Restarts) + ", and"
	}
	var causes []string
	for _, w := range c.WaitsFor {
		causes = append(causes, w.Message)
	}
	message := pass.WithNote(subject+" waits: "+strings.Join(causes, "; it also waits: "), c.Note)
	if c.State == v1alpha1.ChangeUpgradeHeld || !slices.ContainsFunc(c.WaitsFor, v1alpha1.ChangeWait.Skippable) {
		return message
	}
	how := "to apply it now"
	if slices.ContainsFunc(c.WaitsFor, func(w v1alpha1.ChangeWait) bool { return w.Check != nil }) {
		how = "to apply it as soon as the checks pass"
	}
	if slices.ContainsFunc(c.WaitsFor, func(w v1alpha1.ChangeWait) bool { return w.Reason == v1alpha1.WaitRolloutStopped }) {
		how += " although the rollout is stopped"
	}
	if slices.Contains(c.Changed, "spec.openStackRelease") {
		how += ", and begin the upgrade with it"
	}
	return fmt.Sprintf("%s; %s, run: kubectl annotate cinder %s -n %s --overwrite %s=%s", message, how, cr.Name, cr.Namespace, v1alpha1.AnnotationApplyNow, c.ID)
}

func list(items []string) string {
	if len(items) == 0 {
		return "no service"
	}
	if len(items) <= maxListed {
		return strings.Join(items, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(items[:maxListed], ", "), len(items)-maxListed)
}

// ReportBlocked updates the status of a Cinder that is paused or stopped, or whose cluster is unavailable. It reads only the hub.
// The pass must have the spec of the hub.
func (c *Reconciler) ReportBlocked(ctx context.Context, p *pass.Pass) {
	cr := p.Cinder
	blocked := change.Blocked{Now: p.Now(), Status: &cr.Status}
	switch secrets := meta.FindStatusCondition(cr.Status.Conditions, v1alpha1.ConditionSecretsReady); {
	case cr.Status.AppliedRevision == "", !cr.DeletionTimestamp.IsZero():
		return
	case cr.Paused():
		blocked.State, blocked.Why = v1alpha1.ChangePaused, "this Cinder is paused"
	case secrets != nil && secrets.Reason == v1alpha1.ReasonTargetClusterUnavailable:
		blocked.State, blocked.Why = v1alpha1.ChangeTargetClusterUnavailable, "the cluster is unavailable; SecretsReady says why"
	case cr.Stopped():
		blocked.State, blocked.Why = v1alpha1.ChangeStopped, "this Cinder is stopped"
	default:
		return
	}
	if err := p.ListBackends(ctx); err != nil {
		pass.LogUnread(ctx, err)
		return
	}
	blocked.Revision, blocked.Rollout = wantedSpecs(p).Revision(), c.rolloutOf(ctx, cr)
	showChanges(p, new(blocked.Changes()))
}
