// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package informers

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/flowcontrol"
	"k8s.io/klog/v2"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/clusters/internal/transport"
	"c5c3.io/cinder-operator/clusters/target"
)

const (
	// pageSize is the number of objects in one page of a list.
	pageSize = 100
	// minPageWeight is the minimum that a page counts towards MaxObjects, so that an endless list of
	// empty pages reaches the limit too.
	minPageWeight = 32
	// WatchBurst is the number of watches that an informer opens without a pause. After that it opens
	// one in a second.
	WatchBurst = 10
)

var (
	errNotServed = errors.New("the cluster does not serve it")
	errNotSynced = errors.New("its cache is not synced yet")
)

// role says why the operator watches a kind. It decides which fields stay in memory.
type role int

const (
	roleChild     role = iota // everything except managedFields
	roleInput                 // name, UID and resourceVersion
	roleReference             // the same, with generation and status
)

// informer wraps an informer of client-go. It records the errors of list and watch calls, which
// client-go only logs, and it counts the objects.
type informer struct {
	toolscache.SharedIndexInformer
	cache       *Cache
	gvk         schema.GroupVersionKind
	objectType  reflect.Type
	role        role
	watchRate   flowcontrol.RateLimiter
	listStarted time.Time // only the reflector's goroutine uses it

	// cache.mu guards the fields below.
	synced bool
	stale  bool  // the cluster has refused a call, and no new list is complete yet
	err    error // of the last list or watch call
	// weights has the weight of each stored object. stored is their sum, and storedIn their sum in
	// each namespace.
	weights  map[client.ObjectKey]int
	stored   int
	storedIn map[string]int
	// listed is the weight of a list that is not complete. The store gets its objects only at the end.
	listed int
	// contents are the Secrets or ConfigMaps that callers have read, by name.
	contents map[string]*cachedContent
}

// newInformer wraps an informer that has not started. Its calls must go through list and openWatch.
// The caller holds mu.
func (c *Cache) newInformer(inner toolscache.SharedIndexInformer, gvk schema.GroupVersionKind, example runtime.Object, role role) *informer {
	i := &informer{
		SharedIndexInformer: inner, cache: c, gvk: gvk, objectType: reflect.TypeOf(example), role: role,
		watchRate: flowcontrol.NewTokenBucketRateLimiter(1, WatchBurst),
		weights:   map[client.ObjectKey]int{}, storedIn: map[string]int{}, contents: map[string]*cachedContent{},
	}
	// These two calls fail only if the informer has started.
	_ = i.SetWatchErrorHandlerWithContext(func(_ context.Context, _ *toolscache.Reflector, err error) {
		c.opts.Logger.V(1).Info("A watch failed", "kind", gvk.Kind, "cause", transport.Describe(err))
	})
	_, _ = i.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
		AddFunc:    func(obj any) { i.onEvent(nil, obj, false) },
		UpdateFunc: func(old, obj any) { i.onEvent(old, obj, false) },
		DeleteFunc: func(obj any) { i.onEvent(nil, obj, true) },
	})
	c.all.Insert(i)
	return i
}

// informerKey is the key under which the context of a list or watch call holds its informer.
type informerKey struct{}

// RunWithContext implements cache.SharedIndexInformer. Cache.Run waits for its end.
func (i *informer) RunWithContext(ctx context.Context) {
	c := i.cache
	c.mu.Lock()
	if c.ctx.Err() != nil {
		c.mu.Unlock()
		return
	}
	c.running.Add(1)
	c.mu.Unlock()
	defer c.running.Done()
	c.running.Go(func() {
		if toolscache.WaitFor(ctx, "", i.HasSyncedChecker()) {
			i.update(func() { i.synced = true })
		}
	})
	// Reflectors log every watch that ends. Level 1 hides these lines by default.
	i.SharedIndexInformer.RunWithContext(context.WithValue(klog.NewContext(ctx, c.opts.Logger.V(1)), informerKey{}, i))
}

