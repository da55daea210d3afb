// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/go-logr/logr"

	"c5c3.io/cinder-operator/clusters/internal/registration"
	"c5c3.io/cinder-operator/clusters/internal/remote"
	"c5c3.io/cinder-operator/clusters/internal/retry"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
)

// Registry gives access to the hub and keeps the connections to all registered target clusters.
type Registry struct {
	opts     Options
	events   *broadcaster
	metrics  *remote.Metrics
	recorder recorder
	// accessorOptions are the same for all clusters.
	accessorOptions *remote.AccessorOptions

	mu  sync.RWMutex // guards the fields below; never held across a call
	hub *hub
	// runCtx is the context of all accessors. It is nil before Start and after Start has ended.
	runCtx context.Context
	// graceEnds is the end of the start-up period in which Resolve returns CauseNotKnownYet for
	// registrations that are not read yet. It is zero before Start.
	graceEnds time.Time
	// registrations is nil before Start, and if target clusters are switched off.
	registrations *registration.Reconciler
	accessors     map[string]*remote.Accessor
	// removedAccessors holds the done channels of removed accessors that may still be closing.
	removedAccessors map[string]<-chan struct{}
	// unresolvedNames are the names that Resolve was asked for before all registrations were read.
	unresolvedNames sets.Set[string]

	// running counts the goroutines of the accessors and of the cleanup after removed accessors.
	running sync.WaitGroup
}

var (
	_ multicluster.Provider         = (*Registry)(nil)
	_ multicluster.ProviderRunnable = (*Registry)(nil)
)

// New returns a Registry. The Registry reads and connects nothing before Start.
func New(opts Options) (*Registry, error) {
	opts, err := opts.validated()
	if err != nil {
		return nil, err
	}
	r := &Registry{
		opts: opts, events: newBroadcaster(),
		accessors: map[string]*remote.Accessor{}, removedAccessors: map[string]<-chan struct{}{}, unresolvedNames: sets.New[string](),
	}
	if r.metrics, err = remote.NewMetrics(opts.Metrics); err != nil {
		return nil, err
	}
	r.opts.NamespacesInUse = r.withoutReservedNamespaces(opts.NamespacesInUse)
	r.accessorOptions = &remote.AccessorOptions{
		Config: &r.opts.Config, Metrics: r.metrics,
		ObjectChanged: r.events.objectChanged, ClusterChanged: r.events.clusterChanged, StatusChanged: r.onStatusChange, Stopping: r.isStopping,
	}
	return r, nil
}

// SetHub sets the hub, the cluster that holds the custom resources. It is the manager's local
// cluster, and NewCache should make its cache. Events on registrations go to eventRecorder. Call
// SetHub before Start. New cannot take the hub, because the manager is made with the Registry.
func (r *Registry) SetHub(cl cluster.Cluster, eventRecorder events.EventRecorder) error {
	h, err := newHub(cl, r.opts, r.events.objectChanged)
	if err != nil {
		return err
	}
	r.recorder = recorder{eventRecorder}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.hub = h
	return nil
}

// Hub returns the hub, or nil before SetHub. Cached reads from the hub fail before Start.
func (r *Registry) Hub() Target {
	if h := r.currentHub(); h != nil {
		return h
	}
	return nil
}

func (r *Registry) currentHub() *hub {
	r.mu.RLock()
	defer r.mu.RUnlock()
	return r.hub
}

