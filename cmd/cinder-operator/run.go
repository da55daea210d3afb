// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/pprof"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/metrics/filters"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/annotations"
	"c5c3.io/cinder-operator/controllers/cinder"
	"c5c3.io/cinder-operator/controllers/rollout"
	"c5c3.io/cinder-operator/controllers/satellite"
	"c5c3.io/cinder-operator/controllers/targetcluster"
	"c5c3.io/cinder-operator/internal/hubcache"
	"c5c3.io/cinder-operator/projection"
)

const (
	// leaseName is the name of the Lease for the leader election.
	leaseName = "cinder-operator.c5c3.io"

	// shutdownGrace limits how long the manager waits for its runnables to stop. Kubernetes kills a
	// pod after 30 s by default. The rest of that time is left for releasing the Lease.
	shutdownGrace = 8 * time.Second
)

// run builds the operator and runs it until ctx ends.
func run(ctx context.Context, o options, log logr.Logger) error {
	h, err := findHub(o.Kubeconfig)
	if err != nil {
		return err
	}
	defer h.disconnect()
	if o.LeaderElect && o.LeaderElectionNamespace == "" && !h.inCluster {
		return errors.New("--leader-elect outside a cluster needs --leader-election-namespace")
	}
	hooks, err := newWebhooks(o, h)
	if err != nil {
		return err
	}
	if hooks == nil && o.protectsMetrics() {
		log.Info("callers of /metrics cannot verify the operator's certificate; set --webhook-namespace to the namespace that may hold its Secret")
	}
	scheme, err := newScheme()
	if err != nil {
		return err
	}
	// The selectors of the caches contain the hub's ID, so the ID is needed first.
	hubID, err := h.identity(ctx, scheme, o.HubID)
	if err != nil {
		return err
	}
	log.Info("starting", "version", versionString(), "hub", h.config.Host, "hubID", hubID, "inCluster", h.inCluster)

	opts := managerOptions(o, scheme, log)
	hooks.serveFrom(&opts)
	local, err := manager.New(h.config, opts)
	if err != nil {
		return fmt.Errorf("set up the manager: %w", err)
	}
	owners := &owners{cache: local.GetCache()}
	recorder := noteRecorder{local.GetEventRecorderFor(controllerName)} //nolint:staticcheck // see noteRecorder
	needs, err := permissions(scheme, o.Namespace)
	if err != nil {
		return err
	}
	servers, err := clusters.ParseServers(o.ClusterAPIServers)
	if err != nil {
		return err
	}
	projector := projection.New(projection.Options{Scheme: scheme, HubUID: hubID, Metrics: crmetrics.Registry})
	registry, err := clusters.New(clusters.Options{
		Scheme:                   scheme,
		RequireAllowedNamespaces: o.RequireAllowedNamespaces,
		HasChildren:              cinder.HasChildren,
		AllowInsecure:            o.AllowInsecureTargets,
		AllowLocal:               o.AllowLocalTargets,
		ConnectGrace:             o.ConnectGrace,
		ProbeInterval:            o.ProbeInterval,
		ProbeTimeout:             o.ProbeTimeout,
		ProbeFailures:            o.ProbeFailures,
		Children:                 projection.Kinds(),
		References:               cinder.References(o.Namespace),
		ChildSelector:            projection.Selector(hubID),
		IndexedLabel:             projection.LabelOwnerName,
		NamespacesInUse:          owners.namespaces,
		Namespace:                o.Namespace,
		Permissions:              needs,
		Logger:                   log.WithName("clusters"),
		Hub:                      local,
		Recorder:                 recorder,
		ClustersNamespace:        o.ClustersNamespace,
		ClusterAPINamespaces:     o.ClusterAPINamespaces,
		ClusterAPIServers:        servers,
		WithoutHubWorkloads:      !o.HubWorkloads,
		HubHostAccessNamespaces:  o.HubHostAccessNamespaces,
		OperatorNamespaces:       []string{h.namespace, o.WebhookNamespace},
		Stored:                   targetcluster.Stored(local.GetCache(), o.ClustersNamespace),
		OnDeregistered:           projector.ForgetCluster,
		Metrics:                  crmetrics.Registry,
	})
	if err != nil {
		return fmt.Errorf("set up the registry of target clusters: %w", err)
	}
	mgr, err := mcmanager.WithMultiCluster(local, registry)
	if err != nil {
		return fmt.Errorf("set up the manager: %w", err)
	}

	buildID, err := programDigest()
	if err != nil {
		return err
	}
	var gate rollout.Gate
	if namespace := rolloutNamespace(o, h); namespace != "" {
		opts := rollout.Options{Namespace: namespace, Recorder: recorder, Registerer: crmetrics.Registry, KeepAnnotations: annotations.KeepOnRollout}
		if o.ClustersNamespace != "" {
			opts.Labelled = func(tc *v1alpha1.TargetCluster) bool { return targetcluster.Labelled(registry, tc) }
		}
		if gate, err = rollout.SetupWithManager(local, opts); err != nil {
			return err
		}
	} else {
		log.Info("CinderRollouts are ignored, and an update of the operator restarts all Cinders at once; set --clusters-namespace or --leader-election-namespace")
	}
	if err := cinder.SetupWithManager(mgr, cinder.Options{
		Registry:               registry,
		Projector:              projector,
		Registerer:             crmetrics.Registry,
		Recorder:               recorder,
		DefaultImagePullPolicy: corev1.PullPolicy(o.DefaultImagePullPolicy),
		AbandonAfter:           o.AbandonAfter,
		MaxConcurrent:          o.MaxConcurrentReconciles,
		InCluster:              h.inCluster,
		Namespace:              o.Namespace,
		WithoutTargetClusters:  o.ClustersNamespace == "",
		OperatorNamespace:      h.namespace,
		Rollouts:               gate,
		Version:                buildID,
	}); err != nil {
		return missingKinds(err)
	}
	if err := satellite.SetupWithManager(mgr, satellite.Options{
		Client:                  local.GetClient(),
		APIReader:               local.GetAPIReader(),
		Registry:                registry,
		Projector:               projector,
		Recorder:                recorder,
		Namespace:               o.Namespace,
		MaxConcurrentReconciles: o.MaxConcurrentReconciles,
	}); err != nil {
		return err
	}
	if err := annotations.SetupWithManager(local); err != nil {
		return err
	}
	if o.ClustersNamespace != "" {
		if err := targetcluster.SetupWithManager(mgr, targetcluster.Options{
			Client:       local.GetClient(),
			Registry:     registry,
			Namespace:    o.ClustersNamespace,
			CountCinders: owners.count,
			Refresh:      6 * o.ProbeInterval,
		}); err != nil {
			return err
		}
	}
	if err := registry.CheckNamespace(o.Namespace); err != nil {
		// The operator still starts, because it must be able to delete Cinders that were created
		// earlier.
		log.Error(err, "the operator serves no Cinders, because --namespace holds its own credentials")
	}
	if err := owners.follow(ctx, registry.NamespacesChanged); err != nil {
		return err
	}
	if err := hooks.setup(local, registry.CheckNamespace, o.HubWorkloads, rolloutNamespace(o, h)); err != nil {
		return err
	}
	synced := &started{}
	if err := addHealth(local, synced); err != nil {
		return err
	}
	if err := crmetrics.Registry.Register(newBuildInfo()); err != nil {
		return fmt.Errorf("register the metric of the version: %w", err)
	}
	crds, err := newCRDReport(h.config, crmetrics.Registry, log)
	if err != nil {
		return err
	}
	if err := local.Add(crds); err != nil {
		return fmt.Errorf("set up the check of the CustomResourceDefinitions: %w", err)
	}
	if err := runManager(ctx, mgr, synced); err != nil {
		return fmt.Errorf("run: %w", err)
	}
	log.Info("stopped")
	return nil
}

