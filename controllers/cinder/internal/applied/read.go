// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package applied

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/database"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/rollout"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/upgrade"
)

const undecidedAccess = "the API has no Keystone, and every pod can delete its volumes; " +
	"set spec.api.allowUnauthenticated to false to refuse other pods, or to true to keep it open"

// Read reads all that the decision needs.
func (c *Reconciler) Read(ctx context.Context, p *pass.Pass) (*Run, error) {
	live, err := deployments.ListServices(ctx, p)
	if err != nil {
		return nil, err
	}
	// The steps edit the conditions in place.
	cr := *p.Cinder
	cr.Status.Conditions = p.Stored
	r := &Run{Reconciler: c, p: p}
	r.in = change.Input{
		Now: p.Now(), Cinder: &cr, Wanted: wantedSpecs(p), Report: c.LastReport(&cr), Services: map[string]string{},
		Proof: change.Proof{Revision: cr.Status.AppliedRevision, Digest: cr.Status.AppliedDigest},
	}
	for _, d := range live {
		r.in.Services[d.Name] = d.Labels[render.LabelComponent]
		if d.Name == cr.Name {
			r.in.APIScaledToZero = ptr.Deref(d.Spec.Replicas, 1) == 0
			if !cr.Spec.DecidesAPIAccess() && workload.OpenUndecided(d.Spec.Template) {
				r.in.UpdateHold = undecidedAccess
			}
		}
		if d.Name == render.SchedulerName(cr.Name) {
			r.in.Proof.HasScheduler, r.in.Proof.Label = true, d.Labels[render.LabelAppliedSpecs]
		}
	}
	if r.in.Proof.HasScheduler {
		if r.in.Proof.Key, err = p.Scope.ReadDigest(ctx, []byte(render.LabelAppliedSpecs)); client.IgnoreNotFound(err) != nil {
			return nil, err
		}
	}
	if err := r.load(ctx); err != nil {
		return nil, err
	}
	if err := r.freeUnattached(ctx); err != nil {
		return nil, err
	}
	r.ignoreUndecodable()
	r.in.Backends, r.in.Upgrade = p.Backends, upgrade.Of(&cr, p.Backends)
	p.Facts.Down, r.in.CheckWait = r.in.Down(), p.Intervals.CheckWait
	if r.in.NeedsInstalledImage() {
		if r.in.InstalledImage, err = database.InstalledImage(ctx, p); err != nil {
			return nil, fmt.Errorf("find the installed image: %w", err)
		}
	}
	r.readRenamedInputs(ctx)
	r.readRollout(ctx)
	return r, nil
}

// ignoreUndecodable takes the recorded spec of a backend that lacks a value which could not be decoded. The record must
// not get the incomplete one.
func (r *Run) ignoreUndecodable() {
	recorded := r.in.Record.Specs
	if recorded == nil {
		return
	}
	for _, b := range r.p.Backends {
		if spec, ok := recorded.Backends[b.Name]; ok && b.DecodeErrors.Spec() != nil && b.DeletionTimestamp.IsZero() {
			r.in.Wanted.Backends[b.Name] = spec
		}
	}
	for _, b := range r.p.BackupBackends {
		if spec, ok := recorded.BackupBackends[b.Name]; ok && b.DecodeErrors.Spec() != nil {
			r.in.Wanted.BackupBackends[b.Name] = spec
		}
	}
}

// readRenamedInputs looks for the Secrets and ConfigMaps that a waiting change replaces.
func (r *Run) readRenamedInputs(ctx context.Context) {
	if r.in.Record.Specs == nil || !r.in.Record.Change.Waits() {
		return
	}
	r.in.Gone = map[change.Reference]bool{}
	r.in.Record.Specs.WithImmediate(&r.in.Cinder.Spec).WithRenamedInputs(r.in.Wanted, func(secret bool, name string) bool {
		r.in.Gone[change.Reference{Secret: secret, Name: name}] = isGone(ctx, r.p, secret, name)
		return false
	})
}

// isGone is false after a failed read, which the step that needs the object reports.
func isGone(ctx context.Context, p *pass.Pass, secret bool, name string) bool {
	key := client.ObjectKey{Namespace: p.Cinder.TargetNamespace(), Name: name}
	if secret {
		_, err := p.Target.Inputs().Secret(ctx, key)
		return apierrors.IsNotFound(err)
	}
	_, err := p.Target.Inputs().ConfigMap(ctx, key)
	return apierrors.IsNotFound(err)
}

func (c *Reconciler) rolloutOf(ctx context.Context, cr *v1alpha1.Cinder) change.Rollout {
	if c.Rollouts == nil {
		return change.Rollout{}
	}
	v := c.Rollouts.Change(ctx, cr, "")
	return change.Rollout{Name: v.Rollout, UID: v.UID, Unknown: v.Unknown}
}

func (r *Run) readRollout(ctx context.Context) {
	if r.Rollouts == nil {
		return
	}
	r.in.Rollout = r.rolloutOf(ctx, r.in.Cinder)
	r.in.ChangeGoAhead = func(id string) *v1alpha1.ChangeWait {
		answer := r.Rollouts.Change(ctx, r.in.Cinder, id)
		// The rollout may have been deleted since the line above.
		answer.Released = answer.Released && answer.Rollout == r.in.Rollout.Name
		return waitOf(answer)
	}
	r.in.UpdateGoAhead = func(id string) *v1alpha1.ChangeWait { return waitOf(r.Rollouts.OperatorUpdate(ctx, r.in.Cinder, id)) }
}

func waitOf(answer rollout.Verdict) *v1alpha1.ChangeWait {
	if answer.Released {
		return nil
	}
	return &v1alpha1.ChangeWait{Reason: answer.Reason, Message: answer.Message}
}

func wantedSpecs(p *pass.Pass) change.Specs {
	return change.SpecsOf(admission.Specs{Cinder: p.Cinder, Backends: p.Backends, BackupBackends: p.BackupBackends})
}
