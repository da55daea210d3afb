// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/lru"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/report"
)

// Reconciler has the steps of this package.
type Reconciler struct {
	lastReport func(*v1alpha1.Cinder) *report.Report
	// results has the results of ended Jobs, by UID.
	results *lru.Cache
}

// New returns a Reconciler for at most this number of Cinders. lastReport may return nil.
func New(lastReport func(*v1alpha1.Cinder) *report.Report, cinders int) *Reconciler {
	const tasks = 3
	return &Reconciler{lastReport, lru.New(tasks * cinders)}
}

// Run runs the Jobs, and sets their conditions. It returns only errors that concern the whole pass.
func (r *Reconciler) Run(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	if p.Facts.KeepsOldConfig || p.Facts.LacksCredentials {
		return ctrl.Result{}, nil // the Jobs would read another service user than that of the spec
	}
	// A Job with a new input waits for those before it, which may create the service user.
	for _, t := range []task{registrationTask(p), internalTenantTask(p)} {
		if err := r.runTask(ctx, p, t); pass.EndsPass(err) {
			return ctrl.Result{}, err
		} else if err != nil {
			showError(p, t, err)
		}
	}
	t, names := volumeTypesTask(p)
	if err := r.runVolumeTypes(ctx, p, t, names); pass.EndsPass(err) {
		return ctrl.Result{}, err
	} else if err != nil {
		showError(p, t, err)
	}
	for name, value := range r.confirmedOptions(ctx, p) {
		if value != "" && value != p.Facts.SetupOptions[name] {
			p.Facts.SettingUp = "a setup Job has just ended"
			p.PollAfter(p.Intervals.NextPass)
		}
	}
	return holdInstallation(ctx, p)
}

// holdInstallation lets the first pods wait for the end of the Jobs, whatever their results are. So the first
// request finds the default type, and no pod restarts for it.
func holdInstallation(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	if p.Facts.SettingUp == "" {
		return ctrl.Result{}, nil
	}
	if services, err := deployments.ListServices(ctx, p); err != nil || len(services) > 0 {
		return ctrl.Result{}, err
	}
	p.SetFalse(v1alpha1.ConditionSchedulerReady, v1alpha1.ReasonWaitingForScheduler, "the services start after the setup: %s", p.Facts.SettingUp)
	return ctrl.Result{RequeueAfter: p.Intervals.DeploymentPolling}, nil
}

func showError(p *pass.Pass, t task, err error) {
	p.SetUnknown(t.condition, v1alpha1.ReasonReconcileError, err.Error())
	p.PollAfter(p.Intervals.DeploymentPolling)
}

// runTask runs a task with one item.
func (r *Reconciler) runTask(ctx context.Context, p *pass.Pass, t task) error {
	last, err := r.lastRun(ctx, p, t)
	if err != nil {
		return err
	}
	now, err := r.ensure(ctx, p, t, last, false)
	switch {
	case err != nil:
		return err
	case len(t.items) == 0:
		meta.RemoveStatusCondition(p.Conditions(), t.condition)
	case keepsCondition(p, t, now):
	case now.results == nil:
		showJob(ctx, p, t, now)
	case now.results[0].Refusal != "":
		p.SetFalse(t.condition, v1alpha1.ReasonSetupRefused, "%s; %s", now.results[0].Refusal, now.retryHint(t))
	default:
		p.SetTrue(t.condition, v1alpha1.ReasonSetupComplete, t.done)
	}
	return nil
}

// keepsCondition leaves the last result in the status while a Job repeats the same work.
func keepsCondition(p *pass.Pass, t task, now run) bool {
	c := meta.FindStatusCondition(*p.Conditions(), t.condition)
	if c == nil || !now.repeats() {
		return false
	}
	c.ObservedGeneration = p.Cinder.Generation
	return true
}

// showJob sets the condition of a task that has no results.
func showJob(ctx context.Context, p *pass.Pass, t task, of run) {
	job := of.job
	if jobstatus.Failed(job) {
		p.SetFalse(t.condition, v1alpha1.ReasonSetupJobFailed, "Job %s on %s has failed (%s); %s", job.Name, p.Target, jobs.Failure(ctx, p, job).Message, of.retryHint(t))
		return
	}
	message := "Job " + render.SetupName(p.Cinder.Name, t.name) + " waits for the end of an earlier Job"
	if job != nil {
		message = jobs.Progress(ctx, p, job, t.does).Message
	}
	p.SetUnknown(t.condition, v1alpha1.ReasonSetupInProgress, message)
	p.Facts.SettingUp = cmp.Or(p.Facts.SettingUp, message)
	p.PollAfter(p.Intervals.DeploymentPolling)
}
