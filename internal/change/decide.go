// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/v1alpha1"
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
	// APIScaledToZero says that the Deployment of the API wants no pods.
	APIScaledToZero bool
	// UpdateHold says why an update of the operator must not restart the pods; empty if it may.
	UpdateHold string
	// Check may be nil. CheckWait is how long the rest of a commit waits for a running check, so that the services restart only once.
	Check     Checker
	CheckWait time.Duration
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
	// Served are the specs that the services keep while the schema is migrated for Specs, or nil.
	Served *Specs
	// Turn says that a change waits for nothing but its checks. Due are the checks that have had their turn and not passed.
	Turn bool
	Due  []Check
	// Record is the next record.
	Record Record
	// Incomplete says that the steps will end early. The stored record must stay as it is then.
	Incomplete bool
	// HubIncomplete says that a rebuilt hub still lacks backends, so no edit was checked.
	HubIncomplete bool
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

	next.Started = !in.Down()

	applied, known := in.appliedSpecs(plan.CanWait)
	if in.lacksBackends(applied) {
		for _, zone := range applied.BackupZones() {
			if len(in.Wanted.BackupsOf(zone)) == 0 {
				applied.BackupBackends = applied.backupsWithout(zone) // its step says that the resource is missing
			}
		}
		plan.Specs, plan.Incomplete, plan.HubIncomplete = &applied, true, true
		return plan
	}
	if in.takesUpgradeBack(applied) {
		next.waitAgain()
	}

	e := &edit{Input: in, plan: &plan, applied: applied, known: known, rollout: rollout}
	if plan.Specs = e.choose(); plan.Specs == nil {
		return plan
	}
	if !plan.Incomplete {
		next.Specs = plan.Specs
	}
	in.keepFormer(&plan, applied, known)
	return plan
}

// describe notes what the change does.
func (c *Change) describe(from, to Specs) {
	c.From, c.Changed, c.Values = from.Revision(), from.Changed(to), from.Values(to)
}

// Available reports whether all backends are served, and all services are available. isTrue answers for a type of condition.
func Available(isTrue func(typ string) bool) bool {
	return !slices.ContainsFunc([]string{
		v1alpha1.ConditionBackendsReady, v1alpha1.ConditionBackupBackendReady, v1alpha1.ConditionSchedulerReady,
		v1alpha1.ConditionVolumeServicesReady, v1alpha1.ConditionBackupServiceReady, v1alpha1.ConditionDeploymentReady,
	}, func(typ string) bool { return !isTrue(typ) })
}