// Start reads the registrations and keeps the clusters connected until ctx ends. It returns after
// every goroutine and every connection of the Registry has ended. It does not engage clusters with
// the manager; the package comment explains why.
func (r *Registry) Start(ctx context.Context, _ multicluster.Aware) error {
	h := r.currentHub()
	if h == nil {
		return errNoHub
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var registrations *registration.Reconciler
	if r.opts.ClustersNamespace != "" {
		registrations = r.newRegistrationReconciler(h)
	}
	r.mu.Lock()
	r.runCtx, r.graceEnds, r.registrations = ctx, time.Now().Add(r.opts.ConnectGrace), registrations
	r.mu.Unlock()

	var wg sync.WaitGroup
	wg.Go(func() { r.events.run(ctx) })
	wg.Go(func() { h.run(ctx, r.opts, func() { r.events.clusterChanged("") }) })
	if registrations != nil {
		wg.Go(func() { registrations.Run(ctx) })
		wg.Go(func() {
			if !retry.Wait(ctx, r.opts.ConnectGrace, nil) {
				return
			}
			if !registrations.Synced() {
				r.opts.Logger.Info("The registrations cannot be read yet. Until then, the operator treats no cluster as removed")
			}
			r.notifyUnresolved() // their conditions may show the problem now
		})
	}
	<-ctx.Done()
	wg.Wait()
	r.waitForAccessors()
	return nil
}

func (r *Registry) newRegistrationReconciler(h *hub) *registration.Reconciler {
	return registration.NewReconciler(registration.ReconcilerOptions{
		ParseOptions: ParseOptions{AllowInsecure: r.opts.AllowInsecure, AllowLocal: r.opts.AllowLocal},
		Namespace:    r.opts.ClustersNamespace, Timing: r.opts.Timing, Logger: r.opts.Logger,
		Reader: h.cluster.GetAPIReader(), Watches: h.inputs.Watches, Served: h.served.Load, Discovered: h.discovered,
		Register: r.register, Deregister: r.deregister, Registered: r.names, OnSynced: r.notifyUnresolved,
	})
}

// isStopping reports whether Start has ended or is about to end. It also returns true before Start.
func (r *Registry) isStopping() bool {
	r.mu.RLock()
	defer r.mu.RUnlock()
	return r.runCtx == nil || r.runCtx.Err() != nil
}

// waitForAccessors waits until every accessor has ended. Their context must have ended before.
func (r *Registry) waitForAccessors() {
	r.mu.Lock()
	r.runCtx = nil
	var done []<-chan struct{}
	for _, accessor := range r.accessors {
		done = append(done, accessor.Done())
	}
	for _, d := range r.removedAccessors {
		done = append(done, d)
	}
	r.mu.Unlock()
	for _, d := range done {
		<-d
	}
	r.running.Wait()
}

func (r *Registry) log(cluster string) logr.Logger {
	return r.opts.Logger.WithValues("cluster", cluster)
}

// Get returns the connected cluster with the given name. It implements multicluster.Provider. Calls
// through this cluster bypass the interceptor and its circuit breaker, so the operator's own code
// uses Resolve.
func (r *Registry) Get(_ context.Context, name multicluster.ClusterName) (cluster.Cluster, error) {
	if accessor := r.accessor(string(name)); accessor != nil {
		if st := accessor.Status(); st.Conn != nil {
			return st.Conn.Cluster(), nil
		}
	}
	return nil, fmt.Errorf("cluster %q: %w", name, multicluster.ErrClusterNotFound)
}

// IndexField adds an index to the hub's cache. Target clusters need no index, because cached
// objects there are found by their labels.
func (r *Registry) IndexField(ctx context.Context, obj client.Object, field string, extract client.IndexerFunc) error {
	h := r.currentHub()
	if h == nil {
		return errNoHub
	}
	return h.cluster.GetFieldIndexer().IndexField(ctx, obj, field, extract)
}

// NamespacesChanged must be called when custom resources start or stop using the cluster, or use it
// from other namespaces. It updates the watched namespaces. The name is empty for the hub.
// NamespacesChanged does not block.
func (r *Registry) NamespacesChanged(cluster string) {
	if cluster == "" {
		if h := r.currentHub(); h != nil {
			h.inputs.RequestSync()
		}
		return
	}
	if accessor := r.accessor(cluster); accessor != nil {
		if conn := accessor.Status().Conn; conn != nil {
			conn.NamespacesChanged()
		}
	}
}

func (r *Registry) accessor(name string) *remote.Accessor {
	r.mu.RLock()
	defer r.mu.RUnlock()
	return r.accessors[name]
}

// onStatusChange reports the new status of an accessor in metrics, the log, events on the
// registration and the TargetCluster. It also informs the controllers of the custom resources that
// use the cluster.
func (r *Registry) onStatusChange(accessor *remote.Accessor, old, now *remote.Status) {
	parsed := accessor.ParsedRegistration()
	// Repeat if the registration moved to another source while the metric was set.
	for source := parsed.Source; ; source = accessor.ParsedRegistration().Source {
		r.metrics.SetUp(accessor.Name(), source, now.State == remote.StateConnected)
		if accessor.ParsedRegistration().Source == source {
			break
		}
	}
	if now.State == old.State && now.Cause == old.Cause && now.Conn == old.Conn && now.Attempted == old.Attempted {
		return
	}
	switch {
	case parsed.Refusal != nil:
	case now.State == remote.StateConnected:
		if old.State != remote.StateConnected {
			r.log(accessor.Name()).Info("Connected", "server", parsed.Reg.Host(), "version", now.CurrentInfo().Version, "uid", now.Conn.UID())
			r.recorder.eventf(parsed.Ref, corev1.EventTypeNormal, eventConnected, string(now.State), "Connected to %s, Kubernetes %s", parsed.Reg.Host(), now.CurrentInfo().Version)
		}
	case now.State != remote.StateConnecting && (now.State != old.State || now.Cause != old.Cause):
		// Each outage has one line at the default log level, even if its cause changes.
		level := 0
		if old.IsLost() {
			level = 1
		}
		r.log(accessor.Name()).V(level).Info("Not connected", "reason", now.State, "cause", now.Cause)
		r.recorder.eventf(parsed.Ref, corev1.EventTypeWarning, eventUnreachable, string(now.State), "%s: %s", now.State, now.Cause)
	}
	accessor.NotifyChanged()
}

// register creates or updates the Accessor of a name. The Reconciler never calls
// it for the same name from two goroutines.
func (r *Registry) register(name string, parsed *registration.Parsed) {
	r.mu.Lock()
	if r.runCtx == nil || r.runCtx.Err() != nil {
		r.mu.Unlock()
		return
	}
	accessor, exists := r.accessors[name]
	var previous *registration.Parsed
	if exists {
		previous = accessor.ParsedRegistration()
	} else {
		accessor = remote.NewAccessor(r.accessorOptions, name, parsed, r.removedAccessors[name])
		delete(r.removedAccessors, name)
		r.accessors[name] = accessor
	}
	runCtx := r.runCtx
	r.mu.Unlock()

	switch {
	case !exists:
		r.metrics.SetUp(name, parsed.Source, false)
		accessor.Start(runCtx, &r.running)
	case previous.Equal(parsed):
		return
	default:
		accessor.SetRegistration(parsed)
		if previous.Source != parsed.Source {
			r.metrics.SetUp(name, parsed.Source, accessor.Status().State == remote.StateConnected)
		}
	}
	r.recordRegistrationEvents(previous, parsed)
	accessor.NotifyChanged()
}

// recordRegistrationEvents records an event for a refusal or a conflict that is new.
func (r *Registry) recordRegistrationEvents(previous, parsed *registration.Parsed) {
	if previous == nil {
		previous = &registration.Parsed{}
	}
	if refusal := parsed.Refusal; refusal != nil && (previous.Refusal == nil || *previous.Refusal != *refusal || previous.Ref.UID != parsed.Ref.UID) {
		r.recorder.eventf(parsed.Ref, corev1.EventTypeWarning, eventRefused, refusal.Reason, "%s", refusal)
		r.log(parsed.Ref.Name).Info("The registration is refused", "reason", refusal.Reason, "field", refusal.Field)
	}
	if parsed.Ignored.Name != "" && previous.Ignored.UID != parsed.Ignored.UID {
		r.recorder.eventf(parsed.Ignored, corev1.EventTypeWarning, eventRefused, "NameTaken", "The %s registers a cluster of the same name and wins", parsed.ObjectName())
	}
}

// deregister stops the Accessor of a name that is no longer registered.
func (r *Registry) deregister(name string) {
	r.mu.Lock()
	accessor, ok := r.accessors[name]
	if !ok {
		unresolved := r.unresolvedNames.Has(name)
		r.mu.Unlock()
		if unresolved {
			r.notifyUnresolved()
		}
		return
	}
	delete(r.accessors, name)
	r.removedAccessors[name] = accessor.Done()
	r.mu.Unlock()

	accessor.Stop()
	if accessor.Status().CurrentInfo() != nil { // the cluster was connected at least once
		r.recorder.eventf(accessor.ParsedRegistration().Ref, corev1.EventTypeNormal, eventDisconnected, "Deregistered", "The cluster is not registered any more")
	}
	r.running.Go(func() {
		<-accessor.Done()
		// The Accessor has ended and cannot create its metrics again. They are removed now,
		// unless the name has a new Accessor.
		r.mu.Lock()
		if r.removedAccessors[name] == accessor.Done() {
			delete(r.removedAccessors, name)
		}
		_, registeredAgain := r.accessors[name]
		if !registeredAgain {
			r.metrics.Forget(name)
		}
		r.mu.Unlock()
		if !registeredAgain && r.opts.OnDeregistered != nil {
			r.opts.OnDeregistered(name)
		}
	})
	accessor.NotifyChanged()
}

// notifyUnresolved makes the controllers resolve some clusters again: those that they asked for
// before the registrations were read.
func (r *Registry) notifyUnresolved() {
	r.mu.Lock()
	names := r.unresolvedNames
	r.unresolvedNames = sets.New[string]()
	r.mu.Unlock()
	for name := range names {
		r.events.clusterChanged(name)
	}
}
