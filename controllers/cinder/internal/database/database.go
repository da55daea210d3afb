// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/prometheus/client_golang/prometheus"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/configuration"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/report"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// Reconciler has what outlives a pass.
type Reconciler struct {
	syncMetrics, purgeMetrics *jobs.Metrics
}

// Steps are the steps of this package, for one pass.
type Steps struct {
	*Reconciler
	// LastReport returns the last report of a Cinder, or nil.
	LastReport func(*v1alpha1.Cinder) *report.Report

	// ServicesGoOn says that the later steps may run, although Migrate has returned an error.
	ServicesGoOn bool

	// sharedDatabase names the other Cinders that use the same database. databaseHold says that they keep this one from it.
	sharedDatabase, databaseHold string
}

// New registers the metrics.
func New(reg prometheus.Registerer) (*Reconciler, error) {
	syncMetrics, syncErr := jobs.NewMetrics(reg, "db_sync", "schema migrations")
	purgeMetrics, purgeErr := jobs.NewMetrics(reg, "db_purge", "purges of soft-deleted rows")
	return &Reconciler{syncMetrics, purgeMetrics}, errors.Join(syncErr, purgeErr)
}

// Forget deletes the metrics of a Cinder.
func (r *Reconciler) Forget(cinder types.NamespacedName) {
	r.syncMetrics.Forget(cinder)
	r.purgeMetrics.Forget(cinder)
}

const suffixDBSync = "db-sync"

// Migrate migrates the schema, runs the phases of an upgrade, and sets the installed release. While a Job waits, the later steps
// go on if they have the former specs, or if the services have the new ones already. Otherwise the result or the error ends the pass.
func (s *Steps) Migrate(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	p.Facts.InstalledRelease = p.Cinder.Status.InstalledRelease
	if p.Next != nil {
		return s.migrateAhead(ctx, p)
	}
	action := upgrade.Of(p.Cinder, p.Backends).Action
	res, err := s.migrate(ctx, p)
	if err == nil && res.IsZero() {
		return res, nil
	}
	installable := action == upgrade.Sync || action == upgrade.Continue
	if s.ServicesGoOn = installable && hasSpecsAlready(ctx, p); s.ServicesGoOn && err == nil {
		p.PollAfter(res.RequeueAfter)
		return ctrl.Result{}, nil
	}
	return res, err
}

// migrateAhead migrates for the next specs, while the later steps have the former ones.
func (s *Steps) migrateAhead(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	s.ServicesGoOn = !databaseChanged(p.Cinder) || canServeFormerDatabase(ctx, p)
	next := p.With(*p.Next)
	next.Facts.DatabasePort = p.Facts.NextDatabasePort
	// With an invalid configuration, the Jobs get that of the services.
	err := configuration.Stage(ctx, p, next, render.DBSyncName(p.Cinder.Name))
	if _, invalid := errors.AsType[*assembly.InvalidError](err); err != nil && !invalid {
		return ctrl.Result{}, err
	}
	res, err := s.migrate(ctx, next)
	p.TakeOver(next)
	p.Facts.HasAccount = next.Facts.HasAccount
	switch {
	case !upgrade.MigratesFirst(next.Cinder):
		s.ServicesGoOn = false // the next pass gives them the next specs
		if meta.IsStatusConditionTrue(*p.Conditions(), v1alpha1.ConditionDatabaseReady) {
			p.SetFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDBSyncInProgress, "the schema is migrated, and the services get the change next")
		}
		return ctrl.Result{RequeueAfter: p.Intervals.NextPass}, err
	case s.ServicesGoOn && err == nil:
		p.PollAfter(cmp.Or(res.RequeueAfter, p.Intervals.DatabaseWait))
		return ctrl.Result{}, nil
	}
	return ctrl.Result{RequeueAfter: cmp.Or(res.RequeueAfter, p.Intervals.DatabaseWait)}, err
}

