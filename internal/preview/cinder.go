// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"slices"

	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/placement"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// describeCinder adds what the operator does with the objects that the hub has accepted.
func (n *namespace) describeCinder(ctx context.Context, e *Entry, f *fleet) (err error) {
	before, after := n.specs(n.before, e.Name), n.specs(n.stored, e.Name)
	if touched := len(e.Values)+len(e.Losses) > 0; touched && after.Cinder != nil && after.Cinder.Paused() {
		e.warn(Paused, "", "the Cinder is paused, so the operator applies nothing until you resume it")
	}
	if a := n.answers[key{v1alpha1.KindCinder, e.Name}]; a != nil && a.deletes {
		if spec := &before.Cinder.Spec; upgrade.DropsDatabase(before.Cinder) && spec.Successor == nil {
			e.lose(DatabaseDropped, "", "the managed database %s is dropped; to keep it, first set spec.database.deletionPolicy to Retain, and wait until the hub has that", spec.Database.Database)
		}
		return nil
	}
	if after.Cinder == nil {
		return nil
	}
	f.warnOfSharedDatabase(e, before.Cinder, after.Cinder)
	f.describeRegistration(e, after.Cinder, before.Cinder == nil)
	if n.skipped != "" {
		e.lose(ManifestSkipped, "", "the manifest of the Namespace %s; with pruning, that deletes the Cinder", n.skipped)
	}
	if before.Cinder != nil {
		f.describeMove(e, before.Cinder, after.Cinder)
	} else if old := f.predecessors[after.Cinder]; old != nil {
		if before, err = n.describeSuccessor(ctx, e, f, old); err != nil {
			return err
		}
	}
	e.warnOfMistakes(before, after)
	if before.Cinder != nil {
		n.describeEdit(e, f, before, after)
	}
	return nil
}

// describeEdit adds what the operator does with new specs for services that exist.
func (n *namespace) describeEdit(e *Entry, f *fleet, before, after admission.Specs) {
	if before.Cinder.Spec.KeystoneEnabled() && !after.Cinder.Spec.KeystoneEnabled() {
		e.lose(KeystoneRemoved, "", "Keystone is removed, so no user can log in")
	}
	if !before.Cinder.Spec.OpensAPI() && after.Cinder.Spec.OpensAPI() {
		e.warn(APIOpened, "", "spec.api.allowUnauthenticated: everybody who can connect to the API becomes an administrator")
	}
	switch was, is := before.Cinder.Stopped(), after.Cinder.Stopped(); {
	case is && !was:
		e.step(Stop, "", "all services stop, without a wave or a window")
	case was && !is:
		e.step(Start, "", "the services start again")
	case before.Cinder.Suspended() && !after.Cinder.Paused():
		e.warn(RestartsUnknown, "", "the pause ends, so all edits that have waited for it can begin")
	case !is && len(e.Values) > 0 && before.Cinder.Status.InstalledRelease != "":
		e.Restarts = []string{}
	}
	from, to := change.SpecsOf(before), change.SpecsOf(after)
	if len(from.Changed(to)) == 0 || before.Cinder.Status.InstalledRelease == "" {
		return
	}
	p, err := n.predict(before, after)
	if err != nil {
		e.warn(RestartsUnknown, "", "cannot say which services this change restarts: "+err.Error())
	}
	held := p.Upgrade.Action == upgrade.Hold && !p.Upgrade.Pending()
	if e.Checks = p.Checks; len(p.Restarts) > 0 || err != nil || held {
		e.Restarts = p.Restarts
	}
	describeUpgrade(e, after.Cinder, p)
	for _, check := range p.Skipped {
		e.warn(CheckSkipped, "", "the annotation "+v1alpha1.AnnotationAcceptDataLoss+" is set, so nothing checks that "+check.Message)
	}
	switch {
	case p.Reverts:
		e.step(ChangeReverted, "", "this edit takes back the change that waits")
	case p.Joins:
		e.step(ChangeJoined, "", "a change waits already; this edit joins it, and an earlier approval does not count for the result")
	}
	if held || !p.Scheduled {
		return
	}
	e.Schedule = n.schedule(f, after.Cinder, from.Changed(to))
	immediate := before.Cinder.DeepCopy()
	immediate.Spec, immediate.Annotations = from.WithImmediate(&to.Cinder).Cinder, after.Cinder.Annotations
	for _, v := range valuesBetween(before.Cinder, immediate) {
		if i := slices.IndexFunc(e.Values, func(own Value) bool { return own.Object == "" && own.Field == v.Field }); i >= 0 {
			e.Values[i].AtOnce = true
		}
	}
}

