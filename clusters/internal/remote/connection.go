// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package remote

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/version"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/clusters/internal/informers"
	"c5c3.io/cinder-operator/clusters/internal/registration"
	"c5c3.io/cinder-operator/clusters/internal/retry"
	"c5c3.io/cinder-operator/clusters/internal/transport"
	"c5c3.io/cinder-operator/clusters/target"
)

// probeBodyLimit is the number of bytes that the operator reads of /readyz and /version.
const probeBodyLimit = 64 << 10

// Config says how the operator uses each cluster.
type Config struct {
	// Scheme contains every typed object that the callers of this package use. Required.
	Scheme *runtime.Scheme
	// Timing holds the time limits. Zero values mean the defaults.
	transport.Timing
	// Limits bounds the data that one cluster may send. Zero values mean the defaults.
	Limits transport.Limits
	// Children are the kinds that the operator creates on clusters.
	Children []target.ChildKind
	// ChildSelector selects the children of this operator. Only these are cached. Required.
	ChildSelector labels.Selector
	// IndexedLabel is a label that all children have. A list of the children with one value of this
	// label does not look at the others.
	IndexedLabel string
	// References are kinds that belong to others and whose status the operator reads. A kind that the
	// account may not watch is read from the API server. Of adjacent versions of one kind, the first served one is watched.
	References []schema.GroupVersionKind
	// NamespacesInUse returns the namespaces of a cluster in which custom resources have their children.
	// The name is empty for the hub. Objects of users are watched only there. The function must read
	// from a cache; after a change, call Registry.NamespacesChanged. If it is nil, a namespace is
	// watched from the first read in it.
	NamespacesInUse func(ctx context.Context, cluster string) ([]string, error)
	// Namespace is the only namespace that the operator uses, on every cluster. Empty means all.
	Namespace string
	// RequireAllowedNamespaces makes a registration without allowedNamespaces admit only the Cinders that have
	// children on its cluster. Otherwise it admits all namespaces.
	RequireAllowedNamespaces bool
	// AllowInsecure accepts kubeconfigs that skip the verification of the server's certificate.
	AllowInsecure bool
	// AllowLocal accepts loopback and link-local addresses of servers and proxies.
	AllowLocal bool
	// Permissions are those that the account of a registration needs. The TargetCluster lists the
	// missing ones.
	Permissions []Permission
	// Logger receives the log messages. Default: they are discarded.
	Logger logr.Logger
}

// Options are the dependencies of all connections.
type Options struct {
	Config
	// Hub issues the hub tokens, for a ServiceAccount in ClustersNamespace.
	Hub               client.Client
	ClustersNamespace string
	Metrics           *Metrics
	Events            interface {
		// ObjectChanged receives each change of an object. The next change waits until it returns.
		ObjectChanged(target.Event)
		// ClusterChanged makes the controllers try a cluster again. It must not block.
		ClusterChanged(name string)
	}
}

// Connection is one connection to a cluster, with its transport and its caches. The Accessor never
// repairs a connection. It makes a new one when the connection is lost, when the caches are stale,
// or when a connection setting other than the token changes.
type Connection struct {
	*informers.Cache
	clock
	opts *Options
	reg  *registration.Registration
	log  logr.Logger

	// ctx ends every call, socket and goroutine of the connection.
	ctx        context.Context
	cancel     context.CancelCauseFunc
	running    sync.WaitGroup
	transport  *transport.Transport // nil for the hub
	httpClient *http.Client
	breaker    *circuitBreaker
	// tokenRenewed is the time at which the transport got its hub token.
	tokenRenewed time.Time

	uid         types.UID
	version     string
	permissions atomic.Pointer[accountPermissions] // nil until a review has succeeded
	reviewing   atomic.Bool
	// reviewDue says that a permission is missing or may have changed. The next discovery reviews them.
	reviewDue  atomic.Bool
	apiServers atomic.Pointer[apiServers]

	probeRequested     chan struct{}
	discoveryRequested atomic.Bool
	// closing rejects new calls. calls is the number of running calls.
	closing atomic.Bool
	calls   atomic.Int32
}

var _ target.Target = (*Connection)(nil)

