// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"context"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// jobPhase is a phase of an upgrade that consists of one Job.
type jobPhase struct {
	// activity says what the Job does, for messages.
	activity string
	render   func(c *v1alpha1.Cinder, f render.Facts, installed, target string) *batchv1.Job
	// inProgress and failed are condition reasons. failed is also the reason of the event.
	inProgress, failed string
	finish             func(ctx context.Context, p *pass.Pass) (ctrl.Result, error)
}

// jobPhases are the phases with a Job. RollingUpdate has none: the later steps do its work.
var jobPhases = map[v1alpha1.UpgradePhase]jobPhase{
	v1alpha1.UpgradePhaseExpanding: {
		activity: "expands the schema", render: workload.DBExpand,
		inProgress: v1alpha1.ReasonExpandInProgress, failed: v1alpha1.ReasonExpandFailed,
		finish: finishExpand,
	},
	v1alpha1.UpgradePhaseMigrating: {
		activity: "runs the upgrade check of Cinder", render: workload.DBMigrate,
		inProgress: v1alpha1.ReasonMigrateInProgress, failed: v1alpha1.ReasonMigrateFailed,
		finish: finishMigrate,
	},
	v1alpha1.UpgradePhaseContracting: {
		activity: "runs the online data migrations", render: workload.DBContract,
		inProgress: v1alpha1.ReasonContractInProgress, failed: v1alpha1.ReasonContractFailed,
		finish: finishContract,
	},
}

// startUpgrade starts the first phase and ends the pass. The status must name the upgrade before
// its first Job runs, so that the user can abort it.
func startUpgrade(p *pass.Pass) ctrl.Result {
	if !upgrade.StaleServicesChecked(p.Cinder) {
		_, why := upgrade.Upgradeable(p.Cinder)
		if !p.Cinder.Spec.ReporterEnabled() {
			why = "spec.reporter.enabled is false"
		}
		p.QueueEvent(corev1.EventTypeWarning, v1alpha1.EventStaleServicesUnknown, fmt.Sprintf(
			`the upgrade begins without a check for stale services (%s); look for services that are down with "openstack volume service list"`, why))
	}
	status := &p.Cinder.Status
	status.UpgradePhase, status.TargetRelease = v1alpha1.UpgradePhaseExpanding, p.Cinder.Spec.OpenStackRelease
	if p.Cinder.Spec.DBBackup != nil {
		requestBackup(p)
	}
	p.SetFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonExpandInProgress, "%s begins", upgradeName(p))
	p.QueueEvent(corev1.EventTypeNormal, v1alpha1.EventUpgradeInitiated, upgradeName(p)+" begins")
	return upgradeWait(p)
}

// runUpgrade continues the phase in the status.
func runUpgrade(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	phase, ok := jobPhases[p.Cinder.Status.UpgradePhase]
	if !ok {
		return reportRollingUpdate(ctx, p)
	}
	status, typ := &p.Cinder.Status, v1alpha1.ConditionDatabaseReady
	switch result, err := jobs.Run(ctx, p, phase.render(p.Cinder, p.Facts.Facts, status.InstalledRelease, status.TargetRelease)); {
	case err != nil:
		return ctrl.Result{}, err
	case result.Phase == jobs.Succeeded:
		return phase.finish(ctx, p)
	case result.Phase == jobs.Running:
		setWaiting(p, phase.inProgress, result.Describe(ctx, p, phase.activity).Within(upgradeName(p)+": ", ""))
	case !setWrongSchema(p, refusedSchema(ctx, p, result.Job)):
		failure := jobs.Failure(ctx, p, result.Job)
		setWaiting(p, phase.failed, failure.Within("Job "+result.Name+" failed (",
			"); fix the cause, then delete the Job to retry, or set spec.openStackRelease to "+status.InstalledRelease+" to abort"))
		if p.ConditionChanged(typ) {
			p.QueueEvent(corev1.EventTypeWarning, phase.failed, fmt.Sprintf("%s: Job %s failed: %s", upgradeName(p), result.Name, failure.Message))
		}
	}
	return upgradeWait(p), nil
}

func finishExpand(_ context.Context, p *pass.Pass) (ctrl.Result, error) {
	p.Cinder.Status.UpgradePhase = v1alpha1.UpgradePhaseMigrating
	p.SetFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonMigrateInProgress, "%s: the schema is expanded", upgradeName(p))
	p.QueueEvent(corev1.EventTypeNormal, v1alpha1.EventExpandComplete, upgradeName(p)+": the schema is expanded")
	return upgradeWait(p), nil
}

func finishMigrate(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	p.Cinder.Status.UpgradePhase = v1alpha1.UpgradePhaseRollingUpdate
	p.QueueEvent(corev1.EventTypeNormal, v1alpha1.EventMigrateComplete, upgradeName(p)+": the upgrade check has run, and the rollout starts")
	return reportRollingUpdate(ctx, p)
}

