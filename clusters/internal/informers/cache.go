// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package informers

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/controller-runtime/pkg/cluster"

	"c5c3.io/cinder-operator/clusters/internal/retry"
	"c5c3.io/cinder-operator/clusters/internal/transport"
	"c5c3.io/cinder-operator/clusters/target"
)

// Connection is the connection that owns a Cache. Only Call and Emit may block.
type Connection interface {
	// Check returns an error if the cluster cannot be used now. Cached objects are then not used either.
	Check() error
	// Call runs one call to the API server, for an object in the namespace.
	Call(ctx context.Context, namespace string, call func(context.Context) error) error
	// Emit passes the change of an object to the controllers.
	Emit(target.Event)
	// NotifyChanged tells the controllers that the cluster has other kinds than before.
	NotifyChanged()
	// RequestDiscovery asks for a probe, and for a call of Discover after it.
	RequestDiscovery()
	// Fail ends the connection, because the cluster exceeds a limit.
	Fail(error)
}

// Options configures a Cache. remote.Config explains most of the fields.
type Options struct {
	// Name is the registered name of the cluster. It is empty for the hub.
	Name       string
	Connection Connection
	Config     *rest.Config
	HTTPClient *http.Client
	Scheme     *runtime.Scheme
	Logger     logr.Logger

	Children      []target.ChildKind
	ChildSelector labels.Selector
	IndexedLabel  string
	// ChildNamespaces are the only namespaces in which children are watched. Empty means all.
	ChildNamespaces []string

	References      []schema.GroupVersionKind
	NamespacesInUse func(context.Context) ([]string, error)
	// Interval is the pause between two calls of NamespacesInUse. ListTimeout limits a list with all its pages.
	Interval, ListTimeout time.Duration
	// MaxObjects limits the weight of all cached objects. 0 means no limit.
	MaxObjects int
}

// Cache holds the objects of one cluster, and has the clients that read and write them.
type Cache struct {
	// Plain is a client whose calls go neither through the Connection nor to the cache.
	Plain client.WithWatch
	// Cluster returns the cluster for multicluster-runtime. Only its first call makes one.
	Cluster func() (cluster.Cluster, error)

	opts              Options
	childKinds        []schema.GroupVersionKind // in the order of opts.Children
	served            atomic.Pointer[ServedKinds]
	namespacesChanged chan struct{}
	synced            atomic.Bool
	running           sync.WaitGroup

	mu  sync.Mutex      // guards the fields below; never held during an API request
	ctx context.Context // nil before Run
	all sets.Set[*informer]
	// children has one informer for each kind and each of ChildNamespaces.
	children   map[schema.GroupVersionKind][]*informer
	namespaces map[string]*namespaceWatcher
}

