// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"context"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/inputs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// maxBackups is the number of entries in status.dbBackups.
const maxBackups = 3

// pendingBackup returns the backup for which a migration waits, or nil.
func pendingBackup(cr *v1alpha1.Cinder) *v1alpha1.DBBackupStatus {
	if all := cr.Status.DBBackups; len(all) > 0 && all[len(all)-1].CompletionTime == nil {
		return &all[len(all)-1]
	}
	return nil
}

// needsBackup reports whether the image of the spec must not change the schema yet. An upgrade always has its own backup.
func needsBackup(cr *v1alpha1.Cinder) bool {
	all := cr.Status.DBBackups
	hasBackup := len(all) > 0 && all[len(all)-1].TargetImage == cr.Spec.Image.Reference()
	return cr.Spec.DBBackup != nil && !hasBackup
}

// expireBackup keeps the last backup from counting again when the Cinder has left its image, and returns to it later.
func expireBackup(cr *v1alpha1.Cinder) {
	if all := cr.Status.DBBackups; len(all) > 0 && cr.Status.UpgradePhase == "" && all[len(all)-1].TargetImage != cr.Spec.Image.Reference() {
		all[len(all)-1].TargetImage = ""
	}
}

// requestBackup notes a backup before the migration to the image of the spec. End the pass after it, so that the record has the
// name of the Job before that Job exists.
func requestBackup(p *pass.Pass) {
	cr := p.Cinder
	cr.Status.DBBackups = append(cr.Status.DBBackups, v1alpha1.DBBackupStatus{
		Job: unusedBackupName(cr, p.Now()), Release: releaseOfData(cr),
		TargetRelease: cr.Spec.OpenStackRelease, TargetImage: cr.Spec.Image.Reference(),
	})
}

// unusedBackupName moves the time in the name forward if an earlier backup has that name. Otherwise the finished Job of
// that backup would count as the new one.
func unusedBackupName(cr *v1alpha1.Cinder, at time.Time) string {
	for ; ; at = at.Add(time.Second) {
		name := render.DBBackupName(cr.Name, at)
		if !slices.ContainsFunc(cr.Status.DBBackups, func(b v1alpha1.DBBackupStatus) bool { return b.Job == name }) {
			return name
		}
	}
}

// releaseOfData is a later release than the installed one after an aborted upgrade.
func releaseOfData(cr *v1alpha1.Cinder) string {
	return releaseState{Installed: cr.Status.InstalledRelease, Schema: cr.Status.Schema}.newestRelease()
}

// cancelBackup forgets the pending backup.
func cancelBackup(ctx context.Context, p *pass.Pass) error {
	status := &p.Cinder.Status
	if err := jobs.Delete(ctx, p, pendingBackup(p.Cinder).Job); err != nil {
		return err
	}
	status.DBBackups = status.DBBackups[:len(status.DBBackups)-1]
	return nil
}

// awaitBackup runs the pending backup, and sets DatabaseReady while the migration waits for it.
func awaitBackup(ctx context.Context, p *pass.Pass) (waits bool, _ error) {
	cr, backup := p.Cinder, pendingBackup(p.Cinder)
	if backup == nil {
		expireBackup(cr)
		return false, nil
	}
	reverted := cr.Status.UpgradePhase == "" && backup.TargetImage != cr.Spec.Image.Reference()
	if reverted || cr.Spec.DBBackup == nil {
		// End the pass, so that the operator stores the cancellation before it migrates. An abort that still finds a pending backup
		// concludes that the schema is unchanged.
		p.PollAfter(p.Intervals.NextPass)
		return true, cancelBackup(ctx, p)
	}
	const ways = "To go on without a backup, remove spec.dbBackup. To abort, set the release and the image back"
	// Two dumps may not fit on one disk, and a migration breaks a running dump.
	switch other, err := runningJob(ctx, p, func(job *batchv1.Job) bool { return isRunOf(job, cr.Spec.DBBackup.CronJobName) }); {
	case err != nil:
		return true, err
	case other != nil:
		setWaiting(p, v1alpha1.ReasonDBBackupInProgress, jobs.Description{
			Message: "the migration waits for the end of Job " + other.Name + ", which is another run of the same CronJob. " + ways,
		})
		return true, nil
	}
	job, problem, err := runBackup(ctx, p, backup.Job)
	switch result := jobs.ResultOf(backup.Job, job); {
	case err != nil:
		return true, err
	case problem != "":
		failBackup(p, jobs.Description{Message: problem + ". " + ways})
	case result.Phase == jobs.Running:
		setWaiting(p, v1alpha1.ReasonDBBackupInProgress, result.Describe(ctx, p, "backs up the database").Within("before the migration, ", ""))
	case result.Phase != jobs.Succeeded:
		failBackup(p, result.Describe(ctx, p, "").Within("", "; fix the cause, then delete "+jobs.Handle(job)+" to retry. "+ways))
	default:
		p.SetFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDBBackupInProgress, "Job %s has backed up the database, and the migration begins", job.Name)
		p.PollAfter(p.Intervals.NextPass)
		return true, completeBackup(ctx, p, job)
	}
	return true, nil
}

// runBackup returns the Job, or says why the CronJob cannot be used.
func runBackup(ctx context.Context, p *pass.Pass, name string) (job *batchv1.Job, problem string, err error) {
	if job, err = jobs.Get(ctx, p, name); err != nil || jobstatus.Succeeded(job) {
		return job, "", err
	}
	cron, problem, err := inputs.BackupCronJob(ctx, p)
	if err != nil || problem != "" {
		return nil, problem, err
	}
	job, err = jobs.Ensure(ctx, p, workload.DBBackup(p.Cinder, name, cron))
	return job, "", err
}

func failBackup(p *pass.Pass, why jobs.Description) {
	why = why.Within("the migration waits for a backup of the database: ", "")
	setWaiting(p, v1alpha1.ReasonDBBackupFailed, why)
	if p.ConditionChanged(v1alpha1.ConditionDatabaseReady) {
		p.QueueEvent(corev1.EventTypeWarning, v1alpha1.ReasonDBBackupFailed, why.Message)
	}
}

// completeBackup notes the end of the pending backup, and deletes the Jobs of those that leave the status.
func completeBackup(ctx context.Context, p *pass.Pass, job *batchv1.Job) error {
	status := &p.Cinder.Status
	for len(status.DBBackups) > maxBackups {
		i := leastNeededBackup(status)
		if err := jobs.Delete(ctx, p, status.DBBackups[i].Job); err != nil {
			return err
		}
		status.DBBackups = slices.Delete(status.DBBackups, i, i+1)
	}
	backup := pendingBackup(p.Cinder)
	backup.CompletionTime = new(metav1.NewTime(jobstatus.EndTime(job)))
	p.QueueEvent(corev1.EventTypeNormal, v1alpha1.EventDBBackupComplete, fmt.Sprintf(
		"Job %s has backed up the database of release %s, before its migration to %s", job.Name, backup.Release, backup.TargetRelease))
	return nil
}

// leastNeededBackup returns the index of the oldest backup, unless that is the only way back to the installed release.
func leastNeededBackup(status *v1alpha1.CinderStatus) int {
	isWayBack := func(b v1alpha1.DBBackupStatus) bool { return b.Release == status.InstalledRelease }
	if isWayBack(status.DBBackups[0]) && !slices.ContainsFunc(status.DBBackups[1:], isWayBack) {
		return 1
	}
	return 0
}
