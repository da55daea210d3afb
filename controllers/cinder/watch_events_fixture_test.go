// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder"
	"c5c3.io/cinder-operator/internal/hubcache"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const brokerSecret = "rabbit-default-user"

// watchFixture is a fixture whose operator does not poll: every interval is an hour.
type watchFixture struct {
	*fixture
	metrics *prometheus.Registry
	// registrations is the namespace with the registrations of the operator.
	registrations string
	// everywhere: the operator serves all namespaces.
	everywhere bool
	// cacheGate stops the updates of the Cinder in the operator's cache while a test holds it.
	cacheGate sync.Mutex
}

// newWatchFixture starts an operator and a Ready Cinder that uses every watched kind. The operator
// serves one namespace or all. The children are on the hub or on a target.
func newWatchFixture(t *testing.T, target string, everywhere bool) *watchFixture {
	t.Helper()
	s := &watchFixture{fixture: newFixture(t), metrics: prometheus.NewRegistry(), everywhere: everywhere}
	s.hub, s.children = suite.full, suite.full
	s.registrations = s.ns + "-clusters"
	s.create(suite.full, namespace(s.ns))
	s.create(suite.full, namespace(s.registrations))
	if target != "" {
		// The target is another API server. The operator there handles only objects with its own
		// label.
		s.target, s.children = target, suite.hub
		s.registerTarget()
	}
	s.serve()
	s.everything()
	return s
}

func (s *watchFixture) registerTarget() {
	s.Helper()
	s.create(s.hub, &corev1.Secret{
		Name: s.target, Namespace: s.registrations, Labels: map[string]string{v1alpha1.LabelKubeconfig: "true"},
		Data: map[string][]byte{v1alpha1.RegistrationKeyKubeconfig: suite.kubeconfig["hub"]},
	})
}

func (s *watchFixture) serve() {
	s.Helper()
	must := func(err error) {
		s.Helper()
		if err != nil {
			s.Fatal(err)
		}
	}
	hubID := "the-hub-of-" + s.ns
	// The cache has only this namespace, because Cinders of other tests belong to other operators.
	scope, caches := s.ns, cache.Options{DefaultNamespaces: map[string]cache.Config{s.ns: {}}}
	if s.everywhere {
		scope = ""
	}
	caches.ByObject = map[client.Object]cache.ByObject{&v1alpha1.Cinder{}: {Transform: func(obj any) (any, error) {
		s.cacheGate.Lock()
		defer s.cacheGate.Unlock()
		return cache.TransformStripManagedFields()(obj)
	}}}
	local, err := manager.New(suite.fullConfig, mcmanager.Options{
		Scheme:     suite.scheme,
		NewCache:   hubcache.New,
		Cache:      caches,
		Metrics:    metricsserver.Options{BindAddress: "0"},
		Controller: config.Controller{SkipNameValidation: new(true)},
	})
	must(err)
	registry, err := clusters.New(clusters.Options{
		Hub: local, Recorder: local.GetEventRecorder("cinder-operator"),
		Scheme:            suite.scheme,
		AllowLocal:        true,
		Namespace:         scope,
		Children:          projection.Kinds(),
		References:        cinder.References(scope),
		ChildSelector:     projection.Selector(hubID),
		IndexedLabel:      projection.LabelOwnerName,
		ClustersNamespace: s.registrations,
	})
	must(err)
	mgr, err := mcmanager.WithMultiCluster(local, registry)
	must(err)
	must(cinder.SetupWithManager(mgr, cinder.Options{
		Registry:   &probedRegistry{Registry: registry, health: newHealth()},
		Projector:  projection.New(projection.Options{Scheme: suite.scheme, HubUID: hubID}),
		Registerer: s.metrics,
		Namespace:  scope,
		Intervals: cinder.Intervals{
			// A step requests its next pass after it has written something.
			NextPass:      100 * time.Millisecond,
			SecretPolling: time.Hour, DatabaseWait: time.Hour, DeploymentPolling: time.Hour, UpgradeWait: time.Hour,
			HealthCheck: time.Hour, HealthCheckTTL: time.Hour, Resync: time.Hour,
		},
	}))
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- mgr.Start(ctx) }()
	s.Cleanup(func() {
		cancel()
		if err := <-done; err != nil {
			s.Error(err)
		}
	})
}

