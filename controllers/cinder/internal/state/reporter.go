// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"context"
	"errors"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/probes"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// Steps are the steps of this package, for one pass.
type Steps struct {
	// Reports outlives the pass.
	Reports *probes.Reports

	// These say why the objects of the reporter and the CronJob of the usage audit could not be applied.
	reporterError, usageAuditError string
}

// RunReporter applies or deletes the objects of the reporter. It returns only errors that concern the
// whole pass. Update puts any other one into the conditions.
func (r *Steps) RunReporter(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	run := applyReporter
	if !p.Cinder.Spec.ReporterEnabled() {
		run = deleteReporter
	}
	err := run(ctx, p)
	if !p.Facts.Waits { // otherwise the specs do not say which services exist
		err = errors.Join(err, r.removeBackupRow(ctx, p), r.removeReplicaRows(ctx, p))
	}
	if pass.EndsPass(err) {
		return ctrl.Result{}, err
	}
	warning := pass.Warning{Reason: v1alpha1.EventReporterNotApplied}
	if err != nil {
		r.reporterError, warning.Note = err.Error(), err.Error()
		p.PollAfter(p.Intervals.Resync)
	}
	p.Warn(warning)
	return ctrl.Result{}, nil
}

func applyReporter(ctx context.Context, p *pass.Pass) error {
	token, err := p.Digest(ctx, render.ReportTokenText)
	if err != nil {
		return err
	}
	// The reporter reads the same configuration as the scheduler.
	reporter := assembly.Scheduler(p.Cinder, p.Facts.Facts)
	reporter.Name = render.ReporterName(p.Cinder.Name)
	reporter, err = deployments.Assemble(ctx, p, reporter)
	if err != nil {
		return err
	}
	// The hub asks only while the Deployment exists. So it never sends the token to a foreign Service.
	if _, err := pass.Apply(ctx, p, workload.ReporterService(p.Cinder)); err != nil {
		return err
	}
	_, err = pass.Apply(ctx, p, workload.Reporter(reporter.Cinder, reporter.Facts, token))
	return err
}

func deleteReporter(ctx context.Context, p *pass.Pass) error {
	name := metav1.ObjectMeta{Name: render.ReporterName(p.Cinder.Name)}
	return errors.Join(p.DeleteChild(ctx, &appsv1.Deployment{ObjectMeta: name}),
		p.DeleteChild(ctx, &corev1.Service{ObjectMeta: name}))
}
