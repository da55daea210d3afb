// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"context"
	"fmt"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// KeepAccount provides the managed database and its account while a Cinder is stopped, because a restore logs in with it. The
// conditions keep the reason of the stop, and DatabaseReady says what is missing.
func (s *Steps) KeepAccount(ctx context.Context, p *pass.Pass) error {
	if !p.Cinder.Spec.Database.Managed() || releaseStateOf(&p.Cinder.Status).StoppedAt == nil {
		return nil
	}
	services, err := deployments.ListServices(ctx, p)
	if err != nil {
		return err
	}
	// A new Cinder has no services, and neither has one whose cluster was replaced.
	if len(services) > 0 && !databaseChanged(p.Cinder) && !hasSameTLS(ctx, p) {
		return nil // that edit waits, and would change the account
	}
	conditions := slices.Clone(*p.Conditions())
	res, err := s.Connect(ctx, p)
	if err == nil && res.IsZero() {
		_, _, err = s.provisionDatabase(ctx, p)
	}
	// The stop has made both conditions Unknown.
	waitsFor := slices.IndexFunc(*p.Conditions(), func(c metav1.Condition) bool {
		return c.Status == metav1.ConditionFalse && slices.Contains([]string{v1alpha1.ConditionSecretsReady, v1alpha1.ConditionDatabaseReady}, c.Type)
	})
	if waitsFor >= 0 {
		meta.FindStatusCondition(conditions, v1alpha1.ConditionDatabaseReady).Message += "; the database is not ready for a restore: " + (*p.Conditions())[waitsFor].Message
	}
	*p.Conditions() = conditions
	return err
}

// start runs in place of the migration after a stop, and always ends the pass. It clears status.stop when a Job has found a schema
// that the services can use. The next pass then starts them.
func start(ctx context.Context, p *pass.Pass, verdict upgrade.Verdict) (ctrl.Result, error) {
	const typ = v1alpha1.ConditionDatabaseReady
	cr, status := p.Cinder, &p.Cinder.Status
	wait, next := ctrl.Result{RequeueAfter: p.Intervals.DatabaseWait}, ctrl.Result{RequeueAfter: p.Intervals.NextPass}
	switch restore, err := runningJob(ctx, p, func(job *batchv1.Job) bool { return mayRestore(job, cr.Name) }); {
	case err != nil:
		return ctrl.Result{}, err
	case restore != nil:
		p.SetFalse(typ, v1alpha1.ReasonDBRestoreInProgress, "the services do not start while Job %s may restore the database; wait for its end. "+
			"If it restores something else, give it the label %s=none", restore.Name, v1alpha1.LabelDBRestoreFor)
		// An earlier check says nothing about the restored database.
		return wait, jobs.Delete(ctx, p, render.DBCheckName(cr.Name))
	case status.Stop.StoppedAt == nil, status.InstalledRelease == "":
		// The schema needs no check. Either the stop never ended, so the services have used the database all the time, or the
		// Cinder is not installed yet, so the db-sync Job will create the schema.
		status.Stop = nil
		return next, nil
	case verdict.Action == upgrade.Hold && !verdict.Pending():
		reportHold(p, verdict)
		return wait, nil
	case p.WantedSpec().OpenStackRelease < status.InstalledRelease && verdict.Action != upgrade.GoBack:
		// The services of the later release must not write into a database that was restored for the earlier one. ReportHold
		// replaces this message with the cause.
		p.SetFalse(typ, v1alpha1.ReasonDBSyncInProgress, "the services do not start while spec.openStackRelease is before release %s", status.InstalledRelease)
		return wait, nil
	case !address.SameDatabase(cr, p.WantedSpec()):
		// The move could not begin, for example because its specs cannot be rendered.
		p.SetFalse(typ, v1alpha1.ReasonDBSyncInProgress, "the services do not start while the change of spec.database waits; UpToDate says why")
		return wait, nil
	}
	var accepted v1alpha1.SchemaState
	if verdict.Action == upgrade.Sync || verdict.Action == upgrade.GoBack {
		accepted = cr.AcceptedSchema()
	}
	if passed, err := checkSchema(ctx, p, accepted); err != nil || !passed {
		return wait, err
	}
	p.SetFalse(typ, v1alpha1.ReasonSchemaCheckInProgress, "the schema is checked, and the services start")
	if accepted != "" {
		if stored, err := accept(ctx, p, accepted); err != nil || !stored {
			return next, err
		}
		p.QueueEvent(corev1.EventTypeNormal, v1alpha1.EventDatabaseAccepted, fmt.Sprintf(
			"the database is accepted for release %s; to compare it with the storage, run: kubectl cinder audit %s -n %s", status.InstalledRelease, cr.Name, cr.Namespace))
	}
	status.Stop = nil
	return next, nil
}