// New returns an empty Cache. Discover adds the informers, and Run runs them.
func New(opts Options) (*Cache, error) {
	c := &Cache{
		opts: opts, namespacesChanged: make(chan struct{}, 1), all: sets.New[*informer](),
		children: map[schema.GroupVersionKind][]*informer{}, namespaces: map[string]*namespaceWatcher{},
	}
	for _, kind := range opts.Children {
		gvk, err := apiutil.GVKForObject(kind.Object, opts.Scheme)
		if _, untyped := kind.Object.(runtime.Unstructured); err == nil && !untyped {
			_, err = opts.Scheme.New(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
		}
		if err != nil {
			return nil, fmt.Errorf("kind of child %T: %w", kind.Object, err)
		}
		c.childKinds = append(c.childKinds, gvk)
	}
	plain, err := client.NewWithWatch(opts.Config, client.Options{Scheme: opts.Scheme, HTTPClient: opts.HTTPClient, Mapper: mapper{meta.NewDefaultRESTMapper(nil), c}})
	if err != nil {
		return nil, fmt.Errorf("create the client: %w", err)
	}
	c.Plain, c.Cluster = plain, sync.OnceValues(c.newCluster)
	return c, nil
}

// Run runs the informers until ctx ends. It returns after all of them have ended.
func (c *Cache) Run(ctx context.Context) {
	c.mu.Lock()
	c.ctx = ctx
	for i := range c.all {
		i.start(ctx)
	}
	c.mu.Unlock()
	for ok := true; ok; ok = retry.Wait(ctx, min(c.opts.Interval, contentTTL/10), c.namespacesChanged) {
		c.syncNamespaces(ctx)
	}
	c.mu.Lock() // no informer starts after this
	clear(c.namespaces)
	c.mu.Unlock()
	c.running.Wait()
}

// Discover asks the cluster which kinds it serves, and adds informers for new kinds. Informers that
// the cluster has refused try again. Only one goroutine may call Discover.
func (c *Cache) Discover(ctx context.Context, server *url.URL) error {
	old := c.Served()
	served, err := discover(ctx, c.opts.HTTPClient, server, old)
	if err != nil {
		return err
	}
	c.served.Store(served)
	c.NamespacesChanged()
	if old != nil {
		close(old.replaced)
		removed := func(gvk schema.GroupVersionKind) bool { return old.has(gvk) && !served.has(gvk) }
		if old.Capabilities != served.Capabilities || slices.ContainsFunc(c.childKinds, removed) {
			c.opts.Connection.NotifyChanged()
		}
	}
	namespaces := c.opts.ChildNamespaces
	if len(namespaces) == 0 {
		namespaces = []string{metav1.NamespaceAll}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for n, gvk := range c.childKinds {
		if !served.has(gvk) || c.children[gvk] != nil {
			continue
		}
		for _, namespace := range namespaces {
			i := c.newInformer(gvk, c.opts.Children[n].Object, namespace, roleChild)
			if c.children[gvk] = append(c.children[gvk], i); c.ctx != nil {
				i.start(c.ctx)
			}
		}
	}
	return nil
}

// WaitForSync waits until each kind of children is in memory, or is refused by the cluster.
func (c *Cache) WaitForSync(ctx context.Context) error {
	for {
		synced, failure := c.checkSync()
		switch {
		case synced, transport.IsLimit(failure):
			return failure
		case retry.Wait(ctx, 10*time.Millisecond, nil):
		case failure != nil && errors.Is(context.Cause(ctx), transport.ErrDeadline):
			return failure
		default:
			return context.Cause(ctx)
		}
	}
}

// checkSync also returns the error of a kind that is not synchronised. It takes the kinds in a fixed
// order, so that the condition that quotes the error does not change with each attempt.
func (c *Cache) checkSync() (synced bool, failure error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	synced = true
	for _, gvk := range c.childKinds {
		for _, i := range c.children[gvk] {
			if !errors.Is(i.unavailable(), errNotSynced) {
				continue
			}
			synced = false
			mostImportant := failure == nil || transport.IsLimit(i.err)
			if i.err != nil && mostImportant {
				failure = &transport.SyncError{Kind: gvk.Kind, Err: i.err}
			}
		}
	}
	c.synced.CompareAndSwap(false, synced)
	return synced, failure
}

// Synced reports whether WaitForSync has succeeded.
func (c *Cache) Synced() bool { return c.synced.Load() }

// AnyFailed reports whether the last call of an informer has failed. A refusal is no failure.
func (c *Cache) AnyFailed() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.ContainsFunc(c.all.UnsortedList(), func(i *informer) bool { return i.err != nil && !isRefused(i.unavailable()) })
}

// ObjectCounts returns the number of cached objects by kind. A kind that is watched as metadata has
// the suffix "Metadata" in its name.
func (c *Cache) ObjectCounts() map[string]int {
	c.mu.Lock()
	defer c.mu.Unlock()
	counts := map[string]int{}
	for i := range c.all {
		if kind := i.gvk.Kind; !isRefused(i.unavailable()) {
			if i.role == roleInput {
				kind += "Metadata"
			}
			counts[kind] += i.stored.objects
		}
	}
	return counts
}

// HasChildrenIn reports whether the cache holds any child in a namespace.
func (c *Cache) HasChildrenIn(namespace string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, ofKind := range c.children {
		if slices.ContainsFunc(ofKind, func(i *informer) bool { return i.storedIn[namespace].objects > 0 }) {
			return true
		}
	}
	return false
}

// Served returns the result of the last discovery, or nil.
func (c *Cache) Served() *ServedKinds { return c.served.Load() }

// Serves implements target.Target.
func (c *Cache) Serves(gvk schema.GroupVersionKind) (bool, error) {
	ok, err := c.Served().serves(gvk)
	if err != nil {
		return false, fmt.Errorf("look up %s on %s: %w", gvk.Kind, c, err)
	}
	return ok, nil
}

// Name implements target.Target.
func (c *Cache) Name() string { return c.opts.Name }

// IsHub implements target.Target.
func (c *Cache) IsHub() bool { return c.opts.Name == "" }

func (c *Cache) String() string { return target.DisplayName(c.opts.Name) }

// Client implements target.Target.
func (c *Cache) Client() target.Client { return childClient{c} }

// APIReader implements target.Target.
func (c *Cache) APIReader() client.Reader { return apiReader{c} }

// Inputs implements target.Target.
func (c *Cache) Inputs() target.Inputs { return c }
