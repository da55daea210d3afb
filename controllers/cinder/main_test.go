// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap/zapcore"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder"
	"c5c3.io/cinder-operator/controllers/targetcluster"
	"c5c3.io/cinder-operator/internal/hubcache"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/apiservers"
	"c5c3.io/cinder-operator/test/testutil/goroutines"
)

const (
	clustersNamespace = "c5c3-clusters"
	limitedAccount    = "limited"
	operatorVersion   = "v9.9.9"
)

// suite is shared by the tests of this package: an API server for the hub, one for the target, and
// one controller on the hub. Each test has its own namespace and its own registration of the
// target.
var suite struct {
	scheme    *runtime.Scheme
	hub, edge client.Client
	// full also serves external-secrets, so every Cinder there waits for a secret store. It is the
	// hub of tests that run their own operator.
	full       client.Client
	fullConfig *rest.Config
	kubeconfig map[string][]byte
	metrics    *prometheus.Registry
	health     *health
	// manager and deps are what the controller was set up with.
	manager mcmanager.Manager
	deps    cinder.Options
}

func TestMain(m *testing.M) {
	// envtest reads flags of its own logger; without one controller-runtime warns.
	ctrl.SetLogger(zap.New(zap.WriteTo(os.Stderr), zap.Level(logLevel())))
	// The tests mostly wait, so more of them can run in parallel.
	err := flag.Set("test.parallel", "4")
	code := 1
	if err == nil {
		code, err = run(m)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = 1
	}
	if code == 0 {
		if err := goroutines.Find(); err != nil {
			fmt.Fprintln(os.Stderr, err)
			code = 1
		}
	}
	os.Exit(code)
}

func run(m *testing.M) (code int, err error) {
	suite.scheme = runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(suite.scheme))
	utilruntime.Must(v1alpha1.AddToScheme(suite.scheme))
	utilruntime.Must(gatewayv1.Install(suite.scheme))
	suite.kubeconfig = map[string][]byte{}

	managed, err := load(mariaDB, rabbitMQ)
	if err != nil {
		return 1, err
	}
	managed = append(managed, memcachedDefinition())
	stores, err := load(externalSecrets)
	if err != nil {
		return 1, err
	}
	optional, err := load(verticalAutoscaler, gatewayAPI)
	if err != nil {
		return 1, err
	}
	if err := apiservers.Frugal(); err != nil {
		return 1, err
	}
	// The hub serves kinds that the target lacks. This shows that the operator asks the right
	// cluster.
	hubConfig, stopHub, err := startCluster("hub", append(optional, managed...), filepath.Join("..", "..", "config", "crd"))
	if err != nil {
		return 1, err
	}
	defer func() { err = errors.Join(err, stopHub()) }()
	fullConfig, stopFull, err := startCluster("full", slices.Concat(stores, managed, optional), filepath.Join("..", "..", "config", "crd"))
	if err != nil {
		return 1, err
	}
	defer func() { err = errors.Join(err, stopFull()) }()
	edgeConfig, stopEdge, err := startCluster("edge", managed)
	if err != nil {
		return 1, err
	}
	defer func() { err = errors.Join(err, stopEdge()) }()
	if suite.hub, err = client.New(hubConfig, client.Options{Scheme: suite.scheme}); err != nil {
		return 1, err
	}
	if suite.edge, err = client.New(edgeConfig, client.Options{Scheme: suite.scheme}); err != nil {
		return 1, err
	}
	suite.fullConfig = fullConfig
	if suite.full, err = client.New(fullConfig, client.Options{Scheme: suite.scheme}); err != nil {
		return 1, err
	}
	if err := suite.hub.Create(context.Background(), namespace(clustersNamespace)); err != nil {
		return 1, err
	}
	stopOperator, err := startOperator(hubConfig)
	if err != nil {
		return 1, err
	}
	defer func() { err = errors.Join(err, stopOperator()) }()
	return m.Run(), nil
}

