// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters/internal/registration"
	"c5c3.io/cinder-operator/clusters/internal/remote"
)

// Reasons of the events on registrations.
const (
	eventConnected    = "ClusterConnected"
	eventUnreachable  = "ClusterUnreachable"
	eventRefused      = "ClusterRefused"
	eventUnknownKeys  = "ClusterHasUnknownKeys"
	eventDisconnected = "ClusterDisconnected"
)

// noteLimit is the length in bytes to which the note of an event is cut. The API server accepts 1,024.
const noteLimit = 1000

// connectingAtOnce is the number of clusters that make their first attempt to connect at the same time.
const connectingAtOnce = 32

// Registry gives access to the hub and keeps the connections to all registered target clusters.
type Registry struct {
	opts        Options
	connections remote.Options
	events      *broadcaster
	hub         *remote.Connection
	// accountNamespace is the namespace of the operator's ServiceAccount on the hub, or empty.
	accountNamespace string
	// registrations is nil if target clusters are switched off.
	registrations *registration.Reconciler
	graceOver     atomic.Bool // ConnectGrace has passed since Start
	running       sync.WaitGroup
	turns         chan struct{} // see Accessor.WaitForTurn

	mu        sync.Mutex // guards the fields below; never held during an API request
	accessors map[string]*remote.Accessor
	// ended has a channel for the newest goroutine of each cluster. It is closed when the goroutine ends.
	ended map[string]chan struct{}
	// unread are the names that callers have asked for before their registrations were read.
	unread sets.Set[string]
	// waitingForHub are the names that callers have asked for before the identity of the hub was read.
	waitingForHub sets.Set[string]
}

var _ multicluster.ProviderRunnable = (*Registry)(nil)

// New returns a Registry. The Registry reads and connects nothing before Start.
func New(opts Options) (r *Registry, err error) {
	if opts.Scheme == nil || opts.ChildSelector == nil || opts.Hub == nil || opts.Recorder == nil {
		return nil, errors.New("clusters: Scheme, ChildSelector, Hub and Recorder of the Options are required")
	}
	opts.Timing, opts.Limits = opts.Timing.WithDefaults(), opts.Limits.WithDefaults()
	r = &Registry{
		opts: opts, events: &broadcaster{changed: workqueue.NewTyped[string]()}, turns: make(chan struct{}, connectingAtOnce),
		accessors: map[string]*remote.Accessor{}, ended: map[string]chan struct{}{}, unread: sets.New[string](), waitingForHub: sets.New[string](),
	}
	r.events.clusters.list = append(r.events.clusters.list, r.notifyWaitingForHub)
	r.connections = remote.Options{Config: opts.Config, Events: r.events, Hub: opts.Hub.GetClient(), ClustersNamespace: opts.ClustersNamespace}
	if opts.NamespacesInUse != nil {
		r.connections.NamespacesInUse = r.namespacesInUse
	}
	if r.connections.Metrics, err = remote.NewMetrics(opts.Metrics); err != nil {
		return nil, err
	}
	if r.accountNamespace, err = hubAccountNamespace(opts.Hub.GetConfig()); err != nil {
		return nil, err
	}
	if r.hub, err = newHub(opts, r.connections); err == nil && opts.ClustersNamespace != "" {
		r.registrations, err = registration.NewReconciler(registration.ReconcilerOptions{
			AllowInsecure: opts.AllowInsecure, AllowLocal: opts.AllowLocal,
			Hub: opts.Hub, Namespace: opts.ClustersNamespace, Timing: opts.Timing, Logger: opts.Logger, Serves: r.hub.Serves,
			ClusterAPINamespaces: opts.ClusterAPINamespaces, ClusterAPIServers: opts.ClusterAPIServers,
			Set: r.setRegistration, OnSynced: r.notifyUnread, IsRegistered: func(name string) bool { return r.status(name) != nil },
		})
	}
	return r, err
}