// unavailable returns why callers cannot read from the informer, or nil. The caller holds cache.mu.
func (i *informer) unavailable() error {
	switch {
	case i.cache.Served().kinds[i.gvk] == nil:
		return errNotServed
	case isRefused(i.err):
		return i.err
	case !i.synced, i.stale:
		return errNotSynced
	}
	return nil
}

// isRefused reports whether the cluster does not serve a kind, or forbids reading it.
func isRefused(err error) bool {
	return errors.Is(err, errNotServed) || apierrors.IsForbidden(err) || apierrors.IsNotFound(err) || apierrors.IsMethodNotSupported(err)
}

// update changes the state of the informer. If a kind of children becomes available or unavailable,
// it informs the controllers.
func (i *informer) update(change func()) {
	c := i.cache
	c.mu.Lock()
	defer c.mu.Unlock()
	before := i.unavailable() == nil
	change()
	now := i.unavailable() == nil
	if before != now && i.role == roleChild && c.Synced() {
		c.opts.Connection.NotifyChanged()
	}
	if (before && !now) || transport.IsUnauthorized(i.err) {
		c.opts.Connection.RequestDiscovery()
	}
}

// send makes one list or watch call and records its error. If the cluster refuses a call that
// starts a new list, send repeats it after each discovery. Other kinds do not wait for this one.
func send[T any](ctx context.Context, i *informer, startsList bool, call func() (T, error)) (out T, err error) {
	for {
		served := i.cache.Served()
		err = errNotServed
		if served.kinds[i.gvk] != nil {
			out, err = call()
		}
		if ctx.Err() != nil {
			return out, err
		}
		i.update(func() {
			i.err, i.stale = err, i.stale || isRefused(err)
			if startsList || err != nil {
				i.listed = 0
			}
		})
		if !startsList || !isRefused(err) {
			return out, err
		}
		select {
		case <-ctx.Done():
			return out, err
		case <-served.replaced:
		}
	}
}

// list reads one page for the informer of ctx. A reflector collects pages as long as the cluster
// names a next one, so each page counts towards the limit.
func list[T runtime.Object](ctx context.Context, opts metav1.ListOptions, call func(context.Context, metav1.ListOptions) (T, error)) (T, error) {
	i := ctx.Value(informerKey{}).(*informer)
	if opts.Limit > 0 { // without a limit, the reflector may expect all objects in one response
		opts.Limit, opts.ResourceVersion = pageSize, "" // with the version "0", API servers ignore the limit
	}
	page, err := send(ctx, i, opts.Continue == "", func() (none T, _ error) {
		if opts.Continue == "" {
			i.listStarted = time.Now()
		} else if time.Since(i.listStarted) > i.cache.opts.ListTimeout {
			return none, fmt.Errorf("the list has no end: %w", transport.ErrDeadline)
		}
		return call(ctx, opts)
	})
	if err != nil {
		return page, err
	}
	sum := 0
	err = meta.EachListItem(page, func(obj runtime.Object) error {
		i.strip(obj)
		sum += weight(obj)
		return nil
	})
	m, _ := meta.ListAccessor(page)
	i.addListed(max(sum, minPageWeight), m == nil || m.GetContinue() == "")
	return page, err
}

// addListed counts a part of a list. After the last part, onEvent counts the objects.
func (i *informer) addListed(weight int, last bool) {
	i.update(func() {
		i.listed += weight
		i.cache.checkLimit()
		if last {
			i.listed, i.stale = 0, false
		}
	})
}