// describeMove compares the rollout and the wave of a Cinder.
func (f *fleet) describeMove(e *Entry, before, after *v1alpha1.Cinder) {
	was, oldWaves := f.before.place(before)
	is, waves := f.after.place(after)
	switch {
	case f.rolloutsUnknown, was == nil && is == nil:
	case was == nil:
		e.step(WaveChanged, "", "the Cinder joins the rollout %s, in the wave %s", is.Name, waveNames(waves))
	case is == nil:
		e.lose(RolloutLeft, "", "the Cinder leaves the rollout %s, so its changes wait for no wave and no approval", was.Name)
	case was.Name != is.Name:
		e.lose(RolloutLeft, "", "the Cinder leaves the rollout %s, and follows %s in the wave %s", was.Name, is.Name, waveNames(waves))
	case waveNames(oldWaves) != waveNames(waves):
		e.step(WaveChanged, "", "the Cinder moves from the wave %s to the wave %s", waveNames(oldWaves), waveNames(waves))
	}
}

func describeUpgrade(e *Entry, c *v1alpha1.Cinder, p change.Prediction) {
	installed, wanted := c.Status.InstalledRelease, c.Spec.OpenStackRelease
	switch action := p.Upgrade.Action; {
	case action == upgrade.Start, p.Upgrade.Pending():
		backup := "without a backup of the database, because spec.dbBackup is not set"
		if c.Spec.DBBackup != nil {
			backup = "after a backup of the database"
		}
		e.step(Upgrade, "", "the operator upgrades from %s to %s, %s", installed, wanted, backup)
	case action == upgrade.Hold:
		e.step(UpgradeHeld, "", "the operator holds the change: %s", p.Upgrade.Message)
	case action == upgrade.Abort:
		e.step(UpgradeAbort, "", "the operator aborts the upgrade to %s", c.Status.TargetRelease)
	case action == upgrade.GoBack:
		e.step(Downgrade, "", "the operator goes back from %s to %s", installed, wanted)
	case p.Migrates:
		e.step(Migration, "", "a Job migrates the schema of the database first")
	}
}

func (n *namespace) schedule(f *fleet, c *v1alpha1.Cinder, changed []string) *Schedule {
	m := ptr.Deref(c.Spec.Maintenance, v1alpha1.MaintenanceSpec{})
	s := &Schedule{Windows: m.Windows, WaitForIdle: m.WaitForIdle, RolloutUnknown: f.rolloutsUnknown}
	if opens, errs := admission.NextWindow(&m, n.in.Now); len(errs) == 0 && !opens.IsZero() {
		s.NextWindow = admission.FormatTime(opens)
	}
	switch {
	case c.Paused():
		s.Blocked = v1alpha1.ChangePaused
	case c.Stopped():
		s.Blocked = v1alpha1.ChangeStopped
	}
	rollout, waves := f.after.place(c)
	if rollout == nil {
		return s
	}
	s.Rollout, s.Waves = rollout.Name, waves
	for i := range waves {
		if w := &waves[i]; !w.NeedsApproval {
			w.ApprovalReason = f.approvalReason(rollout, w.Position, c, changed)
			w.NeedsApproval = w.ApprovalReason != ""
		}
	}
	switch {
	case rollout.Status.Phase == v1alpha1.RolloutStopped:
		s.RolloutHeld = v1alpha1.RolloutStopped
	case placement.IsSuspended(rollout):
		s.RolloutHeld = v1alpha1.RolloutSuspended
	}
	return s
}
