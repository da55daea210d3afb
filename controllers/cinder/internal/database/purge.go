// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/readiness"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

const (
	suffixDBPurge = "db-purge"
	// annotationPurgeEnd records the end and the creation time of the last purge that was reported.
	// When that Job is deleted, an older one becomes the latest, and must not be reported again.
	annotationPurgeEnd = "cinder.c5c3.io/last-" + suffixDBPurge + "-job-end"
)

// Purge applies the CronJob and reports its last run.
func (r *Reconciler) Purge(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	cron, err := pass.Apply(ctx, p, workload.DBPurge(p.Cinder, p.Facts.Facts))
	if err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, r.reportPurgeRuns(ctx, p, cron)
}

// PurgeObserver checks the CronJob and its runs, which continue without the operator.
func (r *Reconciler) PurgeObserver() readiness.Observer {
	const typ = v1alpha1.ConditionDBPurgeReady
	reasons := []string{v1alpha1.ReasonDBPurgeScheduled, v1alpha1.ReasonDBPurgeSuspended, v1alpha1.ReasonDBPurgeJobFailed, v1alpha1.ReasonPaused}
	return readiness.Observer{Condition: typ, Reasons: reasons, Run: func(ctx context.Context, children *readiness.Children) error {
		p, cron := children.Pass, &batchv1.CronJob{}
		missing, err := children.Get(ctx, render.DBPurgeName(p.Cinder.Name), cron)
		switch {
		case err != nil:
			return err
		case missing != "":
			readiness.SetMissing(p, typ, missing)
		case p.SpecApplied(typ):
			// The message quotes the schedule of the spec.
			return r.reportPurgeRuns(ctx, p, cron)
		}
		return nil
	}}
}

// reportPurgeRuns sets DBPurgeReady from the latest run of the CronJob that has ended.
func (r *Reconciler) reportPurgeRuns(ctx context.Context, p *pass.Pass, cron *batchv1.CronJob) error {
	var list batchv1.JobList
	if err := p.Scope.ListShared(ctx, &list, render.CommonLabels(p.Cinder.Name)); err != nil {
		return err
	}
	runs := runsOf(cron, list.Items)
	for i := range runs {
		jobs.ExtendLife(ctx, p, &runs[i])
	}
	failure := ""
	if run := latestEndedRun(runs); run != nil {
		first, err := r.reportOnce(ctx, p, run)
		if err != nil {
			return err
		}
		if jobstatus.Failed(run) {
			failure = fmt.Sprintf("Job %s failed: %s", run.Name, jobs.Failure(ctx, p, run).Message)
			if first {
				p.RecordEvent(corev1.EventTypeWarning, v1alpha1.EventDBPurgeJobFailed, "%s", failure)
			}
		}
	}
	// The ended runs give the condition a result, also if the pods of a running one cannot be read.
	stuck, err := stuckPurgeMessage(ctx, p, cron, runs)
	switch typ, settings := v1alpha1.ConditionDBPurgeReady, p.Cinder.Spec.EffectiveDBPurge(); {
	case settings.Suspend:
		p.SetTrue(typ, v1alpha1.ReasonDBPurgeSuspended, "the purge is suspended by spec.dbPurge.suspend")
	case stuck != "" || failure != "":
		p.SetFalse(typ, v1alpha1.ReasonDBPurgeJobFailed, "%s", cmp.Or(stuck, failure))
	default:
		p.SetTrue(typ, v1alpha1.ReasonDBPurgeScheduled, fmt.Sprintf("rows deleted %d days ago are purged at %q", settings.RetentionDays, settings.Schedule))
	}
	return err
}

// reportOnce returns whether the caller has to report the end of a run. It ignores a run that is older
// than the last reported one.
func (r *Reconciler) reportOnce(ctx context.Context, p *pass.Pass, run *batchv1.Job) (bool, error) {
	reported, last := p.Cinder.Annotations[jobs.Annotation(suffixDBPurge)], p.Cinder.Annotations[annotationPurgeEnd]
	if runKey(run)+string(run.UID) < last+reported && last != "" {
		return false, nil
	}
	return jobs.Report{
		Kind: suffixDBPurge, Annotations: map[string]string{annotationPurgeEnd: runKey(run)},
		DeferredEvent: v1alpha1.EventDBPurgeEmissionDeferred, Metrics: r.purgeMetrics,
	}.Once(ctx, p, run)
}

// runKey contains the end and the creation time of a run. The keys sort like the runs.
func runKey(run *batchv1.Job) string {
	return jobstatus.EndTime(run).UTC().Format(time.RFC3339) + " " + run.CreationTimestamp.UTC().Format(time.RFC3339)
}

// runsOf returns the Jobs of a CronJob, sorted by name. It compares UIDs, to ignore an earlier CronJob
// of the same name. It ignores the controller flag, so that runs that a user starts count, too.
func runsOf(cron *batchv1.CronJob, all []batchv1.Job) []batchv1.Job {
	return slices.DeleteFunc(pass.SortedByName(all), func(job batchv1.Job) bool {
		return !slices.ContainsFunc(job.OwnerReferences, func(ref metav1.OwnerReference) bool { return ref.UID == cron.UID })
	})
}

func latestEndedRun(runs []batchv1.Job) (latest *batchv1.Job) {
	for i := range runs {
		run := &runs[i]
		if !jobstatus.Ended(run) {
			continue
		}
		if latest == nil || runKey(run)+string(run.UID) > runKey(latest)+string(latest.UID) {
			latest = run
		}
	}
	return latest
}

// stuckPurgeMessage describes a run that only a sidecar keeps running; empty if there is none. If the
// labels or annotations of the pods have changed since, it deletes the run instead, which would block
// the next one and then fail at its deadline.
func stuckPurgeMessage(ctx context.Context, p *pass.Pass, cron *batchv1.CronJob, runs []batchv1.Job) (string, error) {
	for i := range runs {
		run := &runs[i]
		why, err := jobs.StuckSidecar(ctx, p, run, sidecarGrace)
		switch {
		case err != nil:
			return "", err
		case why == "":
			continue
		case samePodMetadata(&run.Spec.Template, &cron.Spec.JobTemplate.Spec.Template):
			return fmt.Sprintf("Job %s does not end: %s", run.Name, why), nil
		}
		if err := p.DeleteChild(ctx, run); err != nil {
			return "", err
		}
	}
	return "", nil
}

// sidecarGrace is how long a sidecar of a purge may take to end by itself. Without it, every run
// with such a sidecar would make the Cinder unready for a moment.
const sidecarGrace = 30 * time.Second

// samePodMetadata reports whether the pods of a run have the labels and annotations of the CronJob.
// It ignores the labels that Kubernetes adds to a Job.
func samePodMetadata(run, cron *corev1.PodTemplateSpec) bool {
	labels := maps.Clone(run.Labels)
	for _, key := range []string{batchv1.ControllerUidLabel, batchv1.JobNameLabel, "controller-uid", "job-name"} {
		delete(labels, key)
	}
	return maps.Equal(labels, cron.Labels) && maps.Equal(run.Annotations, cron.Annotations)
}
