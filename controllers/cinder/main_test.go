// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"flag"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/goleak"
	"go.uber.org/zap/zapcore"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"

	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder"
	"c5c3.io/cinder-operator/controllers/targetcluster"
	"c5c3.io/cinder-operator/internal/hubcache"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const (
	clustersNamespace = "c5c3-clusters"
	limitedAccount    = "limited"
	namespacedAccount = "namespaced"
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

func TestMain(m *testing.M) { testenv.Main(m, setUp) }

func setUp(s *testenv.Suite) error {
	// envtest reads flags of its own logger; without one controller-runtime warns.
	ctrl.SetLogger(zap.New(zap.WriteTo(os.Stderr), zap.Level(logLevel())))
	// The tests mostly wait, so more of them can run in parallel.
	if err := flag.Set("test.parallel", "4"); err != nil {
		return err
	}
	s.Cleanup(func() error { return goleak.Find() })
	suite.scheme = testenv.Scheme
	suite.kubeconfig = map[string][]byte{}

	managed, err := load(mariaDB, rabbitMQ)
	if err != nil {
		return err
	}
	stores, err := load(externalSecrets)
	if err != nil {
		return err
	}
	optional, err := load(verticalAutoscaler, gatewayAPI)
	if err != nil {
		return err
	}
	// The hub serves kinds that the target lacks. This shows that the operator asks the right cluster.
	hub, full, edge := testenv.Hub(), testenv.Hub(), &testenv.Server{}
	hub.CRDs = append(slices.Concat(optional, managed), memcachedDefinition("v1alpha1"))
	full.CRDs = append(slices.Concat(stores, managed, optional), memcachedDefinition("v1beta1", "v1alpha1"))
	edge.CRDs = append(slices.Clone(managed), memcachedDefinition("v1beta1", "v1alpha1"))
	if err := s.Start(hub, full, edge); err != nil {
		return err
	}
	suite.hub, suite.edge = hub.Client, edge.Client
	suite.full, suite.fullConfig = full.Client, full.Config
	if err := errors.Join(addAccounts("hub", hub), addAccounts("full", full), addAccounts("edge", edge)); err != nil {
		return err
	}
	if err := suite.hub.Create(context.Background(), namespace(clustersNamespace)); err != nil {
		return err
	}
	for _, server := range []*testenv.Server{hub, full, edge} {
		s.Run(func(ctx context.Context) error {
			return passChecks(ctx, server.Client, workload.LabelDataCheck, &withData)
		})
		s.Run(func(ctx context.Context) error {
			return passChecks(ctx, server.Client, workload.LabelImageCheck, &withImages)
		})
	}
	return startOperator(s, hub.Config)
}

// addAccounts stores the kubeconfigs with which tests register a server.
func addAccounts(name string, server *testenv.Server) error {
	for registered, account := range map[string]envtest.User{
		name: {Name: "operator", Groups: []string{"system:masters"}},
		// The account has only the permissions that a test gives it.
		name + "-limited": {Name: limitedAccount},
		// Tests give this account roles in their own namespaces, so they do not affect each other.
		name + "-namespaced": {Name: namespacedAccount},
	} {
		user, err := server.AddUser(account, server.Config)
		if err == nil {
			suite.kubeconfig[registered], err = user.KubeConfig()
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// startOperator runs the Cinder controller. If an event exists for a change, the operator polls
// only once an hour. A test that passes was therefore triggered by events.
func startOperator(s *testenv.Suite, cfg *rest.Config) error {
	hubID, err := projection.HubID(context.Background(), suite.hub, "")
	if err != nil {
		return err
	}
	local, err := manager.New(cfg, mcmanager.Options{
		Scheme:   suite.scheme,
		NewCache: hubcache.New,
		Metrics:  metricsserver.Options{BindAddress: "0"},
	})
	if err != nil {
		return err
	}
	registry, err := clusters.New(clusters.Options{
		Hub: local, Recorder: local.GetEventRecorder("cinder-operator"),
		Scheme:       suite.scheme,
		AllowLocal:   true,
		ConnectGrace: 2 * time.Second, ProbeInterval: time.Second, DiscoverEvery: 1,
		Children:          projection.Kinds(),
		References:        cinder.References(""),
		ChildSelector:     projection.Selector(hubID),
		IndexedLabel:      projection.LabelOwnerName,
		Logger:            ctrl.Log.WithName("clusters"),
		ClustersNamespace: clustersNamespace,

		RequireAllowedNamespaces: true,
		HasChildren:              cinder.HasChildren,
	})
	if err != nil {
		return err
	}
	mgr, err := mcmanager.WithMultiCluster(local, registry)
	if err != nil {
		return err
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
			CheckWait: 2 * time.Second,
		},
	}
	if err := cinder.SetupWithManager(mgr, suite.deps); err != nil {
		return err
	}
	// The orphan count and the state metrics read the TargetClusters.
	if err := targetcluster.SetupWithManager(mgr, targetcluster.Options{
		Client: mgr.GetLocalManager().GetClient(), Registry: registry, Namespace: clustersNamespace, Refresh: time.Second,
		CountCinders: func(context.Context, string) (int, error) { return 0, nil },
	}); err != nil {
		return err
	}
	s.Run(mgr.Start)
	return nil
}

// logLevel shows the operator's log when TEST_LOG is set.
func logLevel() zapcore.Level {
	if os.Getenv("TEST_LOG") != "" {
		return zapcore.DebugLevel
	}
	return zapcore.FatalLevel
}