// Start reads the registrations and keeps the clusters connected until ctx ends. It returns after
// every goroutine and every connection of the Registry has ended.
func (r *Registry) Start(ctx context.Context, _ multicluster.Aware) error {
	defer r.running.Wait()
	r.running.Go(func() { r.events.run(ctx) })
	r.running.Go(func() { r.hub.RunHub(ctx) })
	if r.registrations == nil {
		return nil
	}
	grace := time.AfterFunc(r.opts.ConnectGrace, func() {
		if !r.registrations.Synced() {
			r.opts.Logger.Info("The registrations are not read yet. Until they are, the operator treats no cluster as removed")
		}
		r.graceOver.Store(true)
		r.notifyUnread()
	})
	defer grace.Stop()
	r.registrations.Run(ctx)
	return nil
}

// notifyUnread makes the controllers resolve the unread names again.
func (r *Registry) notifyUnread() { r.notifyAndClear(r.unread) }

func (r *Registry) notifyAndClear(names sets.Set[string]) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for name := range names {
		r.events.ClusterChanged(name)
	}
	clear(names)
}

// lookup returns the status of a cluster, or else the reason why it has none. It returns
// CauseNotRegistered only after all registrations are read, because the operator may then abandon
// the children on this cluster.
func (r *Registry) lookup(name string) (*remote.Status, UnavailableCause) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if a := r.accessors[name]; a != nil {
		return a.Status(), ""
	}
	if r.registrations == nil || !r.registrations.MayExist(name) {
		return nil, CauseNotRegistered
	}
	r.unread.Insert(name)
	if r.graceOver.Load() {
		return nil, CauseConnecting
	}
	return nil, CauseNotKnownYet
}

// status returns the status of a registered cluster, or nil.
func (r *Registry) status(name string) *remote.Status {
	st, _ := r.lookup(name)
	return st
}

// Describe writes owner, labels and status of tc, from memory. It returns false if the cluster is
// not registered, and ErrNotKnownYet if its state is not known yet.
func (r *Registry) Describe(tc *v1alpha1.TargetCluster) (registered bool, err error) {
	st, cause := r.lookup(tc.Name)
	if cause == CauseNotRegistered {
		return false, nil
	}
	if unread := r.checkNamespaceIsRead(tc.Name, cause); unread != nil && len(tc.Status.Conditions) > 0 {
		describeUnread(tc, unread)
		return true, nil
	}
	// The message of Connected depends on the identity of the hub.
	awaitsHub := len(tc.Status.Conditions) > 0 && !r.hub.Synced() && !r.graceOver.Load()
	if st == nil || awaitsHub {
		return st != nil, ErrNotKnownYet
	}
	duplicate, mayChange := r.duplicateOf(st.Conn)
	if st.Conn != nil && r.hub.Synced() && st.Conn.UID() == r.hub.UID() {
		duplicate = "the hub"
	} else if duplicate != "" {
		duplicate = strconv.Quote(duplicate)
	}
	// After a restart, the stored message may name a registration that is about to connect again.
	if mayChange && st.DropsDuplicate(tc, duplicate) {
		return true, ErrNotKnownYet
	}
	if !st.Describe(tc, duplicate) {
		return true, ErrNotKnownYet
	}
	return true, nil
}

// describeUnread replaces the status that an earlier process has written for a namespaced Cluster.
func describeUnread(tc *v1alpha1.TargetCluster, unread error) {
	for _, c := range tc.Status.Conditions {
		meta.SetStatusCondition(&tc.Status.Conditions, metav1.Condition{
			Type: c.Type, Status: metav1.ConditionUnknown, Reason: v1alpha1.ReasonPending, Message: unread.Error(), ObservedGeneration: tc.Generation,
		})
	}
	namespace, _ := v1alpha1.SplitClusterName(tc.Name)
	tc.Labels = map[string]string{v1alpha1.LabelClusterNamespace: namespace}
}