func newConnection(ctx context.Context, name string, reg *registration.Registration, opts *Options) *Connection {
	c := &Connection{opts: opts, reg: reg, log: opts.Logger.WithValues("cluster", target.DisplayName(name)), probeRequested: make(chan struct{}, 1)}
	c.ctx, c.cancel = context.WithCancelCause(ctx)
	c.breaker = newCircuitBreaker(name, opts.Timing, c.requestProbe, c.NotifyChanged)
	return c
}

// newCache makes the Cache of the connection. serves selects the namespaces that it may watch.
func (c *Connection) newCache(name string, cfg *rest.Config, maxObjects int, serves func(namespace string) bool) (err error) {
	o := c.opts
	children := o.Children
	namespaces, limited := c.reg.WatchedNamespaces(o.Namespace)
	if limited && len(namespaces) == 0 {
		children = nil // no custom resource can use this cluster
	}
	c.Cache, err = informers.New(informers.Options{
		Name: name, Connection: c, Config: cfg, HTTPClient: c.httpClient, Scheme: o.Scheme, Logger: c.log,
		Children: children, ChildSelector: o.ChildSelector, IndexedLabel: o.IndexedLabel, ChildNamespaces: namespaces,
		References: o.References, Interval: o.ProbeInterval, ListTimeout: o.SyncTimeout, MaxObjects: maxObjects,
		NamespacesInUse: func(ctx context.Context) ([]string, error) {
			if o.NamespacesInUse == nil {
				return nil, errors.ErrUnsupported
			}
			inUse, err := o.NamespacesInUse(ctx, name)
			return slices.DeleteFunc(slices.Clone(inUse), func(namespace string) bool { return !serves(namespace) }), err
		},
	})
	return err
}

// open connects to a target cluster in this order: probe, version, discovery, identity, caches. It
// sets answered after the probe.
func (c *Connection) open(ctx context.Context, name string, answered *atomic.Bool, serves func(namespace string) bool) (err error) {
	c.transport, err = transport.New(c.ctx, &c.reg.Endpoint, transport.Options{
		Timing: c.opts.Timing, Limits: c.opts.Limits, AllowLocal: c.opts.AllowLocal, OnWatchLimit: c.Fail,
		OnResponse: func(verb string, code int) {
			c.opts.Metrics.requests.WithLabelValues(name, verb, codeLabel(code)).Inc()
			if code != 0 {
				c.breaker.recordResponse()
			}
			if code == http.StatusForbidden {
				c.reviewDue.Store(true)
			}
		},
	})
	if err != nil {
		return err
	}
	c.httpClient = &http.Client{Transport: c.transport}
	// The configuration cannot leak the credential, because only the transport has it.
	cfg := &rest.Config{Host: c.reg.Server.String(), Transport: c.transport, QPS: -1, UserAgent: rest.DefaultKubernetesUserAgent()}
	if err := c.newCache(name, cfg, c.opts.Limits.Objects, serves); err != nil {
		return err
	}
	if err := c.renewHubToken(ctx); err != nil {
		return err
	}
	if err := c.probeReadiness(ctx); err != nil {
		return err
	}
	answered.Store(true)
	if c.version, err = c.readVersion(ctx); err != nil {
		return err
	}
	if err := c.Discover(ctx, c.reg.Server); err != nil {
		return err
	}
	// The UID must be known before the caches start: they must not mix objects of two clusters.
	if c.uid, err = c.readUID(ctx); err != nil {
		return err
	}
	c.running.Go(func() { c.Run(c.ctx) })
	var review sync.WaitGroup
	defer review.Wait()
	review.Go(func() { c.reviewPermissions(ctx) })
	return c.waitForCaches(ctx)
}

func (c *Connection) waitForCaches(ctx context.Context) error {
	ctx, cancel := context.WithTimeoutCause(ctx, c.opts.SyncTimeout, transport.ErrDeadline)
	defer cancel()
	if err := c.WaitForSync(ctx); err != nil {
		return fmt.Errorf("%w: %w", transport.ErrSync, err)
	}
	return nil
}

