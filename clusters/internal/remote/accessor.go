// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package remote

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters/internal/registration"
	"c5c3.io/cinder-operator/clusters/internal/retry"
	"c5c3.io/cinder-operator/clusters/internal/transport"
	"c5c3.io/cinder-operator/clusters/target"
)

// ConnectionState is the state of the connection to a registered cluster. Its values are reasons of
// the condition Connected.
type ConnectionState string

// The states of a connection.
const (
	StateConnecting   ConnectionState = "Connecting"
	StateConnected    ConnectionState = "Connected"
	StateUnreachable  ConnectionState = "Unreachable"
	StateUnauthorized ConnectionState = "Unauthorized"
	StateSyncFailed   ConnectionState = "CacheSyncFailed"
)

// Status describes a registered cluster at one moment. A published Status never
// changes, so readers need no lock.
type Status struct {
	State ConnectionState
	// since is the time when the state began. Successive states of one outage share the start of
	// the outage.
	since time.Time
	// Cause describes the fault. Its text stays the same while the fault lasts. remedy tells the
	// user how to correct the fault. It is empty if the usual advice fits.
	Cause, remedy string
	// Conn is set in StateConnected and nil in every other state.
	Conn *Connection
	// info is the Info at the time of the last successful connect, or nil. It remains after
	// the connection is lost.
	info *Info
	// Attempted is true after the first attempt to connect has succeeded or failed.
	Attempted bool
}

// Info holds the facts that a TargetCluster still shows after the connection is lost.
type Info struct {
	Version      string
	capabilities v1alpha1.TargetClusterCapabilities
	permissions  *accountPermissions // nil if no permission review has succeeded
}

// CurrentInfo returns the info of the current connection, or the saved info if there is no
// connection.
func (st *Status) CurrentInfo() *Info {
	if st.Conn != nil {
		return st.Conn.info()
	}
	return st.info
}

// AccessorOptions configures the accessors of all clusters.
type AccessorOptions struct {
	*Config
	Metrics *Metrics
	// ObjectChanged receives each change of an object. The next change waits until it returns.
	ObjectChanged func(target.Event)
	// ClusterChanged receives the name of a cluster whenever Resolve may return something else for
	// it. It must not block.
	ClusterChanged func(name string)
	// StatusChanged receives each new status of a cluster. It must not block.
	StatusChanged func(a *Accessor, old, now *Status)
	// Stopping reports whether the operator stops, and every connection with it.
	Stopping func() bool
}

// Accessor manages one registered cluster. Its goroutine connects to the cluster, probes it
// and replaces the connection. Only this goroutine changes the status. The Registry passes new
// registrations to it with SetRegistration.
type Accessor struct {
	name           string
	opts           *AccessorOptions
	created        time.Time
	registration   atomic.Pointer[registration.Parsed]
	status         atomic.Pointer[Status]
	wake           chan struct{} // signals a changed registration
	probeRequested chan struct{} // signals that a connection requests a probe
	cancel         context.CancelFunc
	done           chan struct{}
	// previousDone closes when the previous accessor of the same name has ended. It is nil if there
	// was none. run waits for it, because the metrics and the connections of the two accessors must
	// not mix.
	previousDone <-chan struct{}

	mu            sync.Mutex // guards cancelAttempt; never held across a call
	cancelAttempt context.CancelFunc

	// closing counts the connections that are being closed.
	closing sync.WaitGroup

	// Only the accessor's goroutine uses the fields below.
	retryBackoff     *retry.Backoff
	rebuildBackoff   *retry.Backoff
	rebuildAfter     time.Time // earliest time of the next cache renewal
	recoveryBackoff  *retry.Backoff
	recoveryAfter    time.Time // earliest time to clear another outage
	connectedAt      time.Time // when the current connection was made
	cachesStale      bool      // a new connection must replace the caches
	probeFailures    int
	probeCount       int
	lastCountedProbe time.Time // start of the last scheduled or successful probe
	lastProbe        time.Time // start of the last probe of any kind
	connectCount     int
	reconnectReason  string         // reason label of the reconnect metric
	cachedObjects    map[string]int // number of cached objects by kind
}

