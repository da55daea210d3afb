// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

const suffixDBMigrate = "db-migrate"

// reportUpgradeCheck records an event with the result of the upgrade check, once for each Job.
// Every pass of the rollout calls it, so that the event is only late if the annotation cannot be
// written.
func (r *Reconciler) reportUpgradeCheck(ctx context.Context, p *Pass) error {
	var job batchv1.Job
	if err := p.Scope.Get(ctx, render.DBMigrateName(p.Cinder.Name), &job); err != nil {
		return client.IgnoreNotFound(err)
	}
	status := &p.Cinder.Status
	intent := workload.DBMigrate(p.Cinder, p.Facts.Facts, status.InstalledRelease, status.TargetRelease)
	outcome, _, _ := jobResult(&job)
	if outcome != jobSucceeded || job.Annotations[render.AnnotationRerunKey] != intent.Annotations[render.AnnotationRerunKey] {
		return nil
	}
	firstReport, err := r.markJobReported(ctx, p, suffixDBMigrate, deferredEvent{"UpgradeCheck" + eventSuffixEmissionDeferred, reportedLater}, &job)
	if err != nil || !firstReport {
		return err
	}
	code, err := upgradeCheckExit(ctx, p, &job)
	if err != nil {
		// The check is only informative, so no error here may stop the upgrade. If the cluster is
		// unavailable, the next call returns that error.
		log.FromContext(ctx).Info("the exit code of the upgrade check is unavailable", "job", job.Name, "cause", err.Error())
	}
	kind, reason, note := upgradeCheckEvent(status.TargetRelease, code, err == nil)
	r.recordEvent(p, kind, reason, "%s", note)
	return nil
}

// upgradeCheckExit returns the exit code in the termination message of the Job's pod.
func upgradeCheckExit(ctx context.Context, p *Pass, job *batchv1.Job) (int, error) {
	pod, err := podOfEndedJob(ctx, p, job)
	if err != nil {
		return 0, err
	}
	if pod == nil {
		return 0, fmt.Errorf("job %s/%s on %s has no pod left", job.Namespace, job.Name, p.Target)
	}
	code, ok := parseExitCode(pod)
	if !ok {
		return 0, fmt.Errorf("pod %s/%s on %s left no exit code", pod.Namespace, pod.Name, p.Target)
	}
	return code, nil
}

func parseExitCode(pod *corev1.Pod) (int, bool) {
	text, ok := strings.CutPrefix(terminationMessage(pod), workload.MigrateMessage)
	if !ok {
		return 0, false
	}
	code, err := strconv.Atoi(strings.TrimSpace(text))
	return code, err == nil
}

// upgradeCheckEvent returns the event for an exit code. A higher code means a worse result.
func upgradeCheckEvent(target string, code int, known bool) (kind, reason, note string) {
	check := "the upgrade check for release " + target
	switch {
	case !known:
		return corev1.EventTypeNormal, EventUpgradeCheckCompleted, check + " has run; its exit code is unavailable"
	case code == 0:
		return corev1.EventTypeNormal, EventUpgradeCheckCompleted, check + " exited with 0: it found nothing"
	case code == 1:
		return corev1.EventTypeWarning, EventUpgradeCheckWarnings, check + " exited with 1: it has warnings, which the log of its Job shows"
	}
	return corev1.EventTypeWarning, EventUpgradeCheckWarnings, fmt.Sprintf(
		"%s exited with %d: a check failed, which the log of its Job shows; the upgrade goes on", check, code)
}