// everything creates a Ready Cinder that reads and owns an object of every kind.
func (s *watchFixture) everything() {
	s.Helper()
	s.secret("db", map[string]string{"password": "secret"})
	s.secret("user", map[string]string{"pw": "secret"})
	s.object(mariaDBKind, "mariadb", fields{"storage": fields{"size": "1Gi"}})
	s.sayReady(mariaDBKind, "mariadb", "True", "StatefulSetReady", "Running")
	s.object(s.memcachedKind(), "cache", fields{})
	s.object(rabbitMQKind, "rabbit", fields{"replicas": int64(1)})
	s.defaultUser(brokerSecret, s.ns)
	s.secret(brokerSecret, map[string]string{"username": "u", "password": "secret", "host": "rabbit." + s.ns + ".svc", "port": "5671"})
	s.create(s.children, &corev1.ConfigMap{
		Namespace: s.ns, Name: "policies", Data: map[string]string{"policy.yaml": "volume:create: role:member\n"},
	})
	store := s.store()
	if store != nil {
		gvk := secretStoreKind.GroupVersion().WithKind(string(store.Kind))
		s.object(gvk, store.Name, fakeStore())
		s.sayReady(gvk, store.Name, "True", "Valid", "store validated")
	}
	s.keySecret("key-volume")
	s.keySecret("key-backup")
	s.cinder(managedDatabase, managedBus, managedMemcached, withKeystone, func(cr *v1alpha1.Cinder) {
		cr.Spec.PolicyOverrides = &v1alpha1.PolicySpec{ConfigMapRef: &v1alpha1.ConfigMapRefSpec{Name: "policies"}}
		cr.Spec.Gateway = &v1alpha1.GatewaySpec{Hostname: "volume.example.org", ParentRef: v1alpha1.GatewayParentRefSpec{Name: "gw"}}
		cr.Spec.Autoscaling = &v1alpha1.AutoscalingSpec{MaxReplicas: 5, TargetCPUUtilization: new(int32(80))}
		cr.Spec.NetworkPolicy = &v1alpha1.NetworkPolicySpec{Ingress: []v1alpha1.NetworkPolicyIngressSource{{}}}
		cr.Spec.Scheduler = &v1alpha1.SchedulerSpec{Deployment: vertical(v1alpha1.VerticalAutoscalingOff)}
		cr.Spec.SecretStoreRef = store
	})
	backend := &v1alpha1.CinderBackend{
		Name: "rbd-a", Namespace: s.ns,
		Spec: v1alpha1.CinderBackendSpec{
			CinderRef: v1alpha1.CinderRefSpec{Name: cinderName}, Type: v1alpha1.CinderBackendTypeRBD,
			RBD: &v1alpha1.RBDBackendSpec{RBDPoolSpec: pool("volume", "key-volume")},
		},
	}
	backup := &v1alpha1.CinderBackupBackend{
		Name: "rbd-b", Namespace: s.ns,
		Spec: v1alpha1.CinderBackupBackendSpec{
			CinderRef: v1alpha1.CinderRefSpec{Name: cinderName}, Type: v1alpha1.CinderBackupBackendTypeRBD,
			RBD: &v1alpha1.RBDBackupBackendSpec{RBDPoolSpec: pool("backup", "key-backup")},
		},
	}
	s.create(s.hub, backend)
	s.sayCredentials(backend, &backend.Status.Conditions, metav1.ConditionTrue, v1alpha1.ReasonCredentialsAvailable)
	s.create(s.hub, backup)
	s.sayCredentials(backup, &backup.Status.Conditions, metav1.ConditionTrue, v1alpha1.ReasonCredentialsAvailable)
	s.readySQL(sqlKinds...)
	s.endJob("cinder-db-sync", true)
	s.rollUntilPublished()
	s.answerRoute(metav1.ConditionTrue)
	s.awaitReady()
}

// store returns the secret store of the Cinder, or nil if stores are not served.
func (s *watchFixture) store() *v1alpha1.SecretStoreRefSpec {
	switch {
	case s.target != "":
		return nil
	case s.everywhere:
		return &v1alpha1.SecretStoreRefSpec{Kind: v1alpha1.SecretStoreKindCluster, Name: "vault-of-" + s.ns}
	}
	return &v1alpha1.SecretStoreRefSpec{Kind: v1alpha1.SecretStoreKindNamespaced, Name: "vault"}
}

// answerRoute plays the controller of the Gateway.
func (s *watchFixture) answerRoute(status metav1.ConditionStatus) {
	s.Helper()
	testenv.Eventually(s, "answer to the route", func(ctx context.Context) error {
		var route gatewayv1.HTTPRoute
		if err := s.children.Get(ctx, client.ObjectKey{Namespace: s.ns, Name: cinderName}, &route); err != nil {
			return err
		}
		route.Status.Parents = []gatewayv1.RouteParentStatus{{
			ParentRef: gatewayv1.ParentReference{Name: "gw"}, ControllerName: "example.org/gateway",
			Conditions: []metav1.Condition{{
				Type: string(gatewayv1.RouteConditionAccepted), Status: status, Reason: "ByTheTest", ObservedGeneration: route.Generation, LastTransitionTime: metav1.Now(),
			}},
		}}
		return s.children.Status().Update(ctx, &route)
	})
}

// passes returns the number of passes over the Cinder so far.
func (s *watchFixture) passes() uint64 {
	s.Helper()
	families, err := s.metrics.Gather()
	if err != nil {
		s.Fatal(err)
	}
	for _, family := range families {
		if family.GetName() != "cinder_operator_reconcile_duration_seconds" {
			continue
		}
		for _, m := range family.GetMetric() {
			for _, l := range m.GetLabel() {
				if l.GetValue() == "Secrets" {
					return m.GetHistogram().GetSampleCount()
				}
			}
		}
	}
	return 0
}

// rest waits until the passes stop, so that the next pass is caused by the next event.
func (s *watchFixture) rest() {
	s.Helper()
	last, since := s.passes(), time.Now()
	testenv.Eventually(s, "the Cinder to rest", func(context.Context) error {
		if now := s.passes(); now != last {
			last, since = now, time.Now()
		}
		if time.Since(since) < time.Second {
			return errors.New("it was passed over a moment ago")
		}
		return nil
	})
}

// credentials updates the condition that the controller of a satellite sets for its key.
func (s *watchFixture) credentials(obj client.Object, conds *[]metav1.Condition, status metav1.ConditionStatus, reason string) {
	s.Helper()
	testenv.Eventually(s, "say the credentials of "+obj.GetName(), func(ctx context.Context) error {
		if err := s.hub.Get(ctx, client.ObjectKeyFromObject(obj), obj); err != nil {
			return err
		}
		meta.SetStatusCondition(conds, metav1.Condition{
			Type: v1alpha1.ConditionCredentialsReady, Status: status, Reason: reason, Message: "by the test", ObservedGeneration: obj.GetGeneration(),
		})
		return s.hub.Status().Update(ctx, obj)
	})
}
