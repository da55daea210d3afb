// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"slices"
	"sync"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// History has every version of the objects of one kind, in the order in which the API server
// stored them. Unlike polling, it misses no state, however short.
type History[T client.Object] struct {
	mu       sync.Mutex // guards the fields below
	versions []T
	broken   bool
}

// Record starts the history of the kind of list in all namespaces, with the objects that exist.
// It ends with the test.
func Record[T client.Object](t testing.TB, c *Cluster, list client.ObjectList) *History[T] {
	t.Helper()
	cfg := rest.CopyConfig(c.Config)
	cfg.Timeout = 0 // The context of the test ends the watch.
	watcher, err := client.NewWithWatch(cfg, client.Options{Scheme: Scheme})
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Client.List(t.Context(), list); err != nil {
		t.Fatal(err)
	}
	h := &History[T]{}
	if err := eachItem(list, func(o client.Object) { h.add(o) }); err != nil {
		t.Fatal(err)
	}
	w, err := watchtools.NewRetryWatcherWithContext(t.Context(), list.GetResourceVersion(), &cache.ListWatch{
		WatchFuncWithContext: func(ctx context.Context, opts metav1.ListOptions) (watch.Interface, error) {
			return watcher.Watch(ctx, list, &client.ListOptions{Raw: &opts})
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	var reader sync.WaitGroup
	reader.Go(func() {
		for event := range w.ResultChan() {
			h.add(event.Object)
		}
	})
	t.Cleanup(reader.Wait)
	return h
}

func (h *History[T]) add(o any) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if version, ok := o.(T); ok {
		h.versions = append(h.versions, version)
	} else {
		h.broken = true
	}
}

// Replay calls check with each version so far, and with the state of all objects at that moment.
// The first error ends the test.
func (h *History[T]) Replay(t testing.TB, check func(changed T, all map[client.ObjectKey]T) error) {
	t.Helper()
	h.mu.Lock()
	versions, broken := slices.Clone(h.versions), h.broken
	h.mu.Unlock()
	if broken {
		t.Fatal("the watch ended with an error, so the history is incomplete")
	}
	all := map[client.ObjectKey]T{}
	for _, version := range versions {
		all[client.ObjectKeyFromObject(version)] = version
		if err := check(version, all); err != nil {
			t.Fatalf("at version %s of %s: %v", version.GetResourceVersion(), client.ObjectKeyFromObject(version), err)
		}
	}
}