// NewAccessor returns the Accessor of one cluster. Start connects to it.
func NewAccessor(opts *AccessorOptions, name string, parsed *registration.Parsed, previousDone <-chan struct{}) *Accessor {
	a := &Accessor{
		name: name, opts: opts, created: time.Now(), done: make(chan struct{}), previousDone: previousDone,
		wake: make(chan struct{}, 1), probeRequested: make(chan struct{}, 1),
		retryBackoff: retry.NewBackoff(opts.RetryMin, opts.RetryMax), rebuildBackoff: retry.NewBackoff(opts.ProbeInterval, 30*opts.ProbeInterval),
		recoveryBackoff: retry.NewBackoff(opts.ProbeInterval/10, opts.ProbeInterval),
	}
	a.registration.Store(parsed)
	a.status.Store(&Status{State: StateConnecting, since: a.created})
	return a
}

// SetRegistration passes a new registration to the accessor's goroutine. It cancels a running
// attempt to connect if the attempt uses outdated connection settings or an outdated token.
func (a *Accessor) SetRegistration(parsed *registration.Parsed) {
	old := a.registration.Swap(parsed)
	if old.Reg == nil || parsed.Reg == nil || !old.Reg.SameConnection(parsed.Reg) || old.Reg.Token != parsed.Reg.Token {
		a.mu.Lock()
		if a.cancelAttempt != nil {
			a.cancelAttempt()
		}
		a.mu.Unlock()
	}
	retry.Notify(a.wake)
}

// Start starts the accessor's goroutine. It ends with ctx or after Stop.
func (a *Accessor) Start(ctx context.Context, running *sync.WaitGroup) {
	ctx, a.cancel = context.WithCancel(ctx)
	running.Go(func() { a.run(ctx) })
}

// Stop ends the accessor. Done is closed when it has ended.
func (a *Accessor) Stop() { a.cancel() }

// Done returns a channel that is closed when the accessor and all its connections have ended.
func (a *Accessor) Done() <-chan struct{} { return a.done }

// Name returns the registered name of the cluster.
func (a *Accessor) Name() string { return a.name }

// run connects to the cluster and probes it until ctx ends. It returns after every connection of
// the accessor is closed.
func (a *Accessor) run(ctx context.Context) {
	defer close(a.done)
	if a.previousDone != nil {
		<-a.previousDone
	}
	// Resolve returns CauseNotKnownYet only during the grace period. When the period ends, the
	// controllers must call Resolve again.
	grace := time.AfterFunc(a.opts.ConnectGrace, func() {
		if !a.status.Load().Attempted {
			a.NotifyChanged()
		}
	})
	defer grace.Stop()
	defer func() {
		a.closeConnection(a.status.Load().Conn, 0)
		a.closing.Wait()
	}()
	for ctx.Err() == nil {
		parsed, st := a.registration.Load(), a.status.Load()
		switch {
		case parsed.Refusal != nil:
			if st.Conn != nil || st.State != StateConnecting {
				a.setCachedObjects(nil)
				a.setStatus(Status{State: StateConnecting, Attempted: true})
				a.closeConnection(st.Conn, 0)
			}
			a.wait(ctx, time.Hour)
		case st.Conn == nil, !st.Conn.reg.SameConnection(parsed.Reg), a.cachesStale:
			a.connect(ctx, parsed.Reg)
		default:
			a.waitAndProbe(ctx, st.Conn)
		}
	}
}

// servesNamespace reports whether custom resources in the namespace may use the cluster according
// to the current registration.
func (a *Accessor) servesNamespace(namespace string) bool {
	reg := a.registration.Load().Reg
	return reg != nil && reg.Covers(namespace) && checkTargetNamespace(a.name, reg, namespace) == nil && reg.Allows(namespace, a.opts.RequireAllowedNamespaces) &&
		(a.opts.Namespace == "" || a.opts.Namespace == namespace)
}

// inGracePeriod reports whether the grace period of the first attempt to connect still runs.
func (a *Accessor) inGracePeriod() bool {
	return time.Since(a.created) < a.opts.ConnectGrace
}

// isStarting reports whether the first attempt to connect has not ended and its grace period still
// runs. During this time Resolve returns CauseNotKnownYet and the TargetCluster keeps its status.
func (a *Accessor) isStarting(st *Status) bool {
	return a.registration.Load().Refusal == nil && !st.Attempted && a.inGracePeriod()
}