// hasSpecsAlready reports whether the services run with the image and the database of the spec, as after the rollout of an upgrade.
// They keep the installed release that they have, because another one would restart them before the last Job.
func hasSpecsAlready(ctx context.Context, p *pass.Pass) bool {
	waitsForAccount := !p.Facts.HasAccount || databaseChanged(p.Cinder)
	waitsForCheck := p.Facts.Hold(change.CinderObject) != nil && !p.Facts.HoldsConfig()
	// After a stop, a restored database may need its migration first. In the last phase of an upgrade, the schema is already new.
	mayNeedMigration := p.Facts.Down && p.Cinder.Status.UpgradePhase != v1alpha1.UpgradePhaseContracting
	if p.Cinder.Status.Stop != nil || mayNeedMigration || waitsForAccount || waitsForCheck {
		return false
	}
	services, err := deployments.ListServices(ctx, p)
	pass.LogUnread(ctx, err)
	// A volume service can have an image of its own.
	witnesses := slices.DeleteFunc(slices.Clone(services), func(d appsv1.Deployment) bool {
		return d.Name != p.Cinder.Name && d.Name != render.SchedulerName(p.Cinder.Name)
	})
	for i := range witnesses {
		if has, _ := deployments.HasImage(ctx, p, &witnesses[i], p.Cinder.Spec.Image.Reference()); !has {
			return false
		}
	}
	for i := range services {
		p.Facts.InstalledRelease = cmp.Or(services[i].Spec.Template.Annotations[render.AnnotationInstalledRelease], p.Facts.InstalledRelease)
	}
	return len(witnesses) > 0 && p.Facts.ConfigMapName != ""
}

func (s *Steps) migrate(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	typ, wait := v1alpha1.ConditionDatabaseReady, ctrl.Result{RequeueAfter: p.Intervals.DatabaseWait}
	if p.Facts.LacksCredentials && p.Cinder.Status.UpgradePhase == "" && upgrade.MigratesFirst(p.Cinder) {
		p.Facts.HasAccount = !databaseChanged(p.Cinder)
		p.SetFalse(typ, v1alpha1.ReasonWaitingForConfig, "the migration waits for a credential; SecretsReady says which")
		return wait, nil
	}
	ready := true
	if !p.Facts.Waits { // the account must fit the spec that the services keep
		var res ctrl.Result
		var err error
		if ready, res, err = s.provisionDatabase(ctx, p); err != nil || !res.IsZero() {
			return res, err
		}
	}
	p.Facts.HasAccount = ready
	if p.Facts.ConfigMapName == "" {
		// The Jobs mount the ConfigMap. The API server rejects a volume without a name.
		p.SetFalse(typ, v1alpha1.ReasonWaitingForConfig, "there is no valid configuration yet; SecretsReady says why")
		return wait, nil
	}
	verdict := upgrade.Of(p.Cinder, p.Backends)
	if p.Cinder.Status.Stop != nil && verdict.Action != upgrade.Abort {
		return start(ctx, p, verdict)
	}
	if !ready {
		return ctrl.Result{}, nil
	}
	move := warnOfDatabaseChange(p)
	startsAnyway := p.Facts.HoldsConfig() && hasNothingToMigrate(p.Cinder)
	if hold := p.Facts.Hold(change.CinderObject); hold != nil && !startsAnyway && verdict.Action != upgrade.Hold && verdict.Action != upgrade.Abort {
		p.SetFalse(typ, hold.Reason, "%s", hold.Message)
		return wait, nil
	}
	if verdict.Action == upgrade.Sync || verdict.Action == upgrade.Continue {
		if waits, err := awaitBackup(ctx, p); err != nil || waits {
			return upgradeWait(p), err
		}
	}
	switch verdict.Action {
	case upgrade.Hold:
		reportHold(p, verdict)
		return upgradeWait(p), nil
	case upgrade.Start:
		return startUpgrade(p), nil
	case upgrade.Continue:
		return runUpgrade(ctx, p)
	case upgrade.Abort:
		return abortUpgrade(ctx, p)
	}
	return s.syncDatabase(ctx, p, move)
}

// setInstalledRelease records the release of the spec as installed, and ends the upgrade.
func setInstalledRelease(p *pass.Pass) {
	status := &p.Cinder.Status
	status.InstalledRelease = p.Cinder.Spec.OpenStackRelease
	status.UpgradePhase, status.TargetRelease = "", ""
	p.Facts.InstalledRelease = status.InstalledRelease
}

// setWaiting sets DatabaseReady to False because of a Job.
func setWaiting(p *pass.Pass, reason string, d jobs.Description) {
	p.SetFalse(v1alpha1.ConditionDatabaseReady, reason, "%s", d.Message)
	p.SetCause(v1alpha1.ConditionDatabaseReady, d.Cause)
}
