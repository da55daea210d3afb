// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package remote

import (
	"context"
	"errors"
	"reflect"
	"sync"
	"sync/atomic"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/clusters/internal/registration"
	"c5c3.io/cinder-operator/clusters/internal/retry"
	"c5c3.io/cinder-operator/clusters/internal/transport"
)

// Accessor keeps one registered cluster connected. One goroutine calls Next in a loop. Only this
// goroutine changes the Status, and all others load it from an atomic pointer.
type Accessor struct {
	name   string
	opts   *Options
	ctx    context.Context
	stop   context.CancelFunc
	wanted atomic.Pointer[wantedRegistration]
	status atomic.Pointer[Status]
	// answered says that the cluster has passed a probe since the Accessor was made.
	answered atomic.Bool
	// closing counts the connections that are being closed.
	closing sync.WaitGroup

	// Only the goroutine that calls Next uses the fields below.
	retryBackoff, renewBackoff *retry.Backoff
	// The next attempt to connect does not start before retryAt, and the next renewal of working
	// caches not before renewAt.
	retryAt, renewAt time.Time
	// renew is true if a new connection must replace the current one.
	renew bool
	// reconnectReason is the label for the metric of reconnects. It is empty before the first connection.
	reconnectReason string
	probes          probeState
	cached          map[string]int // the object counts that the metrics show
}

// wantedRegistration is the newest registration. Its context ends when another one replaces it. That
// ends the running probe, pause or attempt to connect.
type wantedRegistration struct {
	*registration.Parsed
	ctx    context.Context
	cancel context.CancelFunc
}

// probeState describes the probes of the current connection.
type probeState struct {
	connectedAt time.Time
	// last is the start of the last probe, and lastCounted of the last scheduled or successful one.
	last, lastCounted   time.Time
	successes, failures int
}

// NewAccessor returns the Accessor of one cluster. It works until ctx ends or Stop is called.
func NewAccessor(ctx context.Context, name string, parsed *registration.Parsed, opts *Options) *Accessor {
	a := &Accessor{
		name: name, opts: opts,
		retryBackoff: retry.NewBackoff(opts.RetryMin, opts.RetryMax), renewBackoff: retry.NewBackoff(opts.ProbeInterval, 30*opts.ProbeInterval),
	}
	a.ctx, a.stop = context.WithCancel(ctx)
	a.SetRegistration(parsed)
	a.status.Store(&Status{name: name, opts: opts, Registration: parsed, State: StateConnecting})
	return a
}

// SetRegistration passes a registration to Next. Two goroutines must not call it at the same time.
func (a *Accessor) SetRegistration(parsed *registration.Parsed) {
	old := a.wanted.Load()
	if old != nil && reflect.DeepEqual(old.Parsed, parsed) {
		return
	}
	ctx, cancel := context.WithCancel(a.ctx)
	a.wanted.Store(&wantedRegistration{parsed, ctx, cancel})
	if old != nil {
		old.cancel()
	}
}

// Status returns the current status of the cluster.
func (a *Accessor) Status() *Status { return a.status.Load() }

// Stop makes Next return nil.
func (a *Accessor) Stop() { a.stop() }

// WaitForTurn must be called before Next. It takes a place in turns, starts the grace period, and
// returns the function that gives the place up. So a hub with thousands of clusters does not call them
// all at once. A cluster loses its place after UnresponsiveAfter if it is silent, and else after
// ConnectGrace. It then continues to connect.
//
// stored is the condition Connected of an earlier process, or nil. An outage continues from there.
func (a *Accessor) WaitForTurn(turns chan struct{}, stored *metav1.Condition) (release func()) {
	st := *a.Status()
	release = func() {}
	if st.Registration.Refusal == nil {
		select {
		case turns <- struct{}{}:
			release = sync.OnceFunc(func() { <-turns })
			time.AfterFunc(max(a.opts.ConnectGrace, a.opts.UnresponsiveAfter), release)
			time.AfterFunc(a.opts.UnresponsiveAfter, func() {
				if !a.answered.Load() {
					release()
				}
			})
		case <-a.ctx.Done():
		}
	}
	st.graceEnds = time.Now().Add(a.opts.ConnectGrace)
	if stored != nil && stored.Status == metav1.ConditionTrue {
		st.resumed = &a.answered
	} else if stored != nil && stored.Status == metav1.ConditionFalse {
		st.since = stored.LastTransitionTime.Time
	}
	a.status.Store(&st)
	return release
}