// rediscover repeats the discovery. If review is set or a review is due, it reviews the permissions
// in the background, because the Accessor must not miss a probe.
func (c *Connection) rediscover(ctx context.Context, review bool) {
	before := c.Served().ETags
	if err := c.Discover(ctx, c.reg.Server); err != nil && ctx.Err() == nil {
		c.log.Error(err, "Discovery failed")
	}
	if review || before != c.Served().ETags { // a new kind needs new permissions
		c.reviewDue.Store(true)
	}
	if c.reviewDue.Load() && !c.reviewing.Swap(true) {
		c.reviewDue.Store(false)
		c.running.Go(func() {
			defer c.reviewing.Store(false)
			if c.reviewPermissions(c.ctx) {
				c.NotifyChanged()
			}
		})
	}
}

// close gives running calls up to grace to end. It returns when all goroutines of the connection
// have ended.
func (c *Connection) close(grace time.Duration) {
	c.closing.Store(true)
	for end := time.Now().Add(grace); c.calls.Load() > 0 && time.Now().Before(end) && c.ctx.Err() == nil; {
		retry.Wait(c.ctx, 10*time.Millisecond, nil)
	}
	c.cancel(transport.ErrClosed)
	c.running.Wait()
}

// Done returns a channel that is closed when the connection is closed or exceeds a limit.
func (c *Connection) Done() <-chan struct{} { return c.ctx.Done() }

func (c *Connection) requestProbe() { retry.Notify(c.probeRequested) }

// RequestDiscovery implements informers.Connection.
func (c *Connection) RequestDiscovery() {
	c.discoveryRequested.Store(true)
	c.requestProbe()
}

// Fail implements informers.Connection. The Accessor reports the error after its next probe.
func (c *Connection) Fail(err error) {
	c.cancel(err)
	c.requestProbe()
}

// NotifyChanged implements informers.Connection.
func (c *Connection) NotifyChanged() { c.opts.Events.ClusterChanged(c.Name()) }

// Emit implements informers.Connection. It drops the outdated events of a replaced connection.
func (c *Connection) Emit(ev target.Event) {
	if !c.closing.Load() {
		c.opts.Events.ObjectChanged(ev)
	}
}

// Check implements informers.Connection.
func (c *Connection) Check() error {
	if c.closing.Load() || c.ctx.Err() != nil {
		return c.closedError()
	}
	return c.breaker.check()
}

// closedError has CauseNotKnownYet, because a closed connection says nothing about the cluster. The
// next Status of the cluster triggers a new reconcile, unless the operator is stopping.
func (c *Connection) closedError() error {
	return target.Connecting(c.Name(), target.CauseNotKnownYet, "the operator has closed its last connection", transport.ErrClosed)
}

// Call implements informers.Connection. Calls to a target cluster go through the circuit breaker.
// The hub has none, because the operator could not report its outage anywhere.
func (c *Connection) Call(ctx context.Context, namespace string, call func(context.Context) error) error {
	if c.IsHub() {
		return c.callWithDeadline(ctx, call)
	}
	ctx, done, err := c.breaker.allow(ctx)
	if err != nil {
		return err
	}
	defer done()
	err = c.callWithDeadline(ctx, call)
	if err != nil && errors.Is(context.Cause(ctx), transport.ErrUnresponsive) {
		return unresponsiveError(c.Name()) // the circuit breaker has cancelled the call
	}
	return c.wrapError(err, namespace)
}

func (c *Connection) callWithDeadline(ctx context.Context, call func(context.Context) error) error {
	c.calls.Add(1)
	defer c.calls.Add(-1)
	if c.closing.Load() {
		return c.closedError()
	}
	ctx, cancel := context.WithTimeoutCause(ctx, c.opts.CallTimeout, transport.ErrDeadline)
	defer cancel()
	return call(ctx)
}

