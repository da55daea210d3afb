// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workloads

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/readiness"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
)

var schedulerReady = readiness.Condition{
	Type: v1alpha1.ConditionSchedulerReady, Ready: v1alpha1.ReasonSchedulerReady,
	Waiting: v1alpha1.ReasonWaitingForScheduler, Message: "the scheduler is available",
}

// SchedulerObserver checks the Deployment of the scheduler.
var SchedulerObserver = schedulerReady.Observer(func(ctx context.Context, children *readiness.Children) (string, error) {
	return children.Missing(ctx, render.SchedulerName(children.Cinder.Name), &appsv1.Deployment{})
})

// Scheduler applies the scheduler Deployment.
func Scheduler(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	scheduler, err := deployments.Assemble(ctx, p, assembly.Scheduler(p.Cinder, p.Facts.Facts))
	if err != nil {
		return ctrl.Result{}, err
	}
	live, err := deployments.Apply(ctx, p, scheduler.Render())
	cause, terminating := deployments.AsTerminating(err)
	if !terminating {
		if err != nil {
			return ctrl.Result{}, err
		}
		cause = deployments.Track(ctx, p, live)
	}
	schedulerReady.Report(p, cause.Message, "")
	return ctrl.Result{}, nil
}
