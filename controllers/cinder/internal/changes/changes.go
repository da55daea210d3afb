// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package changes

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/lru"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/database"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/rollout"
	"c5c3.io/cinder-operator/internal/render"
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

// Reconciler decides with which specs and pod templates the steps run.
type Reconciler struct {
	Options
	// written has the version of each record that this process wrote or read last, by the UID of the Cinder.
	written *lru.Cache
}

// New returns a Reconciler for at most this number of Cinders.
func New(opts Options, cinders int) *Reconciler { return &Reconciler{opts, lru.New(cinders)} }

// run is the state of one pass.
type run struct {
	*Reconciler
	p *pass.Pass
	record
	// stored is the text of the record on the cluster; nil if there is none.
	stored []byte
	// services are the components of the existing Deployments, by their names.
	services map[string]string
	hold     database.Hold
	// released are the unattached backends whose deletion this pass has ended.
	released []string
}

// Run runs the steps with the specs that may be applied. It leaves these specs in the pass, for the observers.
// It returns the errors of its own reads and writes; the caller keeps those of the steps.
func (c *Reconciler) Run(ctx context.Context, p *pass.Pass, steps func()) error {
	r := &run{Reconciler: c, p: p, services: map[string]string{}}
	deployments, err := p.ServiceDeployments(ctx)
	for _, d := range deployments {
		r.services[d.Name] = d.Labels[render.LabelComponent]
	}
	if err := errors.Join(err, listBackends(ctx, p)); err != nil {
		return err
	}
	if err := r.load(ctx); err != nil {
		return err
	}
	if err := r.forgetIfOutdated(ctx, deployments); err != nil {
		return err
	}
	if err := r.releaseUnattached(ctx); err != nil {
		return err
	}
	r.hold = database.HoldOf(p)
	r.Installing = r.Installing || r.stored == nil && len(deployments) == 0
	choice := r.chooseSpecs(ctx)
	if choice.specs == nil {
		r.report()
		return nil
	}
	if !choice.incomplete {
		r.noteUnattached(*choice.specs)
	}
	if choice.recordFirst {
		// After a crash, the next pass must not take the pods back to the earlier specs.
		if err := r.store(ctx); err != nil {
			return err
		}
	}
	if choice.incomplete && len(p.BackupBackends) == 0 {
		choice.specs.BackupBackends = nil // its step says that the resource is missing
	}
	serve(p, *choice.specs)
	p.Facts.UpgradeHeld = r.hold.Message != ""
	if r.Version != "" {
		p.Keep = r.keepTemplate
	}
	steps()
	r.finishChanges()
	if !r.Change.waits() || r.Change.State == v1alpha1.ChangeUpgradeHeld {
		r.hold.Report(p)
	}
	if r.stored == nil && len(deployments)+len(p.Facts.RolledOut) == 0 {
		return nil // no service has run yet
	}
	if !choice.incomplete {
		r.decideUpdate(ctx)
		if err := r.store(ctx); err != nil {
			return err
		}
	}
	r.report()
	return nil
}

// next returns the change with this revision. It keeps the ID and the time of a change that waits already.
func (r *run) next(last *change, shown *v1alpha1.ChangeStatus, revision string) *change {
	c := &change{Revision: revision}
	c.Since = metav1.NewTime(r.p.Now().Truncate(time.Second))
	switch {
	case last.waits() && (last.Revision == revision || last.Since.Before(&r.p.Cinder.CreationTimestamp)):
		// The time also tells a rollout that a change has waited before the hub was rebuilt.
		c.Since = last.Since
	case shown.Waits() && shown.ID == idOf(revision, shown.Since):
		c.Since = shown.Since
	}
	c.ID = idOf(revision, c.Since)
	if last != nil && last.ID == c.ID && shown != nil && shown.State == v1alpha1.ChangeWaitingForIdle {
		c.IdleSince = last.IdleSince
	}
	return c
}

// idOf includes the time, so that an approval or an annotation does not count for the same change at a later time.
func idOf(revision string, since metav1.Time) string {
	return render.Digest(revision, since.UTC().Format(time.RFC3339))[:10]
}

// advance sets the state of a change that has not begun. last is the change that it replaces, or nil.
func (r *run) advance(c, last *change, s situation) {
	p, cr := r.p, r.p.Cinder
	s.now, s.maintenance, s.idleSince, s.report = p.Now(), cr.Spec.Maintenance, c.IdleSince.Time, r.LastReport(cr)
	s.urgent = s.urgent || r.Installing || cr.Status.UpgradePhase != "" || last.mayHaveFailed() ||
		slices.ContainsFunc(strings.Split(cr.Annotations[v1alpha1.AnnotationApplyNow], ","), func(id string) bool { return strings.TrimSpace(id) == c.ID })
	d := decide(s)
	c.State, c.why, c.IdleSince = d.state, d.why, metav1.NewTime(d.idleSince.Truncate(time.Second))
	if !d.until.IsZero() {
		c.Until = new(metav1.NewTime(d.until.Truncate(time.Second)))
		p.PollAfter(max(d.until.Sub(s.now), time.Millisecond))
	}
	switch d.state {
	case v1alpha1.ChangeWaitingForIdle:
		p.PollAfter(p.Intervals.DeploymentPolling)
	case v1alpha1.ChangeInProgress:
		c.WasAvailable = last.mayHaveFailed() || available(p.Stored)
	}
}

// available reports whether all backends are served, and all services are available.
func available(conditions []metav1.Condition) bool {
	return !slices.ContainsFunc([]string{
		v1alpha1.ConditionBackendsReady, v1alpha1.ConditionBackupBackendReady, v1alpha1.ConditionSchedulerReady,
		v1alpha1.ConditionVolumeServicesReady, v1alpha1.ConditionBackupServiceReady, v1alpha1.ConditionDeploymentReady,
	}, func(typ string) bool { return !meta.IsStatusConditionTrue(conditions, typ) })
}

// finishChanges ends the changes whose migration and rollouts this pass has seen complete.
func (r *run) finishChanges() {
	p := r.p
	done := p.Reported(v1alpha1.ConditionDeploymentReady) && meta.IsStatusConditionTrue(*p.Conditions(), v1alpha1.ConditionDatabaseReady)
	works := done && available(*p.Conditions()) && !p.Facts.KeepsOldConfig
	r.Installing = r.Installing && !works
	rolling := slices.Contains(slices.Collect(maps.Values(p.Facts.RolledOut)), false)
	for _, c := range []*change{r.Change, r.Update} {
		if !c.inProgress() || !done {
			continue
		}
		switch c.Written = true; {
		case rolling:
			// Before Kubernetes 1.35, no event tells that the last old pod is gone.
			p.PollAfter(p.Intervals.DeploymentPolling)
		case works || !c.WasAvailable:
			c.State, c.WasAvailable = v1alpha1.ChangeApplied, false
		}
	}
}
