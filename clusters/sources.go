// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"sync"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"
)

// ClusterSource returns a source for a controller. It calls mapFn with the name of a cluster
// whenever Resolve may return something else for it: when its registration changes, when it connects
// or is lost, and when it serves other kinds. The name is empty for the hub. mapFn must read from a
// cache.
func (r *Registry) ClusterSource(mapFn func(ctx context.Context, cluster string) []reconcile.Request) source.TypedSource[mcreconcile.Request] {
	return r.events.clusters.source(mapFn)
}

// ObjectSource returns a source for a controller. It calls mapFn for each change of a child, an
// input or a reference on any cluster. mapFn must read from a cache.
func (r *Registry) ObjectSource(mapFn func(ctx context.Context, ev Event) []reconcile.Request) source.TypedSource[mcreconcile.Request] {
	return r.events.objects.source(mapFn)
}

// listeners are the controllers that receive one type of event.
type listeners[T any] struct {
	mu   sync.Mutex // guards list; never held while a listener runs
	list []func(T)
}

// source enqueues requests with an empty cluster name, because custom resources live on the hub.
func (l *listeners[T]) source(mapFn func(context.Context, T) []reconcile.Request) source.TypedSource[mcreconcile.Request] {
	return source.TypedFunc[mcreconcile.Request](func(ctx context.Context, q workqueue.TypedRateLimitingInterface[mcreconcile.Request]) error {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.list = append(l.list, func(ev T) {
			if ctx.Err() == nil {
				for _, req := range mapFn(ctx, ev) {
					q.Add(mcreconcile.Request{Request: req})
				}
			}
		})
		return nil
	})
}

func (l *listeners[T]) send(ev T) {
	l.mu.Lock()
	list := l.list
	l.mu.Unlock()
	for _, listener := range list {
		listener(ev)
	}
}

// broadcaster passes events to the controllers.
type broadcaster struct {
	objects  listeners[Event]
	clusters listeners[string]
	changed  workqueue.TypedInterface[string]
}

// ObjectChanged runs the listeners in the informer's goroutine, so that the events stay in order.
func (b *broadcaster) ObjectChanged(ev Event) { b.objects.send(ev) }

// ClusterChanged only queues the name. The listeners list custom resources, which must not delay
// the caller.
func (b *broadcaster) ClusterChanged(name string) { b.changed.Add(name) }

// run sends the changed clusters to the listeners until ctx ends.
func (b *broadcaster) run(ctx context.Context) {
	context.AfterFunc(ctx, b.changed.ShutDown)
	for name, shutdown := b.changed.Get(); !shutdown; name, shutdown = b.changed.Get() {
		b.clusters.send(name)
		b.changed.Done(name)
	}
}