// Next connects to the cluster and probes it until its status changes, and returns the new status.
// When the Accessor stops, Next closes all connections and returns nil.
func (a *Accessor) Next() *Status {
	old := a.Status()
	for a.ctx.Err() == nil {
		now := a.step(*old)
		if now.Registration == old.Registration && now.State == old.State && now.Cause == old.Cause && now.Conn == old.Conn && now.Attempted == old.Attempted {
			continue
		}
		a.status.Store(&now)
		if old.Conn != nil && old.Conn != now.Conn {
			grace := time.Duration(0)
			if now.Conn != nil {
				grace = a.opts.CallTimeout // the old connection still works
			}
			a.closing.Go(func() { old.Conn.close(grace) })
		}
		a.cached = a.opts.Metrics.setCached(a.name, now.Conn, a.cached)
		return &now
	}
	if old.Conn != nil {
		old.Conn.close(0)
	}
	a.closing.Wait()
	return nil
}

// step does one piece of work, and returns the status after it.
func (a *Accessor) step(st Status) Status {
	wanted := a.wanted.Load()
	usable := st.Conn != nil && wanted.Reg != nil && st.Conn.reg.SameConnection(wanted.Reg)
	switch {
	case st.Registration != wanted.Parsed:
		st.Registration, a.retryAt = wanted.Parsed, time.Time{}
		if wanted.Refusal != nil {
			return st.withConnection(nil)
		}
		if usable && wanted.Reg.Token != "" && st.Conn.transport.SetToken(wanted.Reg.Token) {
			st.Conn.RequestDiscovery() // another account may have other permissions
		}
	case wanted.Refusal != nil:
		<-wanted.ctx.Done()
	case usable && !a.renew:
		return a.probe(wanted.ctx, st)
	case retry.Wait(wanted.ctx, time.Until(a.retryAt), nil):
		return a.connect(wanted.ctx, st, usable)
	}
	return st
}

// connect makes one attempt to connect. The old connection serves during the attempt. renewal says
// that the attempt only replaces the caches of a connection that works.
func (a *Accessor) connect(ctx context.Context, st Status, renewal bool) Status {
	started := time.Now()
	conn := newConnection(a.ctx, a.name, st.Registration.Reg, a.opts)
	// The attempt ends when the registration changes, or when the cluster exceeds a limit.
	attempt, cancel := context.WithCancel(conn.ctx)
	defer cancel()
	defer context.AfterFunc(ctx, cancel)()
	err := conn.open(attempt, a.name, &a.answered, func(namespace string) bool { return a.Status().serves(namespace, conn.HasChildrenIn(namespace)) })
	if cause := context.Cause(conn.ctx); transport.IsLimit(cause) {
		err = cause
	}
	if err != nil {
		conn.close(0)
		if ctx.Err() != nil {
			return st
		}
	}
	// Without this pause, one kind that cannot be watched would cause a new list of all kinds after
	// every probe.
	a.renew, a.renewAt = false, time.Time{}
	if renewal {
		a.renewAt = time.Now().Add(a.renewBackoff.Next())
	} else {
		a.renewBackoff.Reset()
	}
	switch {
	case err == nil:
		if a.reconnectReason != "" {
			a.opts.Metrics.reconnects.WithLabelValues(a.name, a.reconnectReason).Inc()
		}
		a.reconnectReason, a.probes = "Changed", probeState{connectedAt: time.Now(), lastCounted: time.Now()}
		st.Attempted = true
		return st.withConnection(conn)
	case renewal && !transport.IsUnauthorized(err):
		conn.log.Error(err, "Renewing the caches failed")
		return st
	}
	conn.log.V(1).Info("Connecting failed", "error", err.Error())
	// The pause counts from the start of the attempt, which may itself have waited for a long time.
	a.retryAt = started.Add(a.retryBackoff.Next())
	return a.disconnect(st, err, time.Now())
}

// disconnect returns the status after an error. The caches are dropped too: they would be
// stale when the cluster returns, and their watches would resume only after their own backoff.
func (a *Accessor) disconnect(st Status, err error, since time.Time) Status {
	if !st.IsLost() { // otherwise the same outage continues, even if its cause changes
		st = st.withConnection(nil)
		if st.Attempted || st.since.IsZero() {
			st.since = since
		}
	}
	st.State, st.Cause, st.remedy, st.Attempted = StateUnreachable, transport.Describe(err), transport.RemedyOf(err), true
	switch tokenErr, noToken := errors.AsType[*hubTokenError](err); {
	case noToken:
		st.State, st.remedy = StateUnauthorized, tokenErr.remedy()
	case transport.IsUnauthorized(err):
		st.State, st.remedy = StateUnauthorized, unauthorizedRemedy(a.name, st.Registration.Reg)
	case transport.IsLimit(err):
		st.State, a.retryAt = StateSyncFailed, time.Now().Add(a.opts.RetryMax) // a retry downloads the same data again
	case errors.Is(err, transport.ErrSync):
		st.State = StateSyncFailed
	}
	if a.reconnectReason != "" {
		a.reconnectReason = string(st.State)
	}
	return st
}