// wait returns true after d or when the registration changes, and false if ctx ends first. A
// requested probe does not end the wait. Every socket of a failed attempt requests a probe, and the
// next attempt would start too early.
func (a *Accessor) wait(ctx context.Context, d time.Duration) bool {
	return retry.Wait(ctx, d, a.wake)
}

// connect makes one attempt to connect. After a failed attempt it waits for the backoff. The old
// connection serves during the attempt. A failed attempt closes it, unless only the renewal of its
// caches failed.
func (a *Accessor) connect(ctx context.Context, reg *registration.Registration) {
	started := time.Now()
	old := a.status.Load().Conn
	attempt, cancel := context.WithCancel(ctx)
	a.mu.Lock()
	a.cancelAttempt = cancel
	a.mu.Unlock()
	defer cancel()
	if now := a.registration.Load(); now.Reg == nil || !now.Reg.SameConnection(reg) {
		return // the registration changed before SetRegistration could cancel the attempt
	}
	conn, err := connect(attempt, ctx, a.name, reg, a.opts, connectionCallbacks{
		requestProbe:    func() { retry.Notify(a.probeRequested) },
		notifyChanged:   a.NotifyChanged,
		servesNamespace: a.servesNamespace,
	})
	switch {
	case err == nil:
		a.onConnected(conn, old)
	case attempt.Err() != nil:
		// The registration changed during the attempt, or the accessor stops.
	case old != nil && a.cachesStale && old.reg.SameConnection(reg) && !transport.IsUnauthorized(err):
		// The last probe succeeded, and only the renewal of the caches failed. The old connection
		// serves until a probe fails.
		a.scheduleNextRenewal()
		a.log().Error(err, "Renewing the caches failed")
	case errors.Is(err, transport.ErrLimitExceeded):
		a.onFailure(err, old)
		a.pauseAfterLimit(ctx)
	default:
		a.onFailure(err, old)
		a.wait(ctx, time.Until(started.Add(a.retryBackoff.Next())))
	}
}

func (a *Accessor) onConnected(conn, old *Connection) {
	if a.connectCount > 0 {
		a.opts.Metrics.countReconnect(a.name, a.reconnectReason)
	}
	a.connectCount++
	a.reconnectReason = "Changed"
	a.connectedAt = time.Now()
	a.probeFailures, a.probeCount = 0, 0
	a.scheduleNextRenewal()
	a.lastCountedProbe = time.Now()
	a.setCachedObjects(conn.tracker.ObjectCounts())
	a.setStatus(Status{State: StateConnected, Conn: conn, Attempted: true})
	a.closeConnection(old, a.opts.CallTimeout)
}

// scheduleNextRenewal decides when the caches may be renewed again. It runs after a successful
// connect and after a failed renewal of stale caches. If
// the caches were stale, it delays the next renewal by rebuildBackoff. Without this delay, one kind
// that cannot be watched would cause a new list of all kinds after every probe.
func (a *Accessor) scheduleNextRenewal() {
	if a.rebuildAfter = (time.Time{}); a.cachesStale {
		a.rebuildAfter = time.Now().Add(a.rebuildBackoff.Next())
	} else {
		a.rebuildBackoff.Reset()
	}
	a.cachesStale = false
}

func (a *Accessor) onFailure(err error, old *Connection) {
	next := Status{State: StateUnreachable, Cause: transport.Describe(err), remedy: transport.RemedyOf(err), Attempted: true}
	switch {
	case transport.IsUnauthorized(err):
		next.State = StateUnauthorized
	case errors.Is(err, transport.ErrLimitExceeded), errors.Is(err, transport.ErrSync):
		next.State = StateSyncFailed
	}
	a.log().V(1).Info("Connecting failed", "reason", next.State, "error", err.Error())
	a.disconnect(next, old)
}

// disconnect publishes next, a status without a connection, and closes conn together with its
// caches. If the caches were kept, they would be stale when the cluster returns, and their watches
// would resume only after their own backoff.
func (a *Accessor) disconnect(next Status, conn *Connection) {
	a.setCachedObjects(nil)
	a.reconnectReason, a.cachesStale = string(next.State), false
	a.setStatus(next)
	a.closeConnection(conn, 0)
}