// openWatch opens a watch for the informer of ctx. The initial events of a watch count like a list.
func openWatch(ctx context.Context, opts metav1.ListOptions, call toolscache.WatchFuncWithContext) (watch.Interface, error) {
	i := ctx.Value(informerKey{}).(*informer)
	if err := i.watchRate.Wait(ctx); err != nil {
		return nil, err
	}
	initial := ptr.Deref(opts.SendInitialEvents, false)
	w, err := send(ctx, i, initial, func() (watch.Interface, error) { return call(ctx, opts) })
	// After a 429 for initial events, a reflector sleeps for up to a minute and ignores its context.
	// After any other error it sends a list call.
	if initial && apierrors.IsTooManyRequests(err) {
		return nil, fmt.Errorf("too many requests: %s", err.Error())
	} else if err != nil {
		return nil, err
	}
	filtered := watch.Filter(w, func(ev watch.Event) (watch.Event, bool) {
		switch {
		case ev.Type == watch.Error:
			if err := apierrors.FromObject(ev.Object); initial && apierrors.IsTooManyRequests(err) {
				ev.Object = &metav1.Status{Status: metav1.StatusFailure, Message: "too many requests: " + err.Error()}
			}
		case reflect.TypeOf(ev.Object) != i.objectType:
			return ev, false // the reflector would ignore it, so it must not end the counting
		case ev.Type != watch.Bookmark:
			i.strip(ev.Object)
			if initial {
				i.addListed(weight(ev.Object), false)
			}
		case initial && ev.Object.(client.Object).GetAnnotations()[metav1.InitialEventsAnnotationKey] == "true":
			ev.Object.GetObjectKind().SetGroupVersionKind(i.gvk)
			initial = false
			i.addListed(0, true)
		}
		return ev, true
	})
	return drainingWatch{filtered}, nil
}

// drainingWatch reads a stopped watch to its end. Otherwise the goroutine of watch.Filter would
// block on its last event forever.
type drainingWatch struct{ watch.Interface }

// Stop implements watch.Interface.
func (w drainingWatch) Stop() {
	w.Interface.Stop()
	for range w.ResultChan() {
	}
}

// strip removes the fields that the operator does not read.
func (i *informer) strip(in runtime.Object) {
	switch obj := in.(type) {
	case *metav1.PartialObjectMetadata:
		obj.SetGroupVersionKind(i.gvk) // the metadata client does not set it
		obj.ObjectMeta = metav1.ObjectMeta{
			Namespace: obj.Namespace, Name: obj.Name, UID: obj.UID, ResourceVersion: obj.ResourceVersion, DeletionTimestamp: obj.DeletionTimestamp,
		}
	case client.Object:
		obj.SetManagedFields(nil)
		if u, ok := obj.(*unstructured.Unstructured); ok && i.role == roleReference {
			stripReference(u, i.gvk)
		}
	}
}

func pick(from map[string]any, keys ...string) map[string]any {
	out := map[string]any{}
	for _, key := range keys {
		if value, ok := from[key]; ok {
			out[key] = value
		}
	}
	return out
}

// onEvent counts an object that the store has changed, and passes the event on.
func (i *informer) onEvent(old, obj any, deleted bool) {
	if unknown, ok := obj.(toolscache.DeletedFinalStateUnknown); ok {
		obj = unknown.Obj
	}
	ev := target.Event{Cluster: i.cache.Name(), Deleted: deleted}
	if ev.Object, _ = obj.(client.Object); ev.Object == nil {
		return
	}
	ev.Old, _ = old.(client.Object)
	if deleted {
		i.store(client.ObjectKeyFromObject(ev.Object), 0)
	} else {
		i.store(client.ObjectKeyFromObject(ev.Object), weight(obj))
	}
	if ev.Old == nil || i.changed(ev.Old, ev.Object) {
		i.cache.opts.Connection.Emit(ev)
	}
}

// store records the new weight of an object, or 0 if it was deleted.
func (i *informer) store(key client.ObjectKey, weight int) {
	i.cache.mu.Lock()
	defer i.cache.mu.Unlock()
	growth := weight - i.weights[key]
	i.stored += growth
	i.storedIn[key.Namespace] += growth
	i.weights[key] = weight
	if weight == 0 {
		delete(i.weights, key)
	}
	if i.storedIn[key.Namespace] == 0 {
		delete(i.storedIn, key.Namespace)
	}
	delete(i.contents, key.Name)
	if growth > 0 {
		i.cache.checkLimit()
	}
}

