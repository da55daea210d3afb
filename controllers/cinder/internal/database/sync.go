// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"context"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// syncDatabase runs the db-sync Job if no upgrade runs and the schema needs it. move is a suffix for its messages.
func (s *Steps) syncDatabase(ctx context.Context, p *pass.Pass, move string) (ctrl.Result, error) {
	wait := ctrl.Result{RequeueAfter: p.Intervals.DatabaseWait}
	if waits, err := awaitRetainedRelease(ctx, p); err != nil || waits {
		return wait, err
	}
	if waits, err := awaitTakeover(ctx, p); err != nil || waits {
		return wait, err
	}
	tooFew, err := reportServerConnections(ctx, p)
	if err != nil {
		return ctrl.Result{}, err
	}
	synced, moved := upgrade.NeedsSync(p.Cinder), databaseChanged(p.Cinder)
	if synced {
		if res, err := s.runSyncJob(ctx, p, move); err != nil || !res.IsZero() {
			return res, err
		}
	} else if err := skipSyncJob(ctx, p); err != nil {
		return ctrl.Result{}, err
	}
	setInstalledRelease(p)
	if synced || !reportSchema(p, s.LastReport(p.Cinder)) {
		p.SetTrue(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDatabaseSynced, pass.WithNote(pass.WithNote(schemaMessage(p.Cinder), s.sharedDatabase), tooFew))
	}
	if moved {
		return ctrl.Result{RequeueAfter: p.Intervals.NextPass}, nil // the next pass connects the services to the new database
	}
	return ctrl.Result{}, nil
}

// skipSyncJob notes the return to an earlier image. It deletes a Job for a reverted spec, which could start at any later time.
func skipSyncJob(ctx context.Context, p *pass.Pass) error {
	if !upgrade.SchemaIsNewer(p.Cinder) && p.Cinder.Status.Schema.Image != p.Cinder.Spec.Image.Reference() {
		recordSchema(p.Cinder, true)
	}
	job, err := jobs.Get(ctx, p, render.DBSyncName(p.Cinder.Name))
	if job == nil || jobstatus.Ended(job) {
		return err
	}
	if gone, err := jobs.DeleteIfIdle(ctx, p, job); err != nil || !gone {
		return err
	}
	return jobs.Forget(ctx, p, job.Name)
}

// runSyncJob returns a zero result when the schema fits the spec. Otherwise it sets DatabaseReady.
func (s *Steps) runSyncJob(ctx context.Context, p *pass.Pass, move string) (ctrl.Result, error) {
	const inProgress = v1alpha1.ReasonDBSyncInProgress
	wait, next := ctrl.Result{RequeueAfter: p.Intervals.DatabaseWait}, ctrl.Result{RequeueAfter: p.Intervals.NextPass}
	intent, err := syncJob(ctx, p)
	if err != nil {
		return ctrl.Result{}, err
	}
	result, err := jobs.Run(ctx, p, intent)
	if err != nil {
		return ctrl.Result{}, err
	}
	switch state := refusedSchema(ctx, p, result.Job); {
	case upgrade.UsesNewDatabase(p.Cinder) && reportHeartbeats(ctx, p, result.Job):
		return wait, nil
	case result.Job == nil:
		setWaiting(p, inProgress, jobs.Description{Message: "Job " + result.Name + " still runs for an earlier image, database or configuration; the next migration begins when it has ended" + move})
		return wait, nil
	case result.Phase == jobs.Running:
		setWaiting(p, inProgress, result.Describe(ctx, p, "migrates the schema").Within("", move))
		return wait, nil
	case result.Phase == jobs.Found && workload.KeepsSchema(result.Job) && mayBeOlder(state):
		allowMigration(p)
		return next, nil
	case setWrongSchema(p, state):
		return wait, nil
	case result.Phase == jobs.Succeeded && p.Facts.ComparesAgain: // the Job has ended during this pass
		setWaiting(p, inProgress, jobs.Description{Message: "the schema is migrated; the two databases are compared again" + move})
		return next, nil
	case result.Phase == jobs.Succeeded && !freezeNames(p):
		setWaiting(p, inProgress, jobs.Description{Message: "the schema is migrated; the services start when the names of all CinderBackends are immutable"})
		return next, nil
	}
	if err := s.reportSyncJob(ctx, p, result); err != nil {
		return ctrl.Result{}, err
	}
	if result.Phase != jobs.Succeeded {
		setWaiting(p, v1alpha1.ReasonDBSyncFailed, result.Describe(ctx, p, "").Within("",
			"; it runs again once spec.database, its credentials or the configuration change, or once you delete it"+move))
		return wait, nil
	}
	if upgrade.UsesNewDatabase(p.Cinder) {
		if err := forgetRetainedRelease(ctx, p); err != nil {
			return ctrl.Result{}, err
		}
	}
	// Otherwise the next pass checks the Job again, until its end is reported. Services that wait do not wait for that.
	if p.Cinder.Annotations[jobs.Annotation(suffixDBSync)] == string(result.Job.UID) || databaseChanged(p.Cinder) || p.Next != nil {
		recordSchema(p.Cinder, keptSchema(p.Cinder, result.Job))
	}
	return ctrl.Result{}, nil
}

// mayBeOlder also holds if the pod with the state is gone. The next Job then checks the state again.
func mayBeOlder(state v1alpha1.SchemaState) bool { return state == v1alpha1.SchemaOlder || state == "" }

// keptSchema reports whether no migration can have run since the last record of the schema.
func keptSchema(cr *v1alpha1.Cinder, job *batchv1.Job) bool {
	return workload.KeepsSchema(job) && cr.Status.Schema != nil && cr.Status.Schema.MigratingImage == ""
}

// allowMigration prepares the Job that changes the schema. End the pass after it, so that the record comes before that Job.
func allowMigration(p *pass.Pass) {
	const typ = v1alpha1.ConditionDatabaseReady
	if needsBackup(p.Cinder) {
		requestBackup(p)
		p.SetFalse(typ, v1alpha1.ReasonDBBackupInProgress, "the new image changes the schema, so a backup of the database begins")
		return
	}
	p.Cinder.Status.Schema.MigratingImage = p.Cinder.Spec.Image.Reference()
	p.SetFalse(typ, v1alpha1.ReasonDBSyncInProgress, "the new image changes the schema, and its migration begins")
}

// reportSyncJob records the event and the metrics of an ended Job, once.
func (s *Steps) reportSyncJob(ctx context.Context, p *pass.Pass, result jobs.Result) error {
	first, err := jobs.Report{Kind: suffixDBSync, DeferredEvent: v1alpha1.EventDBSyncEmissionDeferred, Metrics: s.syncMetrics}.Once(ctx, p, result.Job)
	switch {
	case !first:
	case result.Phase == jobs.Succeeded:
		p.RecordEvent(corev1.EventTypeNormal, v1alpha1.EventDatabaseSynced, "Job %s migrated the schema to release %s", result.Name, p.Cinder.Spec.OpenStackRelease)
		reportHostConnections(ctx, p, result.Job)
	default:
		p.RecordEvent(corev1.EventTypeWarning, v1alpha1.EventDBSyncFailed, "Job %s failed: %s", result.Name, jobs.Failure(ctx, p, result.Job).Message)
	}
	return err
}