// wrapError turns a failed connection, a 401 response and a missing namespace into an
// UnavailableError. Other responses of the API server stay as they are.
func (c *Connection) wrapError(err error, namespace string) error {
	cause, remedy := target.CauseUnreachable, ""
	switch _, failed := errors.AsType[*transport.Error](err); {
	case transport.IsUnauthorized(err):
		cause, remedy = target.CauseUnauthorized, unauthorizedRemedy(c.Name(), c.reg)
	case isNamespaceAbsent(err, namespace):
		return target.NamespaceAbsent(c.Name(), namespace, err)
	case !failed:
		return err
	case errors.Is(err, transport.ErrClosed):
		return c.closedError()
	}
	o := c.breaker.recordFailure(err, true)
	c.requestProbe()
	return target.Unavailable(c.Name(), cause, o.since, o.cause, remedy, err)
}

func isNamespaceAbsent(err error, namespace string) bool {
	status, ok := errors.AsType[*apierrors.StatusError](err)
	if !ok || !apierrors.IsNotFound(err) {
		return false
	}
	details := status.Status().Details
	return details != nil && details.Kind == "namespaces" && details.Name == namespace && namespace != ""
}

// probeReadiness requests /readyz, or /version if the account may not read /readyz or the server
// does not have it.
func (c *Connection) probeReadiness(ctx context.Context) error {
	ctx, cancel := context.WithTimeoutCause(ctx, c.opts.ProbeTimeout, transport.ErrDeadline)
	defer cancel()
	_, err := c.get(ctx, "/readyz")
	if status, ok := errors.AsType[*transport.StatusError](err); ok && slices.Contains([]int{http.StatusForbidden, http.StatusNotFound}, status.Code) {
		_, err = c.get(ctx, "/version")
	}
	return err
}

func (c *Connection) readVersion(ctx context.Context) (string, error) {
	body, err := c.get(ctx, "/version")
	if err != nil {
		return "", err
	}
	var info version.Info
	if err := json.Unmarshal(body, &info); err != nil {
		return "", fmt.Errorf("get /version: read the version: %w", err)
	}
	return info.GitVersion, nil
}

func (c *Connection) get(ctx context.Context, path string) ([]byte, error) {
	sent := time.Now()
	code, header, body, err := transport.Get(ctx, c.httpClient, c.reg.Server.JoinPath(path), nil, probeBodyLimit)
	if code == http.StatusOK { // an error may come from a proxy
		c.observeDate(header, sent, time.Now())
	}
	if err == nil && code != http.StatusOK {
		err = &transport.StatusError{Path: path, Code: code}
	}
	return body, err
}

// NewHub returns the connection to the hub. The operator trusts the hub, so this connection has no
// limits. It is never probed or replaced.
func NewHub(cfg *rest.Config, httpClient *http.Client, opts *Options) (*Connection, error) {
	server, _, err := rest.DefaultServerUrlFor(cfg)
	if err != nil {
		return nil, fmt.Errorf("address of the hub: %w", err)
	}
	c := newConnection(context.Background(), "", &registration.Registration{Server: server, CA: cfg.CAData}, opts)
	c.httpClient = httpClient
	err = c.newCache("", cfg, 0, func(string) bool { return true })
	return c, err
}

// RunHub runs the caches of the hub and repeats the discovery until ctx ends. The hub can be used
// as soon as Synced returns true.
func (c *Connection) RunHub(ctx context.Context) {
	defer c.running.Wait()
	c.running.Go(func() { c.Run(ctx) })
	backoff := retry.NewBackoff(c.opts.RetryMin, c.opts.RetryMax)
	for pause := time.Duration(0); retry.Wait(ctx, pause, c.probeRequested); {
		if err := c.refreshHub(ctx); err == nil {
			backoff.Reset()
			pause = c.opts.ProbeInterval * time.Duration(c.opts.DiscoverEvery)
		} else if ctx.Err() == nil {
			c.log.Error(err, "Updating the hub's caches failed")
			pause = backoff.Next()
		}
		retry.Wait(ctx, c.opts.RetryMin, nil) // requests for a discovery must not make a busy loop
	}
}

func (c *Connection) refreshHub(ctx context.Context) error {
	err := c.callWithDeadline(ctx, func(ctx context.Context) error { return c.Discover(ctx, c.reg.Server) })
	if err != nil || c.Synced() {
		return err
	}
	if c.uid, err = c.readUID(ctx); err != nil {
		return err
	}
	defer c.NotifyChanged()
	return c.waitForCaches(ctx)
}