// startableSchemas returns the states with which a Cinder may start.
func startableSchemas(cr *v1alpha1.Cinder, accepted v1alpha1.SchemaState) []v1alpha1.SchemaState {
	states := []v1alpha1.SchemaState{v1alpha1.SchemaCurrent}
	switch {
	case accepted == v1alpha1.SchemaCurrent:
	case accepted != "":
		states = append(states, accepted)
	case upgrade.SchemaIsNewer(cr):
		states = append(states, v1alpha1.SchemaNewer)
	case migratesNext(cr):
		states = append(states, v1alpha1.SchemaOlder)
	}
	return states
}

// migratesNext reports whether a migration of the schema follows the start.
func migratesNext(cr *v1alpha1.Cinder) bool {
	if phase := cr.Status.UpgradePhase; phase != "" {
		return phase == v1alpha1.UpgradePhaseExpanding
	}
	hasNewImage := cr.Status.Schema == nil || cr.Status.Schema.Image != cr.Spec.Image.Reference()
	return hasNewImage && upgrade.NeedsSync(cr)
}

// checkSchema runs the Job, and sets DatabaseReady until it has succeeded. A failed Job does not run again by itself: it could
// then succeed in the middle of a restore.
func checkSchema(ctx context.Context, p *pass.Pass, accepted v1alpha1.SchemaState) (passed bool, _ error) {
	key := p.Cinder.Status.Stop.Acceptance(accepted)
	result, err := jobs.Run(ctx, p, workload.DBCheck(p.Cinder, p.Facts.Facts, key, startableSchemas(p.Cinder, accepted)...))
	switch {
	case err != nil, result.Phase == jobs.Succeeded:
		return err == nil, err
	case result.Phase == jobs.Running:
		setWaiting(p, v1alpha1.ReasonSchemaCheckInProgress, result.Describe(ctx, p, "reads the schema").Within("before the services start, ", ""))
	case !setWrongSchema(p, refusedSchema(ctx, p, result.Job)):
		setWaiting(p, v1alpha1.ReasonSchemaCheckFailed, jobs.Failure(ctx, p, result.Job).Within("the services do not start, because Job "+result.Name+" could not read the schema (",
			"); fix the cause, then delete "+jobs.Handle(result.Job)))
	}
	return false, nil
}

// accept makes the release of the spec the installed one, and deletes the Jobs whose results describe the former database. It
// returns true if an earlier pass has done and stored all that. Otherwise a crash could start the services of the wrong release.
func accept(ctx context.Context, p *pass.Pass, state v1alpha1.SchemaState) (stored bool, _ error) {
	cr, status := p.Cinder, &p.Cinder.Status
	stored = true
	for _, name := range append(upgradeJobs(cr.Name), render.DBSyncName(cr.Name)) {
		job, err := jobs.Get(ctx, p, name)
		if err != nil {
			return false, err
		}
		if job == nil {
			continue
		}
		stored = false
		if err := jobs.Delete(ctx, p, name); err != nil {
			return false, err
		}
	}
	before := releaseStateOf(status)
	setInstalledRelease(p)
	if state == v1alpha1.SchemaEmpty {
		status.Schema = nil // the db-sync Job then fills the database
	} else {
		release := status.InstalledRelease
		if state == v1alpha1.SchemaNewer {
			release, _ = v1alpha1.NextRelease(release)
		}
		recordSchemaRelease(cr, release)
		status.Schema.Image = cr.Spec.Image.Reference()
	}
	return stored && before.equal(releaseStateOf(status)), nil
}
