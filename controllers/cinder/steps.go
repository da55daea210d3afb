// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"

	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/backends"
	"c5c3.io/cinder-operator/controllers/cinder/internal/checks"
	"c5c3.io/cinder-operator/controllers/cinder/internal/configuration"
	"c5c3.io/cinder-operator/controllers/cinder/internal/credentials"
	"c5c3.io/cinder-operator/controllers/cinder/internal/database"
	"c5c3.io/cinder-operator/controllers/cinder/internal/exposure"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/readiness"
	"c5c3.io/cinder-operator/controllers/cinder/internal/state"
	"c5c3.io/cinder-operator/controllers/cinder/internal/workloads"
	"c5c3.io/cinder-operator/controllers/pipeline"
)

// steps has the packages whose steps keep something for the time of one pass.
type steps struct {
	credentials   *credentials.Steps
	configuration *configuration.Steps
	database      *database.Steps
	exposure      *exposure.Steps
	state         *state.Steps
}

// newSteps gives each package what it needs apart from the pass.
func (r *Reconciler) newSteps() *steps {
	s := &steps{}
	s.exposure = &exposure.Steps{OperatorNamespace: r.OperatorNamespace, ProbesDirectly: r.probes.Direct}
	s.credentials = &credentials.Steps{Namespace: r.Namespace, BrokerSecrets: &r.brokerSecrets, Exposure: s.exposure}
	s.configuration = &configuration.Steps{Credentials: s.credentials, SetupOptions: r.setup.Options}
	s.database = &database.Steps{Reconciler: r.database, LastReport: r.reports.Last}
	s.state = &state.Steps{Reports: r.reports}
	return s
}

// credentialSteps is the number of steps at the start of the table that read the credentials.
const credentialSteps = 3

// table returns the pipeline with all steps. The order matters: it is also the order in which
// the workloads roll out. By default, an error ends the pass. StopsOnError lets the pass go on if later
// steps do not need the outcome. The names are the values of the metric label sub_reconciler.
func (r *Reconciler) table(s *steps) *pipeline.Engine[*pass.Pass] {
	type step = pipeline.Step[*pass.Pass]
	lacksBackends := func(p *pass.Pass) bool { return p.Facts.BackendsUnknown }
	lacksConfig := func(p *pass.Pass) bool { return p.Facts.ConfigMapName == "" }
	apiWaits := func(p *pass.Pass) bool { return p.InRollingUpdate() || p.Facts.Waits }
	never := func(*pass.Pass) bool { return false }
	needsSchema := func(*pass.Pass) bool { return !s.database.ServicesGoOn }
	return &pipeline.Engine[*pass.Pass]{
		Sequential: []step{
			{Name: "Secrets", Condition: v1alpha1.ConditionSecretsReady, Run: s.credentials.Secrets},
			{Name: "DBConnectionSecret", Condition: v1alpha1.ConditionSecretsReady, Run: s.database.Connect},
			{Name: "TransportURLSecret", Condition: v1alpha1.ConditionSecretsReady, Run: s.credentials.TransportURL},
			{Name: "Backends", Condition: v1alpha1.ConditionBackendsReady, StopsOnError: lacksBackends, Run: r.backends.ConfigureBackends},
			{Name: "BackupBackend", Condition: v1alpha1.ConditionBackupBackendReady, StopsOnError: lacksBackends, Run: r.backends.ConfigureBackupBackend},
			{Name: "Config", Condition: v1alpha1.ConditionSecretsReady, StopsOnError: lacksConfig, Run: inOrder(s.configuration.Run)},
			{Name: "Database", Condition: v1alpha1.ConditionDatabaseReady, StopsOnError: needsSchema, Run: s.migrate},
			{Name: "Setup", Condition: v1alpha1.ConditionVolumeTypesReady, Run: r.setup.Run},
			{Name: "Scheduler", Condition: v1alpha1.ConditionSchedulerReady, StopsOnError: never, Run: inOrder(workloads.Scheduler)},
			{Name: "VolumeServices", Condition: v1alpha1.ConditionVolumeServicesReady, StopsOnError: never, Run: inOrder(r.backends.RunVolumeServices)},
			{Name: "BackupService", Condition: v1alpha1.ConditionBackupServiceReady, StopsOnError: never, Run: inOrder(r.backends.RunBackupService)},
			{Name: "Deployment", Condition: v1alpha1.ConditionDeploymentReady, StopsOnError: apiWaits, Run: s.runAPI},
			{Name: "DBPurge", Condition: v1alpha1.ConditionDBPurgeReady, StopsOnError: never, Run: s.database.Purge},
			{Name: "UsageAudit", Condition: v1alpha1.ConditionNotificationsReady, Run: s.state.RunUsageAudit},
			{Name: "Reporter", Condition: v1alpha1.ConditionServicesUp, Run: s.state.RunReporter},
		},
		Parallel: []step{
			{Name: "HTTPRoute", Condition: v1alpha1.ConditionHTTPRouteReady, Run: s.exposure.HTTPRoute},
			{Name: "HealthCheck", Condition: v1alpha1.ConditionCinderAPIReady, Run: r.probes.Report},
			{Name: "HPA", Condition: v1alpha1.ConditionHPAReady, Run: workloads.HPA},
			{Name: "VPA", Condition: v1alpha1.ConditionVPAReady, Run: workloads.VPA},
			{Name: "NetworkPolicy", Condition: v1alpha1.ConditionNetworkPolicyReady, Run: s.exposure.NetworkPolicy},
		},
		OnError: r.handleStepError,
		Metrics: r.Pipeline,
	}
}

type stepFunc = func(context.Context, *pass.Pass) (ctrl.Result, error)

// inOrder keeps an upgrade from the later services if a step fails.
func inOrder(run stepFunc) stepFunc {
	return func(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
		res, err := run(ctx, p)
		if err != nil && p.InRollingUpdate() {
			p.Facts.Waits = true
		}
		return res, err
	}
}

// observers keep the conditions current whose steps have not run.
func (r *Reconciler) observers() []readiness.Observer {
	return []readiness.Observer{
		workloads.SchedulerObserver,
		backends.VolumeServicesObserver,
		backends.BackupServiceObserver,
		workloads.APIObserver,
		r.probes.Observer(),
		r.database.PurgeObserver(),
		exposure.RouteObserver,
		exposure.LoadBalancerObserver,
		workloads.HPAObserver,
		workloads.VPAObserver,
		exposure.NetworkPolicyObserver,
	}
}

// migrate applies the NetworkPolicy first, because the first Job needs it, and many passes
// end in this step.
func (s *steps) migrate(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	if res, err := s.exposure.AllowNewConnections(ctx, p); err != nil || !res.IsZero() {
		return res, err
	}
	if err := jobs.CopyExpiring(ctx, p); err != nil {
		return ctrl.Result{}, err
	}
	if res, err := s.database.Migrate(ctx, p); err != nil || !res.IsZero() {
		return res, err
	}
	return checks.HoldStart(ctx, p)
}

// runAPI also repairs the reporter if the pass ends here.
func (s *steps) runAPI(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	res, err := workloads.API(ctx, p, s.exposure)
	if err == nil && p.Facts.Waits {
		_, err = s.state.RunReporter(ctx, p)
	}
	return res, err
}
