// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package informers

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"

	"github.com/go-logr/logr"

	"c5c3.io/cinder-operator/clusters/internal/transport"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"

	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// WatchFactory makes watches for objects that are not children. Each watch has its own namespace
// and label selector, and can be stopped alone. A controller-runtime cache cannot do this: its
// namespaces are fixed, and it can leave goroutines behind when an informer stops before it is
// synchronised. The informer factories of client-go do not let the Tracker observe each list and
// watch call.
type WatchFactory struct {
	metadata metadata.Interface
	dynamic  dynamic.Interface
	tracker  *Tracker
	log      logr.Logger
}

// NewWatchFactory returns the WatchFactory of one cluster.
func NewWatchFactory(cfg *rest.Config, httpClient *http.Client, tracker *Tracker, log logr.Logger) (*WatchFactory, error) {
	f := &WatchFactory{tracker: tracker, log: log}
	var err error
	if f.metadata, err = metadata.NewForConfigAndClient(metadata.ConfigFor(cfg), httpClient); err != nil {
		return nil, fmt.Errorf("client of metadata: %w", err)
	}
	if f.dynamic, err = dynamic.NewForConfigAndClient(dynamic.ConfigFor(cfg), httpClient); err != nil {
		return nil, fmt.Errorf("client of unstructured objects: %w", err)
	}
	return f, nil
}

// WatchOptions selects the objects of one watch.
type WatchOptions struct {
	Kind      Key
	Resource  schema.GroupVersionResource
	Namespace string // empty for a kind without namespaces
	Selector  string
	Transform toolscache.TransformFunc
	Handler   toolscache.ResourceEventHandler
	// Refuses reports whether the watch must end after this error of a list or watch call. After
	// other errors, and if Refuses is nil, the watch tries again.
	Refuses func(error) bool
}

// Watch is one watch with its objects.
type Watch struct {
	informer     toolscache.SharedIndexInformer
	registration toolscache.ResourceEventHandlerRegistration
	Stop         context.CancelFunc
	ended        <-chan struct{} // closed when the watch stops
	refused      atomic.Bool
}

// NewWatch prepares a watch. Call run in a goroutine; it watches until ctx ends or Stop is called.
func (f *WatchFactory) NewWatch(ctx context.Context, o WatchOptions) (w *Watch, run func()) {
	ctx, stop := context.WithCancel(ctx)
	w = &Watch{Stop: stop, ended: ctx.Done()}
	var empty client.Object = metadataOf(o.Kind.GVK)
	if !o.Kind.Metadata {
		empty = NewUnstructured(o.Kind.GVK)
	}
	w.informer = f.tracker.newInformer(f.listWatch(o, w), empty, 0, toolscache.Indexers{})
	// The next three calls fail only if the informer has already started.
	_ = w.informer.SetTransform(o.Transform)
	_ = w.informer.SetWatchErrorHandlerWithContext(func(_ context.Context, r *toolscache.Reflector, err error) {
		f.log.V(1).Info("A watch failed", "type", r.TypeDescription(), "namespace", o.Namespace, "cause", transport.Describe(err))
	})
	w.registration, _ = w.informer.AddEventHandler(o.Handler)
	return w, func() {
		defer stop()
		w.informer.RunWithContext(ctx)
	}
}

func (f *WatchFactory) listWatch(o WatchOptions, w *Watch) *toolscache.ListWatch {
	list := func(ctx context.Context, opts metav1.ListOptions) (runtime.Object, error) {
		return f.dynamic.Resource(o.Resource).Namespace(o.Namespace).List(ctx, opts)
	}
	open := f.dynamic.Resource(o.Resource).Namespace(o.Namespace).Watch
	if o.Kind.Metadata {
		list = func(ctx context.Context, opts metav1.ListOptions) (runtime.Object, error) {
			return f.metadata.Resource(o.Resource).Namespace(o.Namespace).List(ctx, opts)
		}
		open = f.metadata.Resource(o.Resource).Namespace(o.Namespace).Watch
	}
	checkRefused := func(err error) {
		if err != nil && o.Refuses != nil && o.Refuses(err) {
			w.refused.Store(true)
			w.Stop()
		}
	}
	return &toolscache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, opts metav1.ListOptions) (runtime.Object, error) {
			opts.LabelSelector = o.Selector
			out, err := list(ctx, opts)
			checkRefused(err)
			return out, err
		},
		WatchFuncWithContext: func(ctx context.Context, opts metav1.ListOptions) (watch.Interface, error) {
			opts.LabelSelector = o.Selector
			out, err := open(ctx, opts)
			checkRefused(err)
			return out, err
		},
	}
}

// WaitForSync waits until the watch has received all objects. It returns false if the watch ends
// before.
func (w *Watch) WaitForSync() bool {
	return toolscache.WaitForCacheSync(w.ended, w.registration.HasSynced)
}

// Names returns the names of all objects, without their namespaces.
func (w *Watch) Names() []string {
	keys := w.informer.GetStore().ListKeys()
	for i, key := range keys {
		keys[i] = key[strings.Index(key, "/")+1:]
	}
	return keys
}

// Synced reports whether the watch has received all objects that existed at its start.
func (w *Watch) Synced() bool { return !w.refused.Load() && w.registration.HasSynced() }

// Get returns an object, or nil if it does not exist. It returns false if the watch is not
// synchronised. The caller must not change the object.
func (w *Watch) Get(at types.NamespacedName) (client.Object, bool) {
	if !w.Synced() {
		return nil, false
	}
	found, exists, err := w.informer.GetStore().GetByKey(keyString(at))
	if err != nil || !exists {
		return nil, err == nil
	}
	obj, ok := found.(client.Object)
	return obj, ok
}

func keyString(key types.NamespacedName) string {
	if key.Namespace == "" {
		return key.Name
	}
	return key.String()
}

func metadataOf(gvk schema.GroupVersionKind) *metav1.PartialObjectMetadata {
	m := &metav1.PartialObjectMetadata{}
	m.SetGroupVersionKind(gvk)
	return m
}

// NewUnstructured returns an empty object of a kind.
func NewUnstructured(gvk schema.GroupVersionKind) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(gvk)
	return u
}