// closeConnection closes conn in the background, because close waits for running calls.
func (a *Accessor) closeConnection(conn *Connection, grace time.Duration) {
	if conn != nil {
		a.closing.Go(func() { conn.close(grace) })
	}
}

// waitAndProbe waits until a probe is due or requested, and then probes the cluster. It returns
// without a probe if the registration was refused or needs a new connection. It passes a new token
// to the existing connection.
func (a *Accessor) waitAndProbe(ctx context.Context, conn *Connection) {
	t := a.opts.Timing
	nextScheduled := a.lastCountedProbe.Add(t.ProbeInterval)
	// No requested probe starts before earliest: every failed call requests one, and the API server
	// must not get too many.
	earliest := a.lastProbe.Add(t.ProbeInterval / 10)
	next := nextScheduled
	if conn.callsFailingSince.Load() != nil && earliest.Before(nextScheduled) {
		next = earliest
	}
	nextTimer := time.NewTimer(time.Until(next))
	defer nextTimer.Stop()
	select {
	case <-ctx.Done():
		return
	case <-a.wake:
	case <-a.probeRequested:
	case <-nextTimer.C:
	}
	parsed := a.registration.Load()
	if parsed.Refusal != nil || !conn.reg.SameConnection(parsed.Reg) {
		return
	}
	if conn.transport.SetToken(parsed.Reg.Token) {
		// The new token may belong to another account. Discovery also reviews the account's
		// permissions.
		conn.discoveryRequested.Store(true)
	}
	scheduled := !time.Now().Before(nextScheduled)
	if !scheduled && time.Now().Before(earliest) {
		timer := time.NewTimer(time.Until(earliest))
		defer timer.Stop()
		select {
		case <-ctx.Done():
			return
		case <-a.wake:
			// The next call handles the new registration first. The probe is still requested.
			retry.Notify(a.probeRequested)
			return
		case <-timer.C:
		}
	}
	a.probe(ctx, conn, scheduled)
}

// probe checks that the API server is ready and still belongs to the same cluster. A scheduled
// probe that fails counts towards ProbeFailures. A requested probe that fails counts only if calls
// have failed for some time (callsKeepFailing): the number of failed calls must not decide how soon
// the cluster becomes unreachable.
func (a *Accessor) probe(ctx context.Context, conn *Connection, scheduled bool) {
	began := time.Now()
	a.lastProbe = began
	err := conn.probe(ctx)
	if err == nil {
		err = conn.probeIdentity(ctx)
	}
	if ctx.Err() != nil {
		return
	}
	if scheduled || err == nil {
		a.lastCountedProbe = began
	}
	a.opts.Metrics.observeProbe(a.name, time.Since(began))
	switch limitErr := conn.transport.Limits.Err(); {
	case limitErr != nil:
		a.onFailure(limitErr, conn)
		a.pauseAfterLimit(ctx)
	case err == nil:
		a.probeFailures = 0
		conn.callsFailingSince.Store(nil)
		a.onProbeSucceeded(conn)
	case errors.Is(err, transport.ErrAnotherCluster):
		// Objects cached from the old cluster must not answer for the new cluster, and writes for
		// the old cluster must not reach the new cluster.
		a.log().Info("The server address now leads to another cluster; reconnecting", "server", conn.reg.Host(), "was", conn.uid)
		a.disconnect(Status{State: StateConnecting, Attempted: true}, conn)
		a.reconnectReason = "AnotherCluster"
		a.delayReconnect(ctx)
	case transport.IsUnauthorized(err):
		a.disconnect(Status{State: StateUnauthorized, Cause: transport.Describe(err), Attempted: true}, conn)
		a.delayReconnect(ctx)
	case scheduled, conn.callsKeepFailing():
		a.probeFailures++
		o := conn.recordOutage(err, errors.Is(err, transport.ErrDeadline))
		if a.probeFailures >= a.opts.ProbeFailures || conn.callsKeepFailing() {
			// Custom resources already show since when calls fail. The status must show the same
			// time.
			a.disconnect(Status{State: StateUnreachable, since: o.since, Cause: transport.Describe(err), Attempted: true}, conn)
		}
	}
}