func startCluster(name string, served []*apiextensionsv1.CustomResourceDefinition, crds ...string) (*rest.Config, func() error, error) {
	env := &envtest.Environment{
		CRDDirectoryPaths:        crds,
		CRDs:                     served,
		ErrorIfCRDPathMissing:    true,
		ControlPlaneStartTimeout: time.Minute,
		ControlPlaneStopTimeout:  time.Minute,
	}
	cfg, err := env.Start()
	if err != nil {
		return nil, nil, fmt.Errorf("start the API server of %s (KUBEBUILDER_ASSETS=%q): %w", name, os.Getenv("KUBEBUILDER_ASSETS"), errors.Join(err, env.Stop()))
	}
	for registered, account := range map[string]envtest.User{
		name: {Name: "operator", Groups: []string{"system:masters"}},
		// The account has only the permissions that a test gives it.
		name + "-limited": {Name: limitedAccount},
	} {
		user, err := env.AddUser(account, cfg)
		if err == nil {
			suite.kubeconfig[registered], err = user.KubeConfig()
		}
		if err != nil {
			return nil, nil, errors.Join(err, env.Stop())
		}
	}
	return cfg, env.Stop, nil
}

// startOperator runs the Cinder controller. If an event exists for a change, the operator polls
// only once an hour. A test that passes was therefore triggered by events.
func startOperator(cfg *rest.Config) (func() error, error) {
	ctx, cancel := context.WithCancel(context.Background())
	reader, err := client.New(cfg, client.Options{Scheme: suite.scheme})
	if err != nil {
		cancel()
		return nil, err
	}
	hubID, err := projection.HubID(ctx, reader, "")
	if err != nil {
		cancel()
		return nil, err
	}
	local, err := manager.New(cfg, mcmanager.Options{
		Scheme:   suite.scheme,
		NewCache: hubcache.New,
		Metrics:  metricsserver.Options{BindAddress: "0"},
	})
	if err != nil {
		cancel()
		return nil, err
	}
	registry, err := clusters.New(clusters.Options{
		Hub: local, Recorder: local.GetEventRecorder("cinder-operator"),
		Config: clusters.Config{
			Scheme:        suite.scheme,
			AllowLocal:    true,
			Timing:        clusters.Timing{ConnectGrace: 2 * time.Second, ProbeInterval: time.Second, DiscoverEvery: 1},
			Children:      projection.Kinds(),
			References:    cinder.References(""),
			ChildSelector: projection.Selector(hubID),
			IndexedLabel:  projection.LabelOwnerName,
			Logger:        ctrl.Log.WithName("clusters"),
		},
		ClustersNamespace: clustersNamespace,
	})
	if err != nil {
		cancel()
		return nil, err
	}
	mgr, err := mcmanager.WithMultiCluster(local, registry)
	if err != nil {
		cancel()
		return nil, err
	}
	suite.metrics = prometheus.NewRegistry()
	suite.health = newHealth()
	suite.manager, suite.deps = mgr, cinder.Options{
		Registry:   &probedRegistry{Registry: registry, health: suite.health},
		Projector:  projection.New(projection.Options{Scheme: suite.scheme, HubUID: hubID}),
		Registerer: suite.metrics,
		Version:    operatorVersion,
		Intervals: cinder.Intervals{
			NextPass: 100 * time.Millisecond, SecretPolling: time.Hour, DatabaseWait: time.Hour, DeploymentPolling: time.Hour, UpgradeWait: time.Hour,
			HealthCheck: 200 * time.Millisecond, HealthCheckTTL: time.Second, Resync: time.Second, PodReadDelay: time.Millisecond,
		},
	}
	if err = cinder.SetupWithManager(mgr, suite.deps); err != nil {
		cancel()
		return nil, err
	}
	// The orphan count and the state metrics read the TargetClusters.
	if err = targetcluster.SetupWithManager(mgr, targetcluster.Options{
		Client: mgr.GetLocalManager().GetClient(), Registry: registry, Namespace: clustersNamespace, Refresh: time.Second,
		CountCinders: func(context.Context, string) (int, error) { return 0, nil },
	}); err != nil {
		cancel()
		return nil, err
	}
	done := make(chan error, 1)
	go func() { done <- mgr.Start(ctx) }()
	return func() error {
		cancel()
		return <-done
	}, nil
}

// logLevel shows the operator's log when TEST_LOG is set.
func logLevel() zapcore.Level {
	if os.Getenv("TEST_LOG") != "" {
		return zapcore.DebugLevel
	}
	return zapcore.FatalLevel
}
