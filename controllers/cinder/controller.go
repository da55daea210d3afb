// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/lru"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
	mcbuilder "sigs.k8s.io/multicluster-runtime/pkg/builder"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/applied"
	"c5c3.io/cinder-operator/controllers/cinder/internal/backends"
	"c5c3.io/cinder-operator/controllers/cinder/internal/credentials"
	"c5c3.io/cinder-operator/controllers/cinder/internal/database"
	"c5c3.io/cinder-operator/controllers/cinder/internal/metrics"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/probes"
	"c5c3.io/cinder-operator/controllers/cinder/internal/setup"
	"c5c3.io/cinder-operator/controllers/orphans"
	"c5c3.io/cinder-operator/controllers/pipeline"
	"c5c3.io/cinder-operator/controllers/rollout"
	"c5c3.io/cinder-operator/projection"
)

const (
	controllerName = "cinder"

	defaultMaxConcurrent = 20
	defaultAbandonAfter  = 5 * time.Minute

	// The delays between the retries of a failed reconcile. With a longer maximum, the operator
	// would notice a repaired cluster too late.
	retryBase = 500 * time.Millisecond
	retryMax  = time.Minute

	// maxCached is the size of the caches that have an entry for each Cinder or Job.
	maxCached = 10000
)

// Registry is the part of clusters.Registry that the reconciler uses.
type Registry interface {
	Resolve(ctx context.Context, cr *v1alpha1.Cinder) (clusters.Target, error)
	HostAccessRefusal(ref *v1alpha1.TargetClusterRefSpec, namespace string) (string, error)
	Unprepared(cluster string) bool
	ResolveForDeletion(ctx context.Context, ref *v1alpha1.TargetClusterRefSpec, hubNamespace string) (clusters.Target, error)
	ClusterSource(mapFn func(ctx context.Context, cluster string) []reconcile.Request) source.TypedSource[mcreconcile.Request]
	ObjectSource(mapFn func(ctx context.Context, ev clusters.Event) []reconcile.Request) source.TypedSource[mcreconcile.Request]
}

var _ Registry = (*clusters.Registry)(nil)

// Options configure the Cinder controller.
type Options struct {
	// Registry and Projector are required.
	Registry  Registry
	Projector *projection.Projector
	// Registerer registers the metrics. Required.
	Registerer prometheus.Registerer
	// Pipeline are the metrics of the steps, which other controllers may share. Nil registers new
	// ones with Registerer.
	Pipeline *pipeline.Metrics
	// Recorder records events on the hub. Nil uses that of the manager.
	Recorder events.EventRecorder
	// DefaultImagePullPolicy is the pull policy of all containers. If it is empty, the policy
	// depends on the image reference.
	DefaultImagePullPolicy corev1.PullPolicy
	// AbandonAfter is how long a Cinder must be deleted, and its cluster unregistered, before the
	// operator abandons the children there. Default 5 minutes.
	AbandonAfter time.Duration
	// MaxConcurrent is the number of workers. At most half of them work on one cluster. Default 20.
	MaxConcurrent int
	// InCluster says that the operator runs on the hub, where it can resolve Service names. Health
	// probes then connect to the API directly.
	InCluster bool
	// Namespace is the only namespace that the operator serves; empty for all.
	Namespace string
	// WithoutTargetClusters says that the hub has no TargetClusters to watch.
	WithoutTargetClusters bool
	// OperatorNamespace is the namespace of the operator's pods, if it runs on the hub.
	OperatorNamespace string
	// Rollouts says which changes are released. Nil releases all.
	Rollouts rollout.Gate
	// Version identifies this build. If another build has created the pods of a Cinder, their restart
	// is an update of the operator, and can wait. With an empty version, they restart at once.
	Version string
	// Intervals are the requeue intervals. A zero field means the default.
	Intervals Intervals
}

// Reconciler reconciles Cinder resources.
type Reconciler struct {
	Options

	env        *pass.Env
	cinders    *pipeline.Store
	applied    *applied.Reconciler
	backends   *backends.Reconciler
	database   *database.Reconciler
	probes     *probes.Prober
	reports    *probes.Reports
	setup      *setup.Reconciler
	conditions metrics.Conditions

	unregistered  unregisteredSince
	brokerSecrets credentials.BrokerSecrets
	// protectedAt has the time at which a probe found the deletion protection of a Cinder, by UID.
	protectedAt *lru.Cache
	// backupTargets is listBackupTargets; tests replace it.
	backupTargets func(context.Context, *v1alpha1.Cinder) []string
}

