// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/restarts"
	"c5c3.io/cinder-operator/internal/report"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// Input is all that a pass has read. Decide changes none of it.
type Input struct {
	Now time.Time
	// Cinder and Backends are the objects on the hub, also those that are being deleted. Wanted are their specs.
	Cinder   *v1alpha1.Cinder
	Backends []v1alpha1.CinderBackend
	Wanted   Specs
	// Upgrade is the verdict on the wanted release.
	Upgrade upgrade.Verdict

	// Record has only specs that Proof trusts. HasRecord is false if the cluster has none that counts.
	Record    Record
	HasRecord bool
	Proof     Proof
	// Services are the components of the existing Deployments, by their names.
	Services map[string]string
	// InstalledImage is the image that has migrated the schema and runs, or nil.
	InstalledImage *v1alpha1.ImageSpec
	// Gone has the renamed Secrets and ConfigMaps of the record that do not exist.
	Gone map[Reference]bool

	Rollout Rollout
	// ChangeGoAhead and UpdateGoAhead are nil if nothing gives go-aheads.
	ChangeGoAhead, UpdateGoAhead GoAhead
	// Report is the last report of the Cinder, or nil.
	Report *report.Report
}

// Reference names a Secret, or else a ConfigMap.
type Reference struct {
	Secret bool
	Name   string
}

// Plan says how a pass goes on.
type Plan struct {
	// Specs are the specs for the steps. They are nil if a change waits and the applied specs are unknown.
	Specs *Specs
	// Record is the next record.
	Record Record
	// Incomplete says that the steps will end early. The stored record must stay as it is then.
	Incomplete bool
	// CanWait says that a window or a rollout can hold changes. New specs must then be stored before they are applied:
	// after a crash, the next pass would take the pods back to the earlier ones.
	CanWait bool
}

// Decide chooses between the specs on the hub and those that were applied last.
func Decide(in *Input) Plan {
	plan := Plan{Record: in.Record.clone()}
	next, shown := &plan.Record, in.Cinder.Status.Change
	in.noteRollout(next)
	rollout := in.rolloutOf(next, next.Change, shown)
	plan.CanWait = in.Cinder.Spec.Maintenance != nil || rollout != nil
	// The status can show the services before the record has noted them.
	next.Installing = next.Installing && !meta.IsStatusConditionTrue(in.Cinder.Status.Conditions, v1alpha1.ConditionReady)
	// Children that are lost together with their record do not end the wait for a rollout.
	waitsForRollout := shown.Waits() && shown.Rollout != nil
	if !in.HasRecord && len(in.Services) == 0 && !waitsForRollout {
		next.Installing = true
	}

	applied, known := in.appliedSpecs(plan.CanWait)
	if in.lacksBackends(applied) {
		if len(in.Wanted.BackupBackends) == 0 {
			applied.BackupBackends = nil // its step says that the resource is missing
		}
		plan.Specs, plan.Incomplete = &applied, true
		return plan
	}
	revision := in.Wanted.Revision()
	var names []string
	var invalid error
	if revision != applied.Revision() {
		names, invalid = restarts.Of(applied.Objects(in.Cinder), in.Wanted.Objects(in.Cinder))
	}
	restartsKnown := known && invalid == nil
	if restartsKnown && !plan.CanWait {
		restartsKnown = !in.changedUnseen()
	}
	if !restartsKnown {
		names = slices.Sorted(maps.Values(in.Services))
	}
	// A change of the volume types restarts nothing, but users see it.
	sameTypes := equality.Semantic.DeepEqual(applied.Cinder.VolumeTypes, in.Wanted.Cinder.VolumeTypes)
	// If the services are lost together with their specs, nothing restarts. But only the rollout knows whether the change is good.
	unproven := !known && rollout != nil
	harmless := len(names) == 0 && sameTypes && !unproven
	needsNoWait := harmless || next.Installing
	if needsNoWait && !in.UpgradeHeld() {
		next.dropWaitingChange()
		return plan.with(in.Wanted)
	}

	c := in.nextChange(next.Change, shown, revision)
	c.Restarts, c.Rollout = names, in.unlessForgotten(rollout, c.ID)
	switch {
	case known:
		c.describe(applied, in.Wanted)
	case shown.Waits() && shown.ID == c.ID:
		c.Changed, c.Values = shown.Changed, shown.Values
	}
	in.advance(c, next.Running(), in.situationOf(c, next.Installing || in.urgent(c, applied)))
	next.replaceChange(c)
	if running := next.Running(); running != nil && in.takesUpgradeBack(applied) {
		running.leaveUpgradeOut()
	}
	switch {
	case !c.Waits():
		if next.RolloutOf != in.Cinder.UID {
			next.forgetRollout()
		}
		return plan.with(in.Wanted)
	case !known && c.State == v1alpha1.ChangeUpgradeHeld:
		// The step of the database holds the upgrade itself.
		plan.Specs, plan.Incomplete = new(in.Wanted), true
		return plan
	case !known:
		c.Why += "; the specs that were applied last are unknown, so the operator repairs nothing until then, and cannot leave an upgrade out"
		return plan
	case invalid != nil:
		c.Why += "; the specs cannot be rendered: " + invalid.Error()
	case in.urgentWithoutUpgrade(c, applied):
		applied = in.applyWithoutUpgrade(next, applied)
	}
	applied = applied.WithHarmlessBackends(in.Cinder, in.Wanted)
	c.describe(applied, in.Wanted)
	return plan.with(applied)
}

