// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"fmt"
	"net/http"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters/internal/informers"
	"c5c3.io/cinder-operator/clusters/internal/remote"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// tenants holds the namespaces in use on the cluster "edge".
type tenants struct {
	mu    sync.Mutex
	names []string
}

func (u *tenants) set(names ...string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.names = slices.Clone(names)
}

func (u *tenants) option(o *Options) {
	o.NamespacesInUse = func(_ context.Context, cluster string) ([]string, error) {
		u.mu.Lock()
		defer u.mu.Unlock()
		if cluster != "edge" {
			return nil, nil
		}
		return slices.Clone(u.names), nil
	}
}

func secretIn(t *testing.T, namespace, name, value string) *corev1.Secret {
	t.Helper()
	s := &corev1.Secret{Namespace: namespace, Name: name, StringData: map[string]string{"v": value}}
	if err := targetAdmin.Create(t.Context(), s); err != nil {
		t.Fatal(err)
	}
	return s
}

func inputsOf(t *testing.T, target Target) *informers.Cache {
	t.Helper()
	in, ok := target.Inputs().(*informers.Cache)
	if !ok {
		t.Fatalf("the inputs are a %T", target.Inputs())
	}
	return in
}

// contentsOf returns the number of Secrets and ConfigMaps whose content is in memory.
func contentsOf(in *informers.Cache) int {
	_, _, n := in.Watched()
	return n
}

// awaitWatched waits until exactly these namespaces are watched and synchronised.
func awaitWatched(t *testing.T, in *informers.Cache, want ...string) {
	t.Helper()
	want = slices.Sorted(slices.Values(want))
	testenv.Within(t, soon, fmt.Sprintf("synchronised watches of the namespaces %v", want), func(context.Context) error {
		if got, synced, _ := in.Watched(); !slices.Equal(got, want) || !synced {
			return fmt.Errorf("watched are %v, synchronised: %t; want %v", got, synced, want)
		}
		return nil
	})
}

// awaitCached waits until the metric has n objects of the kind on the cluster "edge".
func (f *fleet) awaitCached(kind string, n float64) {
	f.t.Helper()
	testenv.Within(f.t, soon, fmt.Sprintf("%v cached objects of the kind %s", n, kind), func(context.Context) error {
		if got := f.cachedObjects("edge", kind); got != n {
			return fmt.Errorf("%v objects %s are cached, want %v", got, kind, n)
		}
		return nil
	})
}

func TestInputs_AreWatchedOnlyInNamespacesInUse(t *testing.T) {
	use := &tenants{}
	f := newFleet(t, longTimeouts, use.option)
	inUse, elsewhere := newNamespace(t, targetAdmin), newNamespace(t, targetAdmin)
	password := secretIn(t, inUse, "password", "one")
	for i := range 100 {
		secretIn(t, elsewhere, fmt.Sprintf("foreign-%d", i), "x")
	}
	f.register("edge", kubeconfig(t, targetConfig, ""))
	target := f.connected("edge")
	s := inputsOf(t, target)
	awaitWatched(t, s)
	if n := f.cachedObjects("edge", "SecretMetadata"); n > 0 {
		t.Errorf("nothing is in use, and %v Secrets are cached", n)
	}

	use.set(inUse)
	f.NamespacesChanged("edge")
	awaitWatched(t, s, inUse)
	f.awaitCached("SecretMetadata", 1)
	if n := f.cachedObjects("edge", "ConfigMapMetadata"); n > 1 {
		t.Errorf("%v ConfigMaps are cached", n)
	}
	f.reads(t, target, client.ObjectKeyFromObject(password), "one")

	f.forget()
	password.StringData = map[string]string{"v": "two"}
	if err := targetAdmin.Update(t.Context(), password); err != nil {
		t.Fatal(err)
	}
	secretIn(t, elsewhere, "late", "x")
	testenv.Within(t, soon, "one event of the Secret", func(context.Context) error {
		if f.saw("edge", "password", true) != 1 {
			return errNotYet
		}
		return nil
	})
	f.reads(t, target, client.ObjectKeyFromObject(password), "two")
	if f.saw("edge", "late", true) != 0 {
		t.Error("there is an event for an object of an unused namespace")
	}

	use.set()
	f.NamespacesChanged("edge")
	awaitWatched(t, s)
	if n := contentsOf(s); n != 0 {
		t.Errorf("the content of %d Secrets outlives the use of their namespace", n)
	}
	f.awaitCached("SecretMetadata", -1) // the kind has no metric any more
}