// SetupWithManager adds the Cinder controller to mgr, and registers its field indexes. The
// satellite controllers use these indexes, so set them up afterwards.
func SetupWithManager(mgr mcmanager.Manager, opts Options) error {
	r, err := newReconciler(mgr, opts)
	if err != nil {
		return err
	}
	local := mgr.GetLocalManager()
	if err := addIndexes(local.GetFieldIndexer()); err != nil {
		return err
	}
	onHub := []mcbuilder.EngageOptions{mcbuilder.WithEngageWithLocalCluster(true), mcbuilder.WithEngageWithProviderClusters(false)}
	builder := mcbuilder.ControllerManagedBy(mgr)
	if r.Rollouts != nil {
		builder = builder.WatchesRawSource(r.Rollouts.Source())
	}
	err = builder.
		Named(controllerName).
		For(&v1alpha1.Cinder{}, onHub[0], onHub[1], mcbuilder.WithPredicates(
			// Each phase of an upgrade begins in a pass of its own.
			pipeline.StatusChanged(database.UpgradeProgress))).
		Watches(&v1alpha1.Cinder{}, r.enqueueSharingCinders, onHub[0], onHub[1]).
		Watches(&v1alpha1.Cinder{}, r.enqueuePredecessors, onHub[0], onHub[1], mcbuilder.WithPredicates(pipeline.IgnoreOwnWrites())).
		Watches(&v1alpha1.CinderBackend{}, mapToParents(parentOfBackend), onHub[0], onHub[1], mcbuilder.WithPredicates(
			pipeline.StatusChanged(func(b *v1alpha1.CinderBackend) string { return backends.CredentialsText(b.Status.Conditions) }))).
		Watches(&v1alpha1.CinderBackupBackend{}, mapToParents(parentOfBackupBackend), onHub[0], onHub[1], mcbuilder.WithPredicates(
			pipeline.StatusChanged(func(b *v1alpha1.CinderBackupBackend) string { return backends.CredentialsText(b.Status.Conditions) }))).
		WatchesRawSource(r.Registry.ClusterSource(r.cindersOfCluster)).
		WatchesRawSource(r.Registry.ObjectSource(r.cindersOfObject)).
		WatchesRawSource(r.probes.Changes()).
		WatchesRawSource(r.reports.Changes()).
		// By default the builder drops errors that wrap ErrClusterNotFound.
		WithClusterNotFoundWrapper(false).
		WithOptions(controller.TypedOptions[mcreconcile.Request]{
			LogConstructor:          pipeline.Logger(mgr.GetLogger(), v1alpha1.KindCinder, r.clusterForKey),
			MaxConcurrentReconciles: r.MaxConcurrent,
			NewQueue:                pipeline.FairQueue(r.MaxConcurrent, r.clusterForKey),
			RecoverPanic:            new(true),
			SkipNameValidation:      local.GetControllerOptions().SkipNameValidation,
			RateLimiter:             workqueue.NewTypedItemExponentialFailureRateLimiter[mcreconcile.Request](retryBase, retryMax),
		}).
		Complete(reconcile.TypedFunc[mcreconcile.Request](r.Reconcile))
	if err != nil {
		return fmt.Errorf("set up the Cinder controller: %w", err)
	}
	if err := errors.Join(local.Add(r.probes), local.Add(r.reports)); err != nil {
		return fmt.Errorf("set up the health probes: %w", err)
	}
	if err := metrics.RegisterState(r.Registerer, r.env.Hub, r.reports, local.Elected(), !r.WithoutTargetClusters); err != nil {
		return err
	}
	if r.WithoutTargetClusters {
		return nil
	}
	return orphans.SetupWithManager(mgr, orphans.Options{Registry: r.Registry, Projector: r.Projector, Registerer: r.Registerer, Namespace: r.Namespace})
}

// clusterForKey returns the name of the cluster that has the children of a Cinder.
func (r *Reconciler) clusterForKey(key types.NamespacedName) (string, bool) {
	cr := &v1alpha1.Cinder{}
	err := r.env.Hub.Get(context.Background(), key, cr, client.UnsafeDisableDeepCopy) // reads the cache
	return cr.TargetClusterName(), err == nil
}

func newReconciler(mgr mcmanager.Manager, opts Options) (*Reconciler, error) {
	if opts.Registry == nil || opts.Projector == nil || opts.Registerer == nil {
		return nil, errors.New("set up the Cinder controller: Registry, Projector and Registerer are required")
	}
	if opts.MaxConcurrent <= 0 {
		opts.MaxConcurrent = defaultMaxConcurrent
	}
	if opts.AbandonAfter <= 0 {
		opts.AbandonAfter = defaultAbandonAfter
	}
	if opts.Recorder == nil {
		opts.Recorder = mgr.GetLocalManager().GetEventRecorder("cinder-operator")
	}
	opts.Intervals = withDefaults(opts.Intervals)
	local := mgr.GetLocalManager()
	r := &Reconciler{
		Options: opts,
		env: &pass.Env{
			Hub: local.GetClient(), HubReader: local.GetAPIReader(), Recorder: opts.Recorder,
			Intervals: opts.Intervals, Now: time.Now, JobFailures: lru.New(maxCached),
		},
		cinders:     pipeline.NewStore(local.GetClient(), local.GetAPIReader()),
		probes:      probes.New(opts.Intervals, opts.InCluster),
		conditions:  metrics.NewConditions(),
		protectedAt: lru.New(maxCached),
	}
	r.reports = probes.NewReports(r.probes)
	r.setup = setup.New(r.reports.Last, maxCached)
	version := opts.Version
	if version != "" {
		// Like a new build, this option changes the pods of all Cinders.
		version += " " + string(opts.DefaultImagePullPolicy)
	}
	r.applied = applied.New(applied.Options{Rollouts: opts.Rollouts, Version: strings.TrimSpace(version), LastReport: r.reports.Last}, maxCached)
	var backendsErr, databaseErr, pipelineErr error
	r.backends, backendsErr = backends.New(opts.Registerer)
	r.database, databaseErr = database.New(opts.Registerer)
	if r.Pipeline == nil {
		r.Pipeline, pipelineErr = pipeline.NewMetrics(opts.Registerer)
	}
	if err := errors.Join(backendsErr, databaseErr, pipelineErr, opts.Registerer.Register(r.conditions)); err != nil {
		return nil, fmt.Errorf("register the Cinder metrics: %w", err)
	}
	r.backupTargets = r.listBackupTargets
	return r, nil
}
