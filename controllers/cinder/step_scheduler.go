// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"

	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render/assembly"
)

var schedulerService = pass.Service{
	Condition: v1alpha1.ConditionSchedulerReady, Ready: v1alpha1.ReasonSchedulerReady,
	Waiting: v1alpha1.ReasonWaitingForScheduler, Message: "the scheduler is available",
}

// reconcileScheduler applies the scheduler Deployment. Except during an upgrade, the pass goes on
// while the scheduler is not available.
func (r *Reconciler) reconcileScheduler(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	scheduler, err := p.Assemble(ctx, assembly.Scheduler(p.Cinder, p.Facts.Facts))
	if err != nil {
		return ctrl.Result{}, err
	}
	live, err := p.ApplyService(ctx, scheduler.Render())
	missing, err := p.AppliedRollout(ctx, live, err)
	if err != nil {
		return ctrl.Result{}, err
	}
	return p.Report(schedulerService, missing.Message, ""), nil
}
