// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

const suffixDBMigrate = "db-migrate"

// reportUpgradeCheck records an event with the result of the upgrade check, once for each Job.
// Every pass of the rollout calls it, so that the event is only late if the annotation cannot be
// written.
func reportUpgradeCheck(ctx context.Context, p *pass.Pass) error {
	job, err := jobs.Get(ctx, p, render.DBMigrateName(p.Cinder.Name))
	if err != nil {
		return err
	}
	status := &p.Cinder.Status
	intent := workload.DBMigrate(p.Cinder, p.Facts.Facts, status.InstalledRelease, status.TargetRelease)
	if !jobstatus.Succeeded(job) || job.Annotations[render.AnnotationRerunKey] != intent.Annotations[render.AnnotationRerunKey] {
		return nil
	}
	firstReport, err := jobs.Report{Kind: suffixDBMigrate, DeferredEvent: v1alpha1.EventUpgradeCheckEmissionDeferred}.Once(ctx, p, job)
	if err != nil || !firstReport {
		return err
	}
	// The check is only informative, so no error here may stop the upgrade.
	output, err := jobs.Output(ctx, p, job)
	pass.LogUnread(ctx, err)
	kind, reason, note := upgradeCheckEvent(status.TargetRelease, output)
	p.RecordEvent(kind, reason, "%s", note)
	return nil
}

// upgradeCheckEvent returns the event for the output of the Job. A higher code means a worse result.
func upgradeCheckEvent(target, output string) (kind, reason, note string) {
	var code int
	_, err := fmt.Sscanf(output, workload.MigrateMessage+"%d", &code)
	check := "the upgrade check for release " + target
	switch {
	case err != nil:
		return corev1.EventTypeNormal, v1alpha1.EventUpgradeCheckCompleted, check + " has run; its exit code is unavailable"
	case code == 0:
		return corev1.EventTypeNormal, v1alpha1.EventUpgradeCheckCompleted, check + " exited with 0: it found nothing"
	case code == 1:
		return corev1.EventTypeWarning, v1alpha1.EventUpgradeCheckWarnings, check + " exited with 1: it has warnings, which the log of its Job shows"
	}
	return corev1.EventTypeWarning, v1alpha1.EventUpgradeCheckWarnings, fmt.Sprintf(
		"%s exited with %d: a check failed, which the log of its Job shows; the upgrade continues", check, code)
}
