// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mcbuilder "sigs.k8s.io/multicluster-runtime/pkg/builder"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// TestManager_DeliversEventsOfHubAndTargets runs the registry as the operator does: as the provider
// of a multicluster-runtime manager. Its controller watches the hub and both sources.
func TestManager_DeliversEventsOfHubAndTargets(t *testing.T) {
	local, err := manager.New(hubConfig, manager.Options{Scheme: testScheme, Metrics: metricsserver.Options{BindAddress: "0"}})
	if err != nil {
		t.Fatal(err)
	}
	f := idleFleet(t, func(o *Options) { o.Hub = local })
	mgr, err := mcmanager.WithMultiCluster(local, f.Registry)
	if err != nil {
		t.Fatal(err)
	}

	var mu sync.Mutex
	got := map[mcreconcile.Request]int{}
	named := func(name string) reconcile.Request {
		return reconcile.Request{Namespace: "default", Name: name}
	}
	err = mcbuilder.ControllerManagedBy(mgr).Named("sources").
		For(&v1alpha1.Cinder{}, mcbuilder.WithEngageWithLocalCluster(true), mcbuilder.WithEngageWithProviderClusters(false)).
		WatchesRawSource(f.ClusterSource(func(_ context.Context, cluster string) []reconcile.Request {
			return []reconcile.Request{named("changed-" + cluster)}
		})).
		WatchesRawSource(f.ObjectSource(func(_ context.Context, ev Event) []reconcile.Request {
			return []reconcile.Request{named(ev.Cluster + "-" + ev.Object.GetName())}
		})).
		WithOptions(controller.TypedOptions[mcreconcile.Request]{MaxConcurrentReconciles: 2, SkipNameValidation: new(true)}).
		Complete(mcreconcile.Func(func(_ context.Context, req mcreconcile.Request) (reconcile.Result, error) {
			mu.Lock()
			defer mu.Unlock()
			got[req]++
			return reconcile.Result{}, nil
		}))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	defer func() {
		cancel()
		if err := <-ended; err != nil {
			t.Errorf("the manager ended with %v", err)
		}
	}()

	f.register("edge", kubeconfig(t, targetConfig, ""))
	f.connected("edge")
	child(t, newNamespace(t, targetAdmin), "remote-child")
	onHub := &corev1.ConfigMap{Namespace: newNamespace(t, hubAdmin), Name: "local-child", Labels: ours}
	if err := hubAdmin.Create(t.Context(), onHub); err != nil {
		t.Fatal(err)
	}
	testenv.Within(t, soon, "the requests of the hub and the target", func(context.Context) error {
		mu.Lock()
		defer mu.Unlock()
		for _, want := range []string{"changed-edge", "changed-", "edge-remote-child", "-local-child"} {
			if got[mcreconcile.Request{Request: named(want)}] == 0 {
				return errNotYet
			}
		}
		return nil
	})
	mu.Lock()
	defer mu.Unlock()
	for req := range got {
		if req.ClusterName != "" {
			t.Errorf("a request carries the cluster %q", req.ClusterName)
		}
	}
}

func TestManager_RestartCausesNoWrites(t *testing.T) {
	first := newFleet(t)
	first.register("edge", kubeconfig(t, targetConfig, ""))
	first.connected("edge")
	before := first.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	first.stop()

	second := idleFleet(t, longTimeouts, func(o *Options) { o.ClustersNamespace, o.ConnectGrace = first.namespace, time.Minute })
	second.namespace, second.described["edge"] = first.namespace, before
	var seen []error
	second.start()
	testenv.Within(t, soon, "the second registry to connect", func(context.Context) error {
		_, err := second.resolve("edge", "default")
		if err != nil {
			seen = append(seen, err)
		}
		return err
	})
	for _, err := range seen {
		if u, ok := AsUnavailable(err); !ok || u.Cause != CauseNotKnownYet {
			t.Errorf("a Cinder would report %v", err)
		}
	}
	second.waitForProbes(second.connected("edge"))
	after, err := second.targetCluster("edge")
	if err != nil {
		t.Fatal(err)
	}
	if !equality.Semantic.DeepEqual(before, after) {
		t.Errorf("the TargetCluster changed: %+v, then %+v", before.Status, after.Status)
	}
}

// The operator may see the deletion and connect again, or see only the new Secret and keep its connection.
func TestManager_ServesANameRegisteredAgain(t *testing.T) {
	f := newFleet(t)
	secret := f.register("edge", kubeconfig(t, targetConfig, ""))
	f.connected("edge")
	for range 5 {
		if err := hubAdmin.Delete(t.Context(), secret); err != nil {
			t.Fatal(err)
		}
		secret = f.register("edge", kubeconfig(t, targetConfig, ""))
		testenv.Within(t, soon, "the new Secret owns the TargetCluster", func(context.Context) error {
			tc, err := f.targetCluster("edge")
			if err != nil {
				return err
			}
			if len(tc.OwnerReferences) != 1 || tc.OwnerReferences[0].UID != secret.UID {
				return errNotYet
			}
			return nil
		})
		f.connected("edge")
	}
	f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	f.awaitUp("edge", v1alpha1.TargetClusterSourceSecret, 1)
}
