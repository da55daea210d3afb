// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder"
	"c5c3.io/cinder-operator/controllers/pipeline"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// handedOut counts the objects in the lists that a hub returns.
type handedOut struct {
	client.Client
	n int
}

func (h *handedOut) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	err := h.Client.List(ctx, list, opts...)
	h.n += meta.LenList(list)
	return err
}

// cachedHub returns a client for a hub that serves only the kinds of a Cinder. It reads through a
// cache with the controller's indexes.
func cachedHub(t *testing.T) client.Client {
	t.Helper()
	c, err := cache.New(suite.fullConfig, cache.Options{Scheme: suite.scheme})
	if err != nil {
		t.Fatal(err)
	}
	if err := cinder.AddIndexes(c); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	stopped := make(chan error, 1)
	go func() { stopped <- c.Start(ctx) }()
	t.Cleanup(func() {
		cancel()
		if err := <-stopped; err != nil {
			t.Error(err)
		}
	})
	if !c.WaitForCacheSync(ctx) {
		t.Fatal("the cache does not start")
	}
	hub, err := client.New(suite.fullConfig, client.Options{Scheme: suite.scheme, Cache: &client.CacheOptions{Reader: c}})
	if err != nil {
		t.Fatal(err)
	}
	return hub
}

// Every event of a target causes a lookup, and a target can send any number of events.
func TestTargetEvents_EnqueueOnlyCindersOfThatTarget(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	hub := &handedOut{Client: cachedHub(t)}
	f.create(suite.full, namespace(f.ns))
	hostile, others := "hostile-"+f.ns, "others-"+f.ns
	for i, target := range []string{hostile, others, others, others, others, ""} {
		cr := sampleCinder(f.ns, target)
		cr.Name = fmt.Sprintf("cinder-%d", i)
		cr.Spec.Database.Host, cr.Spec.Database.ClusterRef = "", &v1alpha1.ClusterRefSpec{Name: "mariadb"}
		cr.Spec.PolicyOverrides = &v1alpha1.PolicySpec{ConfigMapRef: &v1alpha1.ConfigMapRefSpec{Name: "policy"}}
		f.create(suite.full, cr)
		t.Cleanup(func() {
			if err := suite.full.Delete(context.Background(), cr); err != nil {
				t.Error(err)
			}
		})
	}
	testenv.Eventually(f, "the cache shows the Cinders", func(ctx context.Context) error {
		var list v1alpha1.CinderList
		if err := hub.Client.List(ctx, &list, client.InNamespace(f.ns)); err != nil || len(list.Items) != 6 {
			return fmt.Errorf("%d Cinders: %w", len(list.Items), err)
		}
		return nil
	})
	input := func(kind, name string) client.Object {
		o := &metav1.PartialObjectMetadata{Namespace: f.ns, Name: name}
		o.SetGroupVersionKind(schema.GroupVersionKind{Version: "v1", Kind: kind})
		return o
	}
	reference := func(gvk schema.GroupVersionKind, namespace, name string) client.Object {
		o := &unstructured.Unstructured{}
		o.SetGroupVersionKind(gvk)
		o.SetNamespace(namespace)
		o.SetName(name)
		return o
	}
	for name, obj := range map[string]client.Object{
		"a Secret":             input("Secret", "db"),
		"a ConfigMap":          input("ConfigMap", "policy"),
		"a MariaDB":            reference(mariaDBKind, f.ns, "mariadb"),
		"a ClusterSecretStore": reference(clusterStoreKind, "", v1alpha1.DefaultSecretStoreName),
	} {
		for cluster, want := range map[string][]string{hostile: {"cinder-0"}, others: {"cinder-1", "cinder-2", "cinder-3", "cinder-4"}, "": {"cinder-5"}} {
			hub.n = 0
			var got []string
			for _, req := range cinder.CindersOfObject(t.Context(), hub, clusters.Event{Cluster: cluster, Object: obj}) {
				if req.Namespace == f.ns { // the hub has other Cinders
					got = append(got, req.Name)
				}
			}
			slices.Sort(got)
			if !slices.Equal(got, want) {
				t.Errorf("%s on %q enqueues %v, want %v", name, cluster, got, want)
			}
			if cluster != "" && hub.n != len(want) {
				t.Errorf("%s on %q: %d objects were looked at, want %d", name, cluster, hub.n, len(want))
			}
		}
	}
}

