// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"errors"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/backends"
	"c5c3.io/cinder-operator/controllers/cinder/internal/credentials"
	"c5c3.io/cinder-operator/controllers/cinder/internal/database"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/readiness"
	"c5c3.io/cinder-operator/controllers/cinder/internal/selftest"
	"c5c3.io/cinder-operator/controllers/cinder/internal/stop"
	"c5c3.io/cinder-operator/controllers/cinder/internal/succession"
	"c5c3.io/cinder-operator/controllers/pipeline"
)

// outcome is what the parts of a pass have returned so far.
type outcome struct {
	res ctrl.Result
	err error
}

func (o *outcome) requeues() bool { return o.err != nil || !o.res.IsZero() }

// runMove returns true if no step may run, because the children may belong to another Cinder.
func (r *Reconciler) runMove(ctx context.Context, p *pass.Pass) (moving bool, _ ctrl.Result, _ error) {
	err := p.ListBackends(ctx)
	if err == nil {
		moving, err = succession.Reconciler{Registry: r.Registry, Namespace: r.Namespace}.Run(ctx, p)
	}
	if moving {
		r.probes.Forget(client.ObjectKeyFromObject(p.Cinder))
		r.reports.Forget(client.ObjectKeyFromObject(p.Cinder))
		p.Scope = nil // there is nothing to observe
		p.PollAfter(r.Intervals.SecretPolling)
	}
	out := outcome{res: ctrl.Result{RequeueAfter: p.RequeueAfter()}}
	if err != nil {
		out.res = ctrl.Result{}
		r.fail(ctx, p, &out, v1alpha1.ConditionSecretsReady, err)
	}
	return moving || err != nil, out.res, out.err
}

// runSteps protects the nodes first, because that waits for no decision.
func (r *Reconciler) runSteps(ctx context.Context, p *pass.Pass, s *steps) (ctrl.Result, error) {
	withdrawErr := backends.WithdrawHostAccess(ctx, p)
	out := &outcome{}
	if p.Cinder.Stopped() {
		r.runStop(ctx, p, s, out)
	} else {
		r.runPlan(ctx, p, s, out)
	}
	if withdrawErr != nil {
		r.fail(ctx, p, out, v1alpha1.ConditionBackendsReady, withdrawErr)
	}
	if out.err != nil {
		return ctrl.Result{}, out.err
	}
	after := p.RequeueAfter()
	sooner := out.res.IsZero() || after < out.res.RequeueAfter
	if after > 0 && sooner {
		out.res.RequeueAfter = after
	}
	return out.res, nil
}

// runStop counts a stop as ended only when the target cluster has its record, which survives the hub.
func (r *Reconciler) runStop(ctx context.Context, p *pass.Pass, s *steps, out *outcome) {
	r.probes.Forget(client.ObjectKeyFromObject(p.Cinder))
	release, err := database.LoadRelease(ctx, p)
	if err != nil {
		r.fail(ctx, p, out, v1alpha1.ConditionSecretsReady, err)
		return
	}
	if err := selftest.Interrupt(ctx, p); err != nil {
		r.fail(ctx, p, out, v1alpha1.ConditionVolumeTestPassed, err)
	}
	if err := stop.Run(ctx, p, r.reports.Last(p.Cinder)); err != nil {
		r.fail(ctx, p, out, v1alpha1.ConditionSecretsReady, err)
	}
	if err := release.Store(ctx, p); err != nil {
		r.fail(ctx, p, out, v1alpha1.ConditionSecretsReady, err)
	}
	if p.Cinder.DecodeErrors.Spec() != nil {
		return
	}
	if err := s.database.KeepAccount(ctx, p); err != nil {
		r.fail(ctx, p, out, v1alpha1.ConditionDatabaseReady, err)
	}
}

// runPlan reads, decides, stores, applies and reports.
func (r *Reconciler) runPlan(ctx context.Context, p *pass.Pass, s *steps, out *outcome) {
	release, err := database.LoadRelease(ctx, p)
	if err != nil {
		r.fail(ctx, p, out, v1alpha1.ConditionDatabaseReady, err)
		return
	}
	run, err := r.applied.Read(ctx, p)
	if err != nil {
		r.fail(ctx, p, out, v1alpha1.ConditionUpToDate, err)
		return
	}
	if err = run.Decide(ctx); err == nil {
		err = run.Store(ctx)
	}
	if err != nil {
		r.fail(ctx, p, out, v1alpha1.ConditionUpToDate, err)
		return
	}
	test := selftest.Prepare(ctx, p, r.Rollouts)
	hasSpecs, err := run.UseSpecs(ctx)
	if err != nil {
		r.fail(ctx, p, out, v1alpha1.ConditionUpToDate, err)
		return
	}
	if hasSpecs {
		out.res, out.err = r.table(s).Run(ctx, p)
		credentials.ListMissing(ctx, p)
		// VPAReady belongs to the parallel steps, which run last.
		p.WarnOfCleanups(out.err == nil && p.Reported(v1alpha1.ConditionVPAReady))
	}
	checksErr := run.RunChecks(ctx)
	if err := errors.Join(run.Report(ctx), checksErr); err != nil {
		r.fail(ctx, p, out, v1alpha1.ConditionUpToDate, err)
	} else if err := test.Run(ctx); err != nil {
		r.fail(ctx, p, out, v1alpha1.ConditionVolumeTestPassed, err)
	}
	if err := release.Store(ctx, p); err != nil {
		r.fail(ctx, p, out, v1alpha1.ConditionDatabaseReady, err)
	}
}

// fail shows an error from outside the steps on its condition.
func (r *Reconciler) fail(ctx context.Context, p *pass.Pass, out *outcome, condition string, err error) {
	pipeline.LogEarlyEnd(ctx, "", err.Error())
	if res, handled := r.handleStepError(p, "", err); handled {
		out.res = res
		return
	}
	p.SetUnknown(condition, v1alpha1.ReasonReconcileError, err.Error())
	out.err = errors.Join(out.err, err)
}

// observe ends a pass with the observers, and adds their error to its outcome.
func (r *Reconciler) observe(ctx context.Context, p *pass.Pass, out *outcome) {
	if p.Scope == nil {
		// The cluster is unavailable, so the state of the children is unknown.
		return
	}
	err := readiness.Observe(ctx, p, r.observers())
	if err == nil {
		return
	}
	if pass.EndsPass(err) && out.requeues() {
		// The next pass reports the cluster if it is still unavailable.
		return
	}
	if retry, handled := r.handleStepError(p, "", err); handled {
		*out = outcome{res: retry}
		return
	}
	*out = outcome{err: errors.Join(out.err, err)}
}

// holdUndecodable replaces the steps for a Cinder whose spec lacks a value that could not be decoded. The steps
// would apply the default instead. Only the protection of the nodes goes on.
func (r *Reconciler) holdUndecodable(ctx context.Context, p *pass.Pass, why error) (ctrl.Result, error) {
	pipeline.LogEarlyEnd(ctx, "", why.Error())
	p.SetFalse(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonConfigError, "the operator cannot read the spec, and leaves the services as they are: %v", why)
	if err := backends.WithdrawHostAccess(ctx, p); err != nil {
		return r.endPass(ctx, p, err)
	}
	return ctrl.Result{RequeueAfter: r.Intervals.Resync}, nil
}