func (f *fleet) cachedObjects(cluster, kind string) float64 {
	f.t.Helper()
	families, err := f.metrics.Gather()
	if err != nil {
		f.t.Fatal(err)
	}
	for _, family := range families {
		if family.GetName() != "cinder_operator_target_cluster_cached_objects" {
			continue
		}
		for _, m := range family.GetMetric() {
			labels := map[string]string{}
			for _, l := range m.GetLabel() {
				labels[l.GetName()] = l.GetValue()
			}
			if labels["cluster"] == cluster && labels["kind"] == kind {
				return m.GetGauge().GetValue()
			}
		}
	}
	return -1
}

func TestInputs_UnusedNamespacesLeakNothing(t *testing.T) {
	use := &tenants{}
	f := newFleet(t, longTimeouts, use.option)
	f.register("edge", kubeconfig(t, targetConfig, ""))
	target := f.connected("edge")
	// A failed list makes the operator create new caches.
	open := func(want int) {
		t.Helper()
		f.NamespacesChanged("edge")
		testenv.Within(t, soon, fmt.Sprintf("%d watched namespaces", want), func(context.Context) error {
			if names, _, _ := inputsOf(t, f.connected("edge")).Watched(); len(names) != want {
				return fmt.Errorf("watched are %v, want %d", names, want)
			}
			return nil
		})
	}
	names := make([]string, 20)
	for i := range names {
		names[i] = newNamespace(t, targetAdmin)
	}
	f.waitForProbes(target)
	before := runtime.NumGoroutine()
	use.set(names...)
	open(len(names))
	awaitWatched(t, inputsOf(t, f.connected("edge")), names...)
	t.Logf("20 namespaces: %d goroutines more", runtime.NumGoroutine()-before)
	for range 10 {
		// Some informers are stopped before they have synchronised.
		use.set()
		open(0)
		use.set(names...)
		open(len(names))
	}
	use.set()
	open(0)
	testenv.Within(t, soon, "the goroutines of the watches to end", func(context.Context) error {
		if now := runtime.NumGoroutine(); now > before+2 {
			return fmt.Errorf("%d goroutines, before %d", now, before)
		}
		return nil
	})
}

func TestInputs_AreReadLiveWhileTheWatchIsForbidden(t *testing.T) {
	use := &tenants{}
	f := newFleet(t, longTimeouts, use.option)
	ns := newNamespace(t, targetAdmin)
	key := client.ObjectKeyFromObject(secretIn(t, ns, "password", "one"))
	getOnly := []rbacv1.PolicyRule{{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: []string{"get"}}}
	sa, role := limited(t, getOnly)
	use.set(ns)
	f.register("edge", kubeconfig(t, targetConfig, "", withToken(tokenOf(t, sa))))
	target := f.connected("edge")
	f.reads(t, target, key, "one")
	if contentsOf(inputsOf(t, target)) != 0 {
		t.Error("unwatched content is cached")
	}
	f.waitForProbes(target)
	if f.connected("edge") != target {
		t.Error("a namespace that may not be watched made a new connection")
	}
	role.Rules = []rbacv1.PolicyRule{{APIGroups: []string{""}, Resources: []string{"secrets", "configmaps"}, Verbs: []string{"get", "list", "watch"}}}
	if err := targetAdmin.Update(t.Context(), role); err != nil {
		t.Fatal(err)
	}
	awaitWatched(t, inputsOf(t, target), ns)
	f.reads(t, target, key, "one")
	if _, err := target.Inputs().Secret(t.Context(), types.NamespacedName{Namespace: ns, Name: "absent"}); !apierrors.IsNotFound(err) {
		t.Errorf("an absent Secret: %v", err)
	}
}