// A user can create many Cinders that share a connection. They must not delay the Cinders of
// others.
func TestCindersThatShareAConnectionWaitForChangedOnes(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	hub := cachedHub(t)
	f.create(suite.full, namespace(f.ns))
	for i := range 3 {
		cr := sampleCinder(f.ns, "nowhere")
		cr.Name = fmt.Sprintf("cinder-%d", i)
		f.create(suite.full, cr)
		cr.Status.Connections = []string{"vhost-of-" + f.ns}
		if err := suite.full.Status().Update(t.Context(), cr); err != nil {
			t.Fatal(err)
		}
	}
	gone := &v1alpha1.Cinder{Namespace: f.ns, Name: "gone"}
	gone.Status.Connections = []string{"vhost-of-" + f.ns}
	changed := mcreconcile.Request{Namespace: "another", Name: "changed"}

	testenv.Eventually(f, "the cache shows the Cinders", func(context.Context) error {
		queue := pipeline.FairQueue(1, func(types.NamespacedName) (string, bool) { return "", true })(f.ns, workqueue.DefaultTypedControllerRateLimiter[mcreconcile.Request]())
		defer queue.ShutDown()
		cinder.WakeSharing(t.Context(), hub, queue, gone)
		if n := queue.Len(); n != 3 {
			return fmt.Errorf("%d Cinders are woken", n)
		}
		queue.Add(changed)
		if first, _ := queue.Get(); first != changed {
			t.Errorf("%s is served first", first)
		}
		return nil
	})
}

// A Cinder can miss changes of other Cinders until its new connections reach the cache. So it must
// check again.
func TestSharedConnections_AreCheckedAgainAfterTheyAreStored(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	hub := cachedHub(t)
	f.create(suite.full, namespace(f.ns))
	shared, own := "vhost-shared-"+f.ns, "vhost-own-"+f.ns
	other := sampleCinder(f.ns, "nowhere")
	f.create(suite.full, other)
	other.Status.Connections = []string{shared}
	if err := suite.full.Status().Update(t.Context(), other); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		before, after, warning string
		want                   []string
	}{
		"another Cinder began to share":    {after: shared, want: []string{cinderName, "self"}},
		"the other Cinder stopped sharing": {after: own, warning: v1alpha1.EventSharedBrokerVhost, want: []string{"self"}},
		"nobody shares":                    {after: own},
		"only the message changed":         {before: shared, after: shared, warning: v1alpha1.EventSharedBrokerVhost},
	} {
		was := &v1alpha1.Cinder{Namespace: f.ns, Name: "self"}
		is := was.DeepCopy()
		was.Status.Connections, is.Status.Connections = strings.Fields(c.before), strings.Fields(c.after)
		is.Status.Warnings = []v1alpha1.WarningStatus{{Reason: c.warning}}
		testenv.Eventually(f, name, func(ctx context.Context) error {
			queue := pipeline.FairQueue(4, func(types.NamespacedName) (string, bool) { return "", true })(f.ns, workqueue.DefaultTypedControllerRateLimiter[mcreconcile.Request]())
			defer queue.ShutDown()
			cinder.WakeSharingAfterUpdate(ctx, hub, queue, was, is)
			var got []string
			for range queue.Len() {
				req, _ := queue.Get()
				queue.Done(req)
				got = append(got, req.Name)
			}
			if slices.Sort(got); !slices.Equal(got, c.want) {
				return fmt.Errorf("%v are woken, want %v", got, c.want)
			}
			return nil
		})
	}
}
