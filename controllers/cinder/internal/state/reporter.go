// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"context"
	"errors"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/probes"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/report"
)

// Reconciler has the steps of this package.
type Reconciler struct {
	Reports *probes.Reports
}

// tokenText is the text whose keyed digest is the token of the hub. So the token needs no Secret of its
// own, and survives the hub. Annotations show the digests of credentials, so no credential may equal
// this text.
const tokenText = "token of the report\n"

// cleanupRetry is the time after which an ended Job runs again, if the row is still there.
const cleanupRetry = 10 * time.Minute

// RunReporter applies or deletes the objects of the reporter. It returns only errors that concern the
// whole pass. Update puts any other one into the conditions.
func (r *Reconciler) RunReporter(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	run := applyReporter
	if !p.Cinder.Spec.ReporterEnabled() {
		run = deleteReporter
	}
	err := errors.Join(run(ctx, p), r.removeBackupRow(ctx, p))
	if pass.EndsPass(err) {
		return ctrl.Result{}, err
	}
	warning := pass.Warning{Reason: v1alpha1.EventReporterNotApplied}
	if err != nil {
		p.Facts.ReporterError, warning.Note = err.Error(), err.Error()
		p.PollAfter(p.Intervals.Resync)
	}
	p.Warn(warning)
	return ctrl.Result{}, nil
}

func applyReporter(ctx context.Context, p *pass.Pass) error {
	token, err := p.Digest(ctx, tokenText)
	if err != nil {
		return err
	}
	// The reporter reads the same configuration as the scheduler.
	reporter := assembly.Scheduler(p.Cinder, p.Facts.Facts)
	reporter.Name = render.ReporterName(p.Cinder.Name)
	reporter, err = p.Assemble(ctx, reporter)
	if err != nil {
		return err
	}
	code, codeHash := scripts.Reporter(p.Cinder)
	if _, err := pass.Apply(ctx, p, code); err != nil {
		return err
	}
	// The hub asks only while the Deployment exists. So it never sends the token to a foreign Service.
	if _, err := pass.Apply(ctx, p, workload.ReporterService(p.Cinder)); err != nil {
		return err
	}
	_, err = pass.Apply(ctx, p, workload.Reporter(p.Cinder, reporter.Facts, token, codeHash))
	return err
}

func deleteReporter(ctx context.Context, p *pass.Pass) error {
	name := metav1.ObjectMeta{Name: render.ReporterName(p.Cinder.Name)}
	return errors.Join(p.DeleteChild(ctx, &appsv1.Deployment{ObjectMeta: name}),
		p.DeleteChild(ctx, &corev1.Service{ObjectMeta: name}), p.DeleteChild(ctx, &corev1.ConfigMap{ObjectMeta: name}))
}

// removeBackupRow runs a Job while the report shows the row of a backup service that does not exist. It
// waits until the row is down, because a running service would write it again.
func (r *Reconciler) removeBackupRow(ctx context.Context, p *pass.Pass) error {
	name, host := render.BackupCleanupName(p.Cinder.Name), render.BackupHost(p.Cinder.Name)
	wanted := p.Facts.Backup == nil && p.Cinder.Spec.ReporterEnabled()
	if wanted {
		last := r.Reports.Last(p.Cinder)
		if last == nil || !last.Services.Fresh(p.Now()) {
			return nil
		}
		row := last.Services.Row(report.BinaryBackup, host)
		err := p.Scope.Get(ctx, render.BackupName(p.Cinder.Name), &appsv1.Deployment{})
		if client.IgnoreNotFound(err) != nil {
			return err
		}
		wanted = apierrors.IsNotFound(err) && row.Host != "" && !row.Up
	}
	warning := pass.Warning{Reason: v1alpha1.EventBackupCleanupFailed}
	if !wanted {
		p.Warn(warning)
		return p.DeleteChild(ctx, &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Name: name}})
	}
	job, err := jobs.Ensure(ctx, p, workload.BackupCleanup(p.Cinder, p.Facts.Facts))
	if err != nil || !jobs.Ended(job) {
		return err
	}
	if jobs.Failed(job) {
		warning.Note = jobs.Failure(ctx, p, job).Within("Job "+name+" could not remove the backup service "+host+" from the database (", "); it runs again in 10 minutes").Message
		p.Warn(warning)
	}
	if wait := jobs.EndTime(job).Add(cleanupRetry).Sub(p.Now()); wait > 0 {
		p.PollAfter(wait)
		return nil
	}
	return p.DeleteChild(ctx, job)
}