// reportRollingUpdate lets the later steps roll out the workloads. It returns no requeue interval,
// because that would end the pass before those steps.
func reportRollingUpdate(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	if err := reportUpgradeCheck(ctx, p); err != nil {
		return ctrl.Result{}, err
	}
	p.SetFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonUpgradeRollingUpdate,
		"%s: the Deployments roll out one after the other; their own conditions show the progress", upgradeName(p))
	return ctrl.Result{}, nil
}

// FinishRollingUpdate ends the phase RollingUpdate, and the pass. Call it when no pod of the old release is left.
func FinishRollingUpdate(p *pass.Pass) ctrl.Result {
	p.Cinder.Status.UpgradePhase = v1alpha1.UpgradePhaseContracting
	p.QueueEvent(corev1.EventTypeNormal, v1alpha1.EventDeploymentRolloutComplete, upgradeName(p)+": all Deployments have rolled out")
	return ctrl.Result{RequeueAfter: p.Intervals.NextPass}
}

// finishContract records the new release as installed. The next pass runs the final db-sync Job and
// restarts the workloads.
func finishContract(_ context.Context, p *pass.Pass) (ctrl.Result, error) {
	p.QueueEvent(corev1.EventTypeNormal, v1alpha1.EventUpgradeComplete, upgradeName(p)+" is complete")
	status := &p.Cinder.Status
	status.InstalledRelease = status.TargetRelease
	status.UpgradePhase, status.TargetRelease = "", ""
	p.Facts.InstalledRelease = status.InstalledRelease
	p.SetFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDBSyncInProgress,
		"release %s is installed; its schema migration runs once more", status.InstalledRelease)
	return upgradeWait(p), nil
}

// abortUpgrade deletes the Jobs of the upgrade and ends it. The next passes move the workloads back
// to the installed release. If a Job is changing the database, the abort waits for its end, because
// MariaDB cannot roll back a change of a table.
func abortUpgrade(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	name := p.Cinder.Name
	for _, j := range []struct{ name, reason string }{
		{render.DBExpandName(name), v1alpha1.ReasonExpandInProgress},
		{render.DBContractName(name), v1alpha1.ReasonContractInProgress},
	} {
		var job batchv1.Job
		found, err := p.GetLiveChild(ctx, j.name, &job)
		if err != nil {
			return ctrl.Result{}, err
		}
		if !found || jobstatus.Ended(&job) {
			continue
		}
		gone, err := jobs.DeleteIfIdle(ctx, p, &job)
		if err != nil {
			return ctrl.Result{}, err
		}
		if !gone {
			p.SetFalse(v1alpha1.ConditionDatabaseReady, j.reason,
				"the abort of the %s waits until Job %s has ended: it changes the database, and an interrupted change can corrupt the schema; delete the Job to stop it at your own risk",
				upgradeName(p), j.name)
			return upgradeWait(p), nil
		}
	}
	for _, job := range upgradeJobs(name) {
		obj := &batchv1.Job{Name: job, Namespace: p.Cinder.TargetNamespace()}
		if _, err := p.Scope.Delete(ctx, obj, metav1.DeletePropagationBackground); err != nil {
			return ctrl.Result{}, err
		}
		if err := jobs.Forget(ctx, p, job); err != nil {
			return ctrl.Result{}, err
		}
	}
	p.QueueEvent(corev1.EventTypeNormal, v1alpha1.EventUpgradeAborted, fmt.Sprintf("%s was aborted in phase %s", upgradeName(p), p.Cinder.Status.UpgradePhase))
	if pendingBackup(p.Cinder) == nil {
		recordSchemaRelease(p.Cinder, p.Cinder.Status.TargetRelease)
	} else if err := cancelBackup(ctx, p); err != nil {
		return ctrl.Result{}, err
	}
	p.Cinder.Status.UpgradePhase, p.Cinder.Status.TargetRelease = "", ""
	p.SetFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDBSyncInProgress,
		"the upgrade was aborted; release %s stays installed", p.Cinder.Status.InstalledRelease)
	return upgradeWait(p), nil
}

// upgradeJobs returns the names of the Jobs of all phases.
func upgradeJobs(cinder string) []string {
	return []string{render.DBExpandName(cinder), render.DBMigrateName(cinder), render.DBContractName(cinder)}
}

func upgradeWait(p *pass.Pass) ctrl.Result {
	return ctrl.Result{RequeueAfter: p.Intervals.UpgradeWait}
}

// upgradeName describes the running upgrade in messages.
func upgradeName(p *pass.Pass) string {
	return fmt.Sprintf("upgrade from %s to %s", p.Cinder.Status.InstalledRelease, p.Cinder.Status.TargetRelease)
}