// delayReconnect waits before the next attempt to connect if the lost connection served for less
// than ProbeInterval. Several API servers behind one address may give different answers, and every
// new connection costs a full discovery and cache synchronisation.
func (a *Accessor) delayReconnect(ctx context.Context) {
	if time.Since(a.connectedAt) < a.opts.ProbeInterval {
		a.wait(ctx, a.retryBackoff.Next())
	}
}

// setCachedObjects updates the metrics with the number of cached objects by kind.
func (a *Accessor) setCachedObjects(counts map[string]int) {
	a.opts.Metrics.setCached(a.name, counts, a.cachedObjects)
	a.cachedObjects = counts
}

// pauseAfterLimit waits for RetryMax after the cluster exceeded a limit, because every new attempt
// reads the same amount of data again. A changed registration ends the wait.
func (a *Accessor) pauseAfterLimit(ctx context.Context) {
	parsed, until := a.registration.Load(), time.Now().Add(a.opts.RetryMax)
	for a.registration.Load() == parsed && time.Now().Before(until) {
		if !a.wait(ctx, time.Until(until)) {
			return
		}
	}
}

// onProbeSucceeded clears an outage, repeats the discovery when it is due, and marks stale caches
// for renewal.
func (a *Accessor) onProbeSucceeded(conn *Connection) {
	// Calls may fail although probes succeed. The backoff limits how often the controllers try
	// again after a successful probe.
	if now := time.Now(); now.After(a.recoveryAfter) {
		if conn.clearOutage() {
			a.recoveryAfter = now.Add(a.recoveryBackoff.Next())
			a.NotifyChanged()
		} else {
			a.recoveryBackoff.Reset()
		}
	}
	a.probeCount++
	a.setCachedObjects(conn.tracker.ObjectCounts())
	if time.Since(a.connectedAt) >= a.opts.ProbeInterval {
		a.retryBackoff.Reset()
	}
	// New caches count as healthy only after they have had time to fail again.
	mayRebuild := time.Now().After(a.rebuildAfter)
	renew := mayRebuild && conn.tracker.AnyFailed()
	if conn.discoveryRequested.Swap(false) || renew || a.probeCount%a.opts.DiscoverEvery == 0 {
		if err := conn.rediscover(); err != nil {
			a.log().Error(err, "Discovery failed")
		}
		if conn.canReadUIDNow() {
			a.cachesStale, a.reconnectReason = true, "Changed"
		}
	}
	// The cluster answers, but a failed watch may wait for up to 30 seconds in its reflector's
	// backoff. A new connection lists and watches at once.
	if renew && conn.tracker.AnyFailed() {
		a.cachesStale, a.reconnectReason = true, "CachesStale"
	} else if mayRebuild && !renew {
		a.rebuildBackoff.Reset()
	}
}

// IsLost reports whether the connection was lost or could not be made. since is then the start of
// the outage.
func (st *Status) IsLost() bool { return st.Conn == nil && st.State != StateConnecting }

// after completes the status that follows st. It keeps the start time of a continuing outage and
// the last Info.
func (st *Status) after(next Status) Status {
	switch {
	case st.Attempted && st.IsLost() && next.IsLost():
		next.since = st.since // the same outage, even if its cause changed
	case next.since.IsZero():
		next.since = time.Now()
	}
	if next.info = st.CurrentInfo(); next.Conn != nil {
		next.info = next.Conn.info()
	}
	return next
}

func (a *Accessor) log() logr.Logger { return a.opts.Logger.WithValues("cluster", a.name) }

// ParsedRegistration returns the current registration of the cluster, which may be a refused one.
func (a *Accessor) ParsedRegistration() *registration.Parsed { return a.registration.Load() }

// Status returns the current status of the cluster.
func (a *Accessor) Status() *Status { return a.status.Load() }

// setStatus publishes next as the new status and informs the Registry.
func (a *Accessor) setStatus(next Status) {
	old := a.status.Load()
	next = old.after(next)
	a.status.Store(&next)
	a.opts.StatusChanged(a, old, &next)
}

// NotifyChanged makes the controllers resolve the cluster again. It must run whenever Resolve, or
// the Target that Resolve returns, may answer differently.
func (a *Accessor) NotifyChanged() { a.opts.ClusterChanged(a.name) }
