// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package applied

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/lru"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/checks"
	"c5c3.io/cinder-operator/controllers/cinder/internal/configuration"
	"c5c3.io/cinder-operator/controllers/cinder/internal/database"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/rollout"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/report"
)

// Options are what a Reconciler needs.
type Options struct {
	// Rollouts may be nil, and Version may be empty; see the options of package cinder.
	Rollouts rollout.Gate
	Version  string
	// LastReport returns the last report of a Cinder, or nil.
	LastReport func(*v1alpha1.Cinder) *report.Report
}

// Reconciler finds the specs and pod templates with which the steps run.
type Reconciler struct {
	Options
	checks *checks.Reconciler
	// written has the version of each record that this process wrote or read last, by the UID of the Cinder.
	written *lru.Cache
}

// New returns a Reconciler for at most this number of Cinders.
func New(opts Options, cinders int) *Reconciler {
	return &Reconciler{opts, checks.New(cinders), lru.New(cinders)}
}

// Run is the state of one pass.
type Run struct {
	*Reconciler
	p       *pass.Pass
	in      change.Input
	plan    change.Plan
	checked *checks.Run
	// stored is the text of the record on the cluster, and storedDigest the digest of its specs if they count.
	stored       []byte
	storedDigest string
	// digest is the digest of the specs in the next record; empty if it has none.
	digest string
	// lost says why the record has no specs that count, although it should.
	lost string
	// templates are those of the record. The steps update them.
	templates map[string]change.Template
	// unwritten says that the steps have the specs of a change which not all Deployments have got.
	unwritten bool
	// freed are the unattached backends whose deletion this pass has ended.
	freed []string
}

// Decide reads the results of the checks, and makes the plan.
func (r *Run) Decide(ctx context.Context) error {
	r.checked = r.checks.Begin(r.p)
	r.in.Check = func(applied, wanted change.Specs) (change.Specs, []change.Check) {
		return r.checked.Wanted(ctx, applied, wanted)
	}
	r.plan = change.Decide(&r.in)
	r.templates = map[string]change.Template{}
	maps.Copy(r.templates, r.plan.Record.Templates)
	if specs := r.plan.Record.Specs; specs != nil {
		r.digest = specs.Digest()
	}
	if r.plan.Specs != nil && !r.plan.Incomplete {
		r.plan.Record.Unattached = r.unattached(*cmp.Or(r.plan.Served, r.plan.Specs))
	}
	return r.checked.Err()
}

// Store stores new specs before the steps apply them. If no change can wait, the steps run without that, and Report
// tries again.
func (r *Run) Store(ctx context.Context) error {
	neverRan := r.stored == nil && len(r.in.Services) == 0
	if r.plan.Incomplete || r.digest == r.storedDigest || neverRan {
		return nil
	}
	if err := r.store(ctx, &r.plan.Record); r.plan.CanWait || pass.EndsPass(err) {
		return err
	}
	return nil
}

// RunChecks runs the Jobs of the checks. It comes after the steps, also if they have ended early: the edit may be their repair.
func (r *Run) RunChecks(ctx context.Context) error {
	p := r.p
	reachedJobs := p.Reported(v1alpha1.ConditionDatabaseReady)
	switch {
	case r.plan.HubIncomplete:
		return nil // nothing says which Jobs are obsolete
	case len(r.in.Services) == 0 && !reachedJobs:
		return nil // the scripts or the NetworkPolicy may be missing
	}
	if err := r.checked.RunJobs(ctx, r.plan.Turn); err != nil || !reachedJobs {
		return err
	}
	return configuration.Unstage(ctx, p)
}

// Report stores the record as the steps have left it, and then shows it in the status.
func (r *Run) Report(ctx context.Context) error {
	p, record := r.p, r.plan.Record
	if r.plan.Specs != nil {
		outcome := r.outcome()
		record = r.plan.After(&r.in, outcome)
		if settled := !record.Change.Waits() && record.Running() == nil; settled && outcome.Works {
			r.checked.ForgetImages()
		}
		r.pollAfter(&record, outcome)
	}
	r.pollWhileWaiting(&record)
	database.WarnOfStaleServices(p, r.in.Upgrade)
	waitsForOtherReason := record.Change.Waits() && record.Change.State != v1alpha1.ChangeUpgradeHeld
	if r.in.UpgradeHeld() && !waitsForOtherReason {
		database.ReportHold(p, r.in.Upgrade)
	}
	checks.Show(p, slices.Concat(r.plan.Due, p.Facts.Held))
	if r.stored == nil && len(r.in.Services)+len(p.Facts.Updated) == 0 && r.plan.Specs != nil {
		return nil // no service has run yet
	}
	var storeErr error
	if !r.plan.Incomplete {
		storeErr = r.store(ctx, &record)
	}
	r.warnOfRecord(&record)
	if storeErr != nil {
		return storeErr // the status must not get ahead of the record
	}
	r.show(&record)
	return r.labelScheduler(ctx)
}

func (r *Run) outcome() change.Outcome {
	p := r.p
	var detaching []string
	for _, b := range p.Facts.DeletedBackends() {
		if !b.InUse {
			detaching = append(detaching, b.Name)
		}
	}
	partWaits := p.Facts.SettingUp != "" || len(p.Facts.Held) > 0 || p.Next != nil || p.Facts.LacksCredentials
	return change.Outcome{
		Detaching: detaching,
		Written:   p.Reported(v1alpha1.ConditionDeploymentReady) && meta.IsStatusConditionTrue(*p.Conditions(), v1alpha1.ConditionDatabaseReady) && !partWaits,
		Works:     change.Available(func(typ string) bool { return meta.IsStatusConditionTrue(*p.Conditions(), typ) }) && !p.Facts.KeepsOldConfig,
		Fault:     p.Facts.Fault,
		Updated:   p.Facts.Updated,
		Templates: r.templates,
		Version:   r.Version,
	}
}

func (r *Run) pollAfter(record *change.Record, outcome change.Outcome) {
	inProgress := record.Running() != nil || record.Update.InProgress()
	if inProgress && outcome.ReplacesPods() {
		// Before Kubernetes 1.35, no event tells that the last old pod is gone.
		r.p.PollAfter(r.p.Intervals.DeploymentPolling)
	}
	if !record.Update.InProgress() {
		return
	}
	if before := r.plan.Record.Update; !before.InProgress() || before.ID != record.Update.ID {
		// The update has begun in this pass, and the next one applies it.
		r.p.PollAfter(r.p.Intervals.NextPass)
	}
}

func (r *Run) pollWhileWaiting(record *change.Record) {
	for _, c := range []*change.Change{record.Change, record.Update} {
		if !c.Waits() {
			continue
		}
		if c.Until != nil && !r.plan.Incomplete && c.Until.After(r.in.Now) {
			r.p.PollAfter(max(c.Until.Sub(r.p.Now()), time.Millisecond))
		}
		if c.State == v1alpha1.ChangeWaitingForIdle {
			r.p.PollAfter(r.p.Intervals.DeploymentPolling)
		}
	}
}