func (p Plan) with(specs Specs) Plan {
	p.Specs, p.Record.Specs = &specs, &specs
	return p
}

// describe notes what the change does.
func (c *Change) describe(from, to Specs) {
	c.From, c.Changed, c.Values = from.Revision(), from.Changed(to), from.Values(to)
}

// leaveUpgradeOut removes the release and the image from what the change does, so that a rollout does not count
// them as tested. The change keeps its ID, because the rollout must still watch its other fields.
func (c *Change) leaveUpgradeOut() {
	c.Changed = slices.DeleteFunc(slices.Clone(c.Changed), isUpgradeField)
	c.Values = slices.DeleteFunc(slices.Clone(c.Values), func(v v1alpha1.ChangedValue) bool { return isUpgradeField(v.Field) })
}

func isUpgradeField(path string) bool {
	return path == "spec.openStackRelease" || path == "spec.image" || strings.HasPrefix(path, "spec.image.")
}

func (in *Input) situationOf(c *Change, urgent bool) situation {
	s := situation{urgent: urgent, hasRollout: c.Rollout != nil, goAhead: true, restartsNothing: len(c.Restarts) == 0}
	if in.UpgradeHeld() {
		s.upgradeHold, s.checking = in.Upgrade.Message, in.Upgrade.Pending()
	}
	if c.Rollout != nil {
		s.goAhead, s.whyNot = in.goAheadFor(c, in.ChangeGoAhead)
	}
	return s
}

// applyWithoutUpgrade begins all of the waiting change but its release and its images, and returns these specs.
func (in *Input) applyWithoutUpgrade(next *Record, applied Specs) Specs {
	part := in.Wanted.WithImagesOf(applied)
	names, err := restarts.Of(applied.Objects(in.Cinder), part.Objects(in.Cinder))
	if err != nil {
		next.Change.Why += "; without the upgrade, the specs cannot be rendered: " + err.Error()
		return applied
	}
	if len(names) > 0 {
		c := in.nextChange(nil, nil, part.Revision())
		c.Restarts, c.Partial = names, true
		c.describe(applied, part)
		in.advance(c, next.Running(), situation{urgent: true})
		next.Previous = c
	}
	return part
}

// advance sets the state of a change that has not begun. running is the change that it would replace, or nil.
func (in *Input) advance(c, running *Change, s situation) {
	s.now, s.maintenance, s.idleSince, s.report = in.Now, in.Cinder.Spec.Maintenance, c.IdleSince.Time, in.Report
	d := decideWait(s)
	c.State, c.Why, c.IdleSince = d.state, d.why, metav1.NewTime(d.idleSince.Truncate(time.Second))
	if !d.until.IsZero() {
		c.Until = new(metav1.NewTime(d.until.Truncate(time.Second)))
	}
	if c.InProgress() {
		availableBeforeRunning := running.InProgress() && running.WasAvailable
		c.WasAvailable = availableBeforeRunning || Available(in.Cinder.Status.Conditions)
	}
}

// Available reports whether all backends are served, and all services are available.
func Available(conditions []metav1.Condition) bool {
	return !slices.ContainsFunc([]string{
		v1alpha1.ConditionBackendsReady, v1alpha1.ConditionBackupBackendReady, v1alpha1.ConditionSchedulerReady,
		v1alpha1.ConditionVolumeServicesReady, v1alpha1.ConditionBackupServiceReady, v1alpha1.ConditionDeploymentReady,
	}, func(typ string) bool { return !meta.IsStatusConditionTrue(conditions, typ) })
}
