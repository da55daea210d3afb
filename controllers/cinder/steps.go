// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"cmp"
	"context"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/state"
	"c5c3.io/cinder-operator/controllers/pipeline"
)

// The default requeue intervals.
const (
	// RequeueNextPass is the delay after a pass that ended early, for example after an upgrade phase.
	RequeueNextPass = time.Second
	// RequeueDeploymentPolling is the interval while a Deployment rolls out.
	RequeueDeploymentPolling = 10 * time.Second
	// RequeueSecretPolling is the interval while a secret store, credentials or the target cluster
	// are missing.
	RequeueSecretPolling = 15 * time.Second
	// RequeueDatabaseWait is the interval while the database, the db-sync Job or the configuration
	// is not ready.
	RequeueDatabaseWait = 30 * time.Second
	// RequeueUpgradeWait is the interval while a Job of an upgrade runs.
	RequeueUpgradeWait = 30 * time.Second
	// RequeueHealthCheck is the delay after a failed health probe.
	RequeueHealthCheck = 10 * time.Second
	// RequeueBackendUsage is the interval between two counts of the volumes of a backend that is
	// being deleted.
	RequeueBackendUsage = 5 * time.Minute
	// HealthCheckTTL is the delay after a successful health probe.
	HealthCheckTTL = 30 * time.Second
	// RequeueResync is the interval between passes over a Cinder without any event. Some inputs
	// have no watch: the addresses of a cluster's API servers, and kinds that the operator may not
	// watch. Secrets stay in their cache for longer, so these passes do not read them again.
	RequeueResync = time.Minute
	// PodReadDelay is how long a workload may lack pods before the operator reads the pods to find
	// the reason. Most pods start earlier.
	PodReadDelay = 5 * time.Second
)

// Intervals are the requeue intervals of the controller. A zero field means the constant with the
// same name. Tests set long intervals to prove that an event alone updates a condition.
type Intervals struct {
	NextPass, DeploymentPolling, SecretPolling, DatabaseWait, UpgradeWait, HealthCheck, BackendUsage, HealthCheckTTL, Resync, PodReadDelay time.Duration
}

func (i Intervals) withDefaults() Intervals {
	return Intervals{
		NextPass:          cmp.Or(i.NextPass, RequeueNextPass),
		DeploymentPolling: cmp.Or(i.DeploymentPolling, RequeueDeploymentPolling),
		SecretPolling:     cmp.Or(i.SecretPolling, RequeueSecretPolling),
		DatabaseWait:      cmp.Or(i.DatabaseWait, RequeueDatabaseWait),
		UpgradeWait:       cmp.Or(i.UpgradeWait, RequeueUpgradeWait),
		HealthCheck:       cmp.Or(i.HealthCheck, RequeueHealthCheck),
		BackendUsage:      cmp.Or(i.BackendUsage, RequeueBackendUsage),
		HealthCheckTTL:    cmp.Or(i.HealthCheckTTL, HealthCheckTTL),
		Resync:            cmp.Or(i.Resync, RequeueResync),
		PodReadDelay:      cmp.Or(i.PodReadDelay, PodReadDelay),
	}
}

// credentialSteps is the number of steps at the start of the table that read the credentials.
const credentialSteps = 3

// newEngine returns the pipeline with all steps. The order matters: it is also the order in which
// the workloads roll out. By default, an error ends the pass. StopsOnError lets the pass go on if later
// steps do not need the outcome. The names are the values of the metric label sub_reconciler.
func (r *Reconciler) newEngine(metrics *pipeline.Metrics) *pipeline.Engine[*pass.Pass] {
	type step = pipeline.Step[*pass.Pass]
	lacksBackends := func(p *pass.Pass) bool { return p.Facts.BackendsUnknown }
	lacksConfig := func(p *pass.Pass) bool { return p.Rolling() || p.Facts.ConfigMapName == "" }
	return &pipeline.Engine[*pass.Pass]{
		Sequential: []step{
			{Name: "Secrets", Condition: v1alpha1.ConditionSecretsReady, Run: r.reconcileSecrets},
			{Name: "DBConnectionSecret", Condition: v1alpha1.ConditionSecretsReady, Run: r.database.Connect},
			{Name: "TransportURLSecret", Condition: v1alpha1.ConditionSecretsReady, Run: r.reconcileTransportURLSecret},
			{Name: "Backends", Condition: v1alpha1.ConditionBackendsReady, StopsOnError: lacksBackends, Run: r.backends.ConfigureBackends},
			{Name: "BackupBackend", Condition: v1alpha1.ConditionBackupBackendReady, StopsOnError: lacksBackends, Run: r.backends.ConfigureBackupBackend},
			{Name: "Config", Condition: v1alpha1.ConditionSecretsReady, StopsOnError: lacksConfig, Run: r.reconcileConfig},
			{Name: "Database", Condition: v1alpha1.ConditionDatabaseReady, Run: r.reconcileDatabase},
			{Name: "Setup", Condition: v1alpha1.ConditionVolumeTypesReady, Run: r.setup.Run},
			{Name: "Scheduler", Condition: v1alpha1.ConditionSchedulerReady, StopsOnError: (*pass.Pass).Rolling, Run: r.reconcileScheduler},
			{Name: "VolumeServices", Condition: v1alpha1.ConditionVolumeServicesReady, StopsOnError: (*pass.Pass).Rolling, Run: r.backends.RunVolumeServices},
			{Name: "BackupService", Condition: v1alpha1.ConditionBackupServiceReady, StopsOnError: (*pass.Pass).Rolling, Run: r.backends.RunBackupService},
			{Name: "Deployment", Condition: v1alpha1.ConditionDeploymentReady, StopsOnError: (*pass.Pass).Rolling, Run: r.reconcileDeployment},
			{Name: "DBPurge", Condition: v1alpha1.ConditionDBPurgeReady, StopsOnError: (*pass.Pass).Rolling, Run: r.database.Purge},
			{Name: "UsageAudit", Condition: v1alpha1.ConditionNotificationsReady, Run: state.RunUsageAudit},
			{Name: "Reporter", Condition: v1alpha1.ConditionServicesUp, Run: r.state.RunReporter},
		},
		Parallel: []step{
			{Name: "HTTPRoute", Condition: v1alpha1.ConditionHTTPRouteReady, Run: r.reconcileHTTPRoute},
			{Name: "HealthCheck", Condition: v1alpha1.ConditionCinderAPIReady, Run: r.probes.Report},
			{Name: "HPA", Condition: v1alpha1.ConditionHPAReady, Run: r.reconcileHPA},
			{Name: "VPA", Condition: v1alpha1.ConditionVPAReady, Run: r.reconcileVPA},
			{Name: "NetworkPolicy", Condition: v1alpha1.ConditionNetworkPolicyReady, Run: r.reconcileNetworkPolicy},
		},
		OnError: r.handleStepError,
		Metrics: metrics,
	}
}

// reconcileDatabase applies the NetworkPolicy first, because the first Job needs it, and many passes
// end in this step.
func (r *Reconciler) reconcileDatabase(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	if res, err := r.allowNewConnections(ctx, p); err != nil || !res.IsZero() {
		return res, err
	}
	if err := jobs.CopyExpiring(ctx, p); err != nil {
		return ctrl.Result{}, err
	}
	return r.database.Migrate(ctx, p)
}
