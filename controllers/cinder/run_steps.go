// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"errors"

	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/backends"
	"c5c3.io/cinder-operator/controllers/cinder/internal/database"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/pipeline"
)

// outcome is what the parts of a pass have returned so far.
type outcome struct {
	res ctrl.Result
	err error
}

// runSteps protects the data and the nodes first, because that waits for no decision.
func (r *Reconciler) runSteps(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	database.Retain(ctx, p)
	withdrawErr := backends.WithdrawHostAccess(ctx, p)
	out := &outcome{}
	r.runPlan(ctx, p, out)
	r.failed(ctx, p, out, v1alpha1.ConditionBackendsReady, withdrawErr)
	if out.err != nil {
		return ctrl.Result{}, out.err
	}
	if after := p.RequeueAfter(); after > 0 && (out.res.IsZero() || after < out.res.RequeueAfter) {
		out.res.RequeueAfter = after
	}
	return out.res, nil
}

// runPlan reads, decides, stores, applies and reports.
func (r *Reconciler) runPlan(ctx context.Context, p *pass.Pass, out *outcome) {
	release, err := database.LoadRelease(ctx, p)
	if r.failed(ctx, p, out, v1alpha1.ConditionDatabaseReady, err) {
		return
	}
	run, err := r.changes.Read(ctx, p)
	if r.failed(ctx, p, out, v1alpha1.ConditionUpToDate, err) {
		return
	}
	run.Decide()
	if r.failed(ctx, p, out, v1alpha1.ConditionUpToDate, run.Store(ctx)) {
		return
	}
	if run.Serve() {
		out.res, out.err = r.steps.Run(ctx, p)
	}
	r.failed(ctx, p, out, v1alpha1.ConditionUpToDate, run.Report(ctx))
	r.failed(ctx, p, out, v1alpha1.ConditionDatabaseReady, release.Store(ctx, p))
}

// failed shows an error from outside the steps on its condition, and reports whether there is one.
func (r *Reconciler) failed(ctx context.Context, p *pass.Pass, out *outcome, condition string, err error) bool {
	if err == nil {
		return false
	}
	pipeline.LogEarlyEnd(ctx, "", err.Error())
	if res, handled := r.handleStepError(p, "", err); handled {
		out.res = res
		return true
	}
	p.SetUnknown(condition, v1alpha1.ReasonReconcileError, err.Error())
	out.err = errors.Join(out.err, err)
	return true
}