// waitForProbe waits until a probe is due or requested. It returns false if ctx ends first.
func (a *Accessor) waitForProbe(ctx context.Context, conn *Connection) (scheduled, ok bool) {
	due := a.probes.lastCounted.Add(a.opts.ProbeInterval)
	if conn.breaker.failingFor() == 0 && !retry.Wait(ctx, time.Until(due), conn.probeRequested) {
		return false, false
	}
	// Every failed call requests a probe, but the API server must not get too many.
	if !retry.Wait(ctx, min(time.Until(due), time.Until(a.probes.last.Add(a.opts.ProbeInterval/10))), nil) {
		conn.requestProbe()
		return false, false
	}
	return !time.Now().Before(due), true
}

// probe runs the next probe. A requested probe that fails does not count towards ProbeFailures: the
// number of failed calls must not decide how soon the cluster becomes unreachable.
func (a *Accessor) probe(ctx context.Context, st Status) Status {
	conn := st.Conn
	scheduled, ok := a.waitForProbe(ctx, conn)
	if !ok {
		return st
	}
	// The old token serves until it expires. The next attempt to connect then reports this error.
	if err := conn.renewHubToken(ctx); err != nil && ctx.Err() == nil {
		conn.log.Error(err, "Renewing the hub token failed")
	}
	a.probes.last = time.Now()
	err := conn.probe(ctx)
	if ctx.Err() != nil {
		return st
	}
	if scheduled || err == nil {
		a.probes.lastCounted = a.probes.last
	}
	a.opts.Metrics.probes.WithLabelValues(a.name).Observe(time.Since(a.probes.last).Seconds())
	// Cinders already report the cluster as unreachable, so the TargetCluster must not wait longer.
	callsKeepFailing := conn.breaker.failingFor() >= a.opts.ProbeInterval/2
	switch cause := context.Cause(conn.ctx); {
	case transport.IsLimit(cause):
		return a.disconnect(st, cause, time.Now())
	case err == nil:
		a.onGoodProbe(ctx, conn)
	case errors.Is(err, transport.ErrAnotherCluster):
		conn.log.Info("The server address now leads to another cluster; reconnecting", "server", conn.reg.Host(), "was", conn.uid)
		a.delayReconnect()
		a.reconnectReason = "AnotherCluster"
		return st.withConnection(nil)
	case transport.IsUnauthorized(err):
		a.delayReconnect()
		return a.disconnect(st, err, time.Now())
	case scheduled, callsKeepFailing:
		o := conn.breaker.recordFailure(err, false)
		a.probes.failures++
		if a.probes.failures >= a.opts.ProbeFailures || callsKeepFailing {
			return a.disconnect(st, err, o.since)
		}
	}
	return st
}

// delayReconnect delays the next attempt if the connection has served only briefly. API servers
// behind one address may give different answers, and every new connection lists all objects.
func (a *Accessor) delayReconnect() {
	if time.Since(a.probes.connectedAt) < a.opts.ProbeInterval {
		a.retryAt = time.Now().Add(a.retryBackoff.Next())
	}
}

// onGoodProbe ends an outage, repeats the discovery when it is due, and asks for new caches if the
// current ones are stale.
func (a *Accessor) onGoodProbe(ctx context.Context, conn *Connection) {
	conn.breaker.recordGoodProbe()
	a.probes.successes, a.probes.failures = a.probes.successes+1, 0
	a.cached = a.opts.Metrics.setCached(a.name, conn, a.cached)
	if time.Since(a.probes.connectedAt) >= a.opts.ProbeInterval {
		a.retryBackoff.Reset()
	}
	mayRenew := time.Now().After(a.renewAt)
	stale := mayRenew && conn.AnyFailed()
	if requested := conn.discoveryRequested.Swap(false); requested || stale || a.probes.successes%a.opts.DiscoverEvery == 0 {
		conn.rediscover(ctx, requested || a.probes.successes%(reviewEvery*a.opts.DiscoverEvery) == 0)
		a.renew = conn.canReadUIDNow(ctx)
	}
	// A failed watch may wait for up to a minute in its backoff. A new connection lists at once.
	if stale && conn.AnyFailed() {
		a.renew, a.reconnectReason = true, "CachesStale"
	} else if mayRenew && !stale {
		a.renewBackoff.Reset()
	}
}