// duplicateOf returns the first name of another registration that leads to the same cluster as conn, or
// an empty string. One of the two may have the kubeconfig of the wrong cluster. mayChange is true while
// any cluster is still starting.
func (r *Registry) duplicateOf(conn *remote.Connection) (first string, mayChange bool) {
	if conn == nil {
		return "", false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	mayChange = !r.graceOver.Load() // some registrations may not be read yet
	for name, a := range r.accessors {
		st := a.Status()
		mayChange = mayChange || st.IsStarting()
		sameCluster := st.Conn != nil && st.Conn.UID() == conn.UID()
		sortsFirst := first == "" || name < first
		if name != conn.Name() && sortsFirst && sameCluster {
			first = name
		}
	}
	return first, mayChange
}

// notifyDuplicate must be called when the connection of a cluster changes from old to now; both may be nil.
// It triggers a reconcile of another registration of the same cluster, whose message may have to change.
func (r *Registry) notifyDuplicate(name string, old, now *remote.Connection) {
	other, _ := r.duplicateOf(cmp.Or(now, old))
	if other == "" || old == now {
		return
	}
	if st := r.status(other); st != nil {
		if named, _ := r.duplicateOf(st.Conn); now == nil || named == name {
			r.events.ClusterChanged(other)
		}
	}
}

// NamespacesChanged must be called when custom resources start or stop using the cluster. It updates
// the watched namespaces, and does not block. The name is empty for the hub.
func (r *Registry) NamespacesChanged(cluster string) {
	if cluster == "" {
		r.hub.NamespacesChanged()
	} else if st := r.status(cluster); st != nil && st.Conn != nil {
		st.Conn.NamespacesChanged()
	}
}

// Get implements multicluster.Provider. Calls through the returned cluster bypass the circuit
// breaker, so the operator's own code uses Resolve.
func (r *Registry) Get(_ context.Context, name multicluster.ClusterName) (cluster.Cluster, error) {
	if st := r.status(string(name)); st != nil && st.Conn != nil {
		return st.Conn.Cluster()
	}
	return nil, fmt.Errorf("cluster %q: %w", name, multicluster.ErrClusterNotFound)
}

// IndexField implements multicluster.Provider. Only the custom resources on the hub have indexes.
func (r *Registry) IndexField(ctx context.Context, obj client.Object, field string, extract client.IndexerFunc) error {
	return r.opts.Hub.GetFieldIndexer().IndexField(ctx, obj, field, extract)
}

// setRegistration starts, updates or stops the Accessor of a cluster.
func (r *Registry) setRegistration(ctx context.Context, name string, parsed *registration.Parsed) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.unread.Delete(name)
	switch a := r.accessors[name]; {
	case parsed == nil:
		if a != nil {
			delete(r.accessors, name)
			a.Stop()
		}
		r.events.ClusterChanged(name)
	case a != nil:
		a.SetRegistration(parsed)
	default:
		a = remote.NewAccessor(ctx, name, parsed, &r.connections)
		previous, ended := r.ended[name], make(chan struct{})
		r.accessors[name], r.ended[name] = a, ended
		r.running.Go(func() {
			if previous != nil {
				<-previous // two accessors of one name must not mix their metrics
			}
			r.run(ctx, name, a)
			r.mu.Lock()
			defer r.mu.Unlock()
			close(ended)
			if r.ended[name] == ended {
				delete(r.ended, name)
			}
		})
	}
}