// changed reports whether an update matters. A new list repeats all objects, and other controllers
// often update the metadata of references.
func (i *informer) changed(old, now client.Object) bool {
	before, ok1 := old.(*unstructured.Unstructured)
	after, ok2 := now.(*unstructured.Unstructured)
	if i.role != roleReference || !ok1 || !ok2 {
		return old.GetResourceVersion() != now.GetResourceVersion()
	}
	return before.GetUID() != after.GetUID() || before.GetGeneration() != after.GetGeneration() ||
		!before.GetDeletionTimestamp().Equal(after.GetDeletionTimestamp()) || !reflect.DeepEqual(before.Object["status"], after.Object["status"])
}

// weightUnit is the memory in bytes for which an object counts once.
const weightUnit = 4 << 10

// weight returns how often an object counts towards Options.MaxObjects. If each object counted
// once, a cluster could fill the operator's memory with a few thousand large objects.
func weight(obj any) int { return 1 + memorySize(reflect.ValueOf(obj))/weightUnit }

// TooManyObjects returns the error for a cluster whose caches exceed the limit.
func TooManyObjects(limit int) error {
	return transport.LimitError(fmt.Sprintf("its caches exceed the limit of %d objects (a large object counts once for every 4 KiB)", limit))
}

// count returns the weight of all cached objects, and of those in one namespace. The caller holds mu.
func (c *Cache) count(namespace string) (total, inNamespace int) {
	for i := range c.all {
		total += max(i.stored, i.listed) // a new list replaces the stored objects
		inNamespace += i.storedIn[namespace]
	}
	return total, inNamespace
}

// checkLimit ends the connection if the caches hold too many objects. The caller holds mu.
func (c *Cache) checkLimit() {
	if total, _ := c.count(""); c.opts.MaxObjects > 0 && total > c.opts.MaxObjects {
		c.opts.Connection.Fail(TooManyObjects(c.opts.MaxObjects))
	}
}

// CheckSpace implements target.Target. It fails if the namespace uses more than the free space. So
// one namespace gets at most half of the limit, two get a third each, and some space stays free.
func (c *Cache) CheckSpace(namespace string) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if total, own := c.count(namespace); c.opts.MaxObjects > 0 && own > c.opts.MaxObjects-total {
		return target.NamespaceFull(c.Name(), namespace)
	}
	return nil
}

// memorySize estimates the memory that a value refers to, in bytes.
func memorySize(v reflect.Value) int {
	sum := 0
	switch v.Kind() {
	case reflect.String:
		return v.Len()
	case reflect.Pointer, reflect.Interface:
		if !v.IsNil() {
			sum = int(v.Elem().Type().Size()) + memorySize(v.Elem())
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[time.Time]() {
			return 0 // all times share their time zones
		}
		for i := range v.NumField() {
			sum += memorySize(v.Field(i))
		}
	case reflect.Slice:
		v = v.Slice(0, v.Cap()) // a repeated JSON key can leave large values between len and cap
		sum = v.Len() * int(v.Type().Elem().Size())
		for i := 0; i < v.Len() && v.Type().Elem().Kind() != reflect.Uint8; i++ {
			sum += memorySize(v.Index(i))
		}
	case reflect.Map:
		const header, minSlots = 64, 8
		if !v.IsNil() {
			sum = header
		}
		if n := v.Len(); n > 0 { // a map keeps free slots
			sum += max(minSlots, n+n/2) * int(v.Type().Key().Size()+v.Type().Elem().Size())
		}
		for entry := v.MapRange(); entry.Next(); {
			sum += memorySize(entry.Key()) + memorySize(entry.Value())
		}
	}
	return sum
}