func TestInputs_AreReadLiveUntilARefusedWatchHasListedAgain(t *testing.T) {
	ns := newNamespace(t, targetAdmin)
	var code, answered atomic.Int64
	s := newStage(t, targetConfig, func(w http.ResponseWriter, r *http.Request) bool {
		if code.Load() == 0 || r.URL.Path != "/api/v1/namespaces/"+ns+"/secrets" {
			return false
		}
		answered.Add(1)
		http.Error(w, "no", int(code.Load()))
		return true
	})
	// Only requested probes run, so that the operator does not renew the caches.
	f := newFleet(t, longTimeouts, func(o *Options) { o.ProbeInterval = 20 * time.Second })
	f.register("edge", s.kubeconfig(t))
	target := f.connected("edge")
	f.reads(t, target, client.ObjectKeyFromObject(secretIn(t, ns, "early", "one")), "one")
	in := inputsOf(t, target)
	awaitWatched(t, in, ns)

	code.Store(http.StatusForbidden)
	s.CloseClientConnections()
	awaitAnswers := func(n int64, meanwhile func()) {
		testenv.Within(t, soon, "more answered requests", func(context.Context) error {
			if meanwhile(); answered.Load() < n {
				return errNotYet
			}
			return nil
		})
	}
	awaitAnswers(1, func() {})
	testenv.Within(t, soon, "the watch loses its sync", func(context.Context) error {
		if _, synced, _ := in.Watched(); synced {
			return errNotYet
		}
		return nil
	})
	late := secretIn(t, ns, "late", "two")
	refusals := answered.Load()
	code.Store(http.StatusInternalServerError)
	// A second answer may never come: after this failure, the operator renews the caches.
	awaitAnswers(refusals+1, target.(*remote.Connection).RequestDiscovery)
	testenv.Within(t, soon, "the connection notices the failure", func(context.Context) error {
		if conn := target.(*remote.Connection); !conn.AnyFailed() && conn.Check() == nil {
			conn.RequestDiscovery()
			return errNotYet
		}
		return nil
	})
	if _, err := in.Secret(t.Context(), client.ObjectKeyFromObject(late)); apierrors.IsNotFound(err) {
		t.Error("the objects from before the refusal answer a read")
	}
}

func TestInputs_IgnoreNamespacesThatAreNotAllowed(t *testing.T) {
	use := &tenants{}
	f := newFleet(t, use.option)
	use.set("default", "kube-system", "kube-public")
	f.register("edge", kubeconfig(t, targetConfig, ""), map[string]string{v1alpha1.RegistrationKeyAllowedNamespaces: "default,kube-public"})
	s := inputsOf(t, f.connected("edge"))
	awaitWatched(t, s, "default", "kube-public")
	f.register("edge", kubeconfig(t, targetConfig, ""), map[string]string{v1alpha1.RegistrationKeyAllowedNamespaces: "default"})
	awaitWatched(t, s, "default")
}

func TestInputs_WithoutAListWatchOnlyNamespacesWithChildren(t *testing.T) {
	installed, empty := newNamespace(t, targetAdmin), newNamespace(t, targetAdmin)
	child(t, installed, "old")
	use := &tenants{}
	use.set(installed, empty)
	f := newFleet(t, use.option, func(o *Options) { o.RequireAllowedNamespaces = true })
	f.register("edge", kubeconfig(t, targetConfig, ""))
	f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	target, err := f.ResolveForDeletion(t.Context(), &v1alpha1.TargetClusterRefSpec{Name: "edge"}, installed)
	if err != nil {
		t.Fatal(err)
	}
	awaitWatched(t, inputsOf(t, target), installed)
}

func TestInputs_NamespacedOperatorWatchesOneNamespace(t *testing.T) {
	ns, other := newNamespace(t, targetAdmin), newNamespace(t, targetAdmin)
	use := &tenants{}
	use.set(ns, other)
	f := newFleet(t, longTimeouts, use.option, func(o *Options) { o.Namespace = ns })
	who := account(t)
	edge := withToken(who.token)
	f.register("edge", kubeconfig(t, targetConfig, "", edge))
	f.register("elsewhere", kubeconfig(t, targetConfig, "", edge), map[string]string{v1alpha1.RegistrationKeyNamespaces: other})
	target := f.connected("edge")
	f.shows("elsewhere", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	awaitWatched(t, inputsOf(t, target), ns)
	child(t, ns, "seen")
	hidden := child(t, other, "hidden")
	testenv.Within(t, soon, "the child in the watched namespace to be cached", func(ctx context.Context) error {
		return target.Client().Get(ctx, types.NamespacedName{Namespace: ns, Name: "seen"}, &corev1.ConfigMap{})
	})
	if err := target.Client().Get(t.Context(), client.ObjectKeyFromObject(hidden), &corev1.ConfigMap{}); err == nil {
		t.Error("a child of another namespace is cached")
	}
	f.waitForProbes(target)
	all := watchesOf(t, who.user)
	for _, path := range all {
		if !strings.Contains(path, "/namespaces/"+ns+"/") {
			t.Errorf("a watch of %s", path)
		}
	}
	if len(all) < 5 {
		t.Errorf("watches are %v", all)
	}
}