// runManager runs the manager until ctx ends. The manager ignores ctx while it waits for its caches, which
// may never sync. It holds no Lease and runs no controller until then, so the process can end without it.
func runManager(ctx context.Context, mgr manager.Runnable, synced *started) error {
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	select {
	case err := <-ended:
		return err
	case <-ctx.Done():
	}
	if !synced.Load() {
		return nil
	}
	return <-ended
}

// rolloutNamespace returns the namespace of the CinderRollouts: that of the registrations, or else that of the
// operator. Tenants can write neither.
func rolloutNamespace(o options, h hub) string {
	return cmp.Or(o.ClustersNamespace, h.namespace, o.LeaderElectionNamespace, o.WebhookNamespace)
}

// missingKinds adds the remedy to an error that is caused by missing CRDs on the hub.
func missingKinds(err error) error {
	if meta.IsNoMatchError(err) {
		return fmt.Errorf("the hub does not serve %s yet: apply the CRDs of config/crd first (kubectl apply --server-side -f config/crd): %w", v1alpha1.GroupVersion, err)
	}
	return err
}

// controllerName is the reporting controller of all events.
const controllerName = "cinder-operator"

func managerOptions(o options, scheme *runtime.Scheme, log logr.Logger) mcmanager.Options {
	opts := mcmanager.Options{
		Scheme:   scheme,
		Logger:   log,
		NewCache: hubcache.New,

		LeaderElection:          o.LeaderElect,
		LeaderElectionID:        leaseName,
		LeaderElectionNamespace: o.LeaderElectionNamespace,
		// The process ends as soon as the manager stops, so it can release the Lease. The next
		// replica takes over without waiting for the Lease to expire.
		LeaderElectionReleaseOnCancel: true,

		// For the manager, only "0" disables a server.
		Metrics:                 metricsserver.Options{BindAddress: cmp.Or(o.MetricsBindAddress, "0")},
		HealthProbeBindAddress:  cmp.Or(o.HealthProbeBindAddress, "0"),
		GracefulShutdownTimeout: new(shutdownGrace),
	}
	if o.Namespace != "" {
		opts.Cache.DefaultNamespaces = map[string]cache.Config{o.Namespace: {}}
	}
	// TargetClusters and registrations are in the same namespace. With this limit, the operator
	// needs no permission for TargetClusters elsewhere.
	if o.ClustersNamespace != "" {
		opts.Cache.ByObject = map[client.Object]cache.ByObject{
			&v1alpha1.TargetCluster{}: {Namespaces: map[string]cache.Config{o.ClustersNamespace: {}}},
		}
	}
	if o.MetricsSecure {
		opts.Metrics.SecureServing = true
		opts.Metrics.FilterProvider = filters.WithAuthenticationAndAuthorization
	}
	// The filter applies to these handlers too.
	if o.Profiling {
		opts.Metrics.ExtraHandlers = map[string]http.Handler{
			"/debug/pprof/": http.HandlerFunc(pprof.Index), "/debug/pprof/profile": http.HandlerFunc(pprof.Profile),
		}
	}
	return opts
}