// run is the goroutine of one cluster. It publishes each status until the Accessor stops.
func (r *Registry) run(ctx context.Context, name string, a *remote.Accessor) {
	old := a.Status()
	var shown []metav1.Condition
	if r.opts.Stored != nil {
		shown = remote.StoredConditions(r.opts.Stored(ctx, name), old.Registration)
	}
	if ctx.Err() != nil {
		return // the operator stops, and may not have read the stored status
	}
	r.publish(name, &remote.Status{Registration: &registration.Parsed{}}, old, shown)
	if old.Registration.Refusal != nil {
		shown = nil // the next status follows a change of the registration
	}
	release := a.WaitForTurn(r.turns, meta.FindStatusCondition(shown, v1alpha1.ConditionConnected))
	defer release()
	// Resolve returns CauseNotKnownYet only during the grace period, so its end is a change too.
	grace := time.AfterFunc(r.opts.ConnectGrace, func() {
		if !a.Status().Attempted {
			r.events.ClusterChanged(name)
		}
	})
	defer grace.Stop()
	for now := a.Next(); now != nil; old, now, shown = now, a.Next(), nil {
		release()
		r.publish(name, old, now, shown)
	}
	if ctx.Err() != nil {
		return // the operator stops, and the cluster is still registered
	}
	r.opts.Logger.Info("The cluster is not registered any more", "cluster", name)
	r.notifyDuplicate(name, old.Conn, nil)
	if old.Info() != nil {
		r.record(old.Registration.Ref, corev1.EventTypeNormal, eventDisconnected, "Deregistered", "The cluster is not registered any more")
	}
	r.connections.Metrics.Forget(name)
	if r.opts.OnDeregistered != nil {
		r.opts.OnDeregistered(name)
	}
}

// publish reports a new status in the metrics, the log and events, and to the controllers. It records
// no event for what the conditions of an earlier process have shown, so that a restart of the operator repeats none.
func (r *Registry) publish(name string, old, now *remote.Status, shown []metav1.Condition) {
	r.connections.Metrics.SetUp(old, now)
	r.events.ClusterChanged(name)
	r.notifyDuplicate(name, old.Conn, now.Conn)
	record := func(kind, reason, state, note string) {
		if !slices.ContainsFunc(shown, func(c metav1.Condition) bool { return c.Reason == state }) {
			r.record(now.Registration.Ref, kind, reason, state, note)
		}
	}
	log, before, parsed := r.opts.Logger.WithValues("cluster", name), old.Registration, now.Registration
	if parsed.Ignored.Name != "" && before.Ignored.UID != parsed.Ignored.UID && shown == nil {
		r.record(parsed.Ignored, corev1.EventTypeWarning, eventRefused, "NameTaken", "The "+parsed.ObjectName()+" registers a cluster with the same name and takes precedence")
	}
	if warning := parsed.UnknownKeysWarning(); warning != "" && warning != before.UnknownKeysWarning() && shown == nil {
		r.record(parsed.Ref, corev1.EventTypeWarning, eventUnknownKeys, "UnknownKeys", warning)
	}
	sameRefusal := ptr.Equal(before.Refusal, parsed.Refusal) && before.Ref.UID == parsed.Ref.UID
	stillConnected := now.Conn != nil && old.Conn != nil && now.Conn.HasUID(old.Conn.UID())
	newFault := now.State != old.State || now.Cause != old.Cause
	switch refusal := parsed.Refusal; {
	case refusal != nil && !sameRefusal:
		log.Info("The registration is refused", "reason", refusal.Reason, "field", refusal.Field)
		record(corev1.EventTypeWarning, eventRefused, refusal.Reason, refusal.String())
	case now.Conn != nil && !stillConnected:
		log.Info("Connected", "server", parsed.Reg.Host(), "version", now.Info().Version, "uid", now.Conn.UID())
		record(corev1.EventTypeNormal, eventConnected, string(now.State), "Connected to "+parsed.Reg.Host()+", Kubernetes "+now.Info().Version)
	case now.IsLost() && newFault:
		if old.IsLost() {
			log = log.V(1) // each outage has one line at the default level, even if its cause changes
		}
		log.Info("Not connected", "reason", now.State, "cause", now.Cause)
		record(corev1.EventTypeWarning, eventUnreachable, string(now.State), string(now.State)+": "+now.Cause)
	}
}

// record records an event on a registration. The recorder merges events that differ only in their
// note, so pass a different action for each kind of fault.
func (r *Registry) record(on corev1.ObjectReference, kind, reason, action, note string) {
	r.opts.Recorder.Eventf(&on, nil, kind, reason, action, "%s", strings.ToValidUTF8(note[:min(len(note), noteLimit)], ""))
}
