// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder"
	"c5c3.io/cinder-operator/internal/hubcache"
	"c5c3.io/cinder-operator/projection"
)

// serveNamespace runs an operator for a single namespace until the test ends. Its API server serves
// secret stores.
func serveNamespace(t *testing.T, ns string) {
	t.Helper()
	const hubID = "the-hub-of-one-namespace"
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	local, err := manager.New(suite.fullConfig, mcmanager.Options{
		Scheme:     suite.scheme,
		NewCache:   hubcache.New,
		Cache:      cache.Options{DefaultNamespaces: map[string]cache.Config{ns: {}}},
		Metrics:    metricsserver.Options{BindAddress: "0"},
		Controller: config.Controller{SkipNameValidation: new(true)},
	})
	must(err)
	registry, err := clusters.New(clusters.Options{
		Hub: local, Recorder: local.GetEventRecorder("cinder-operator"),
		Namespace: ns, Scheme: suite.scheme, Children: projection.Kinds(), References: cinder.References(ns), ChildSelector: projection.Selector(hubID), IndexedLabel: projection.LabelOwnerName,
	})
	must(err)
	mgr, err := mcmanager.WithMultiCluster(local, registry)
	must(err)
	must(cinder.SetupWithManager(mgr, cinder.Options{
		Registry:   registry,
		Projector:  projection.New(projection.Options{Scheme: suite.scheme, HubUID: hubID}),
		Registerer: prometheus.NewRegistry(),
		Namespace:  ns,
		Intervals:  cinder.Intervals{NextPass: 100 * time.Millisecond, SecretPolling: time.Hour, DatabaseWait: time.Hour},
	}))
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- mgr.Start(ctx) }()
	t.Cleanup(func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
}

func TestNamespacedOperator_UsesOnlyStoresOfItsNamespace(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.hub, f.children = suite.full, suite.full
	f.create(suite.full, namespace(f.ns))
	f.secrets()
	serveNamespace(t, f.ns)
	f.cinder()
	typ := v1alpha1.ConditionSecretsReady
	f.awaitCondition(typ, metav1.ConditionTrue, v1alpha1.ReasonSecretsAvailable)
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.SecretStoreRef = &v1alpha1.SecretStoreRefSpec{Name: v1alpha1.DefaultSecretStoreName}
	})
	f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonClusterSecretStoreUnsupported, v1alpha1.DefaultSecretStoreName, "name a SecretStore")
	f.object(secretStoreKind, "vault", fakeStore())
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.SecretStoreRef = &v1alpha1.SecretStoreRefSpec{Kind: v1alpha1.SecretStoreKindNamespaced, Name: "vault"}
	})
	f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonSecretStoreNotReady, "vault")
	f.sayReady(secretStoreKind, "vault", "True", "Valid", "store validated")
	f.awaitCondition(typ, metav1.ConditionTrue, v1alpha1.ReasonSecretsAvailable)
}
