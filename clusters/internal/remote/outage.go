// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package remote

// This happens when a target cluster stops answering, with the defaults of transport.Timing:
//
//  1. After 2 s without a response, only the oldest call continues to wait. The other calls fail
//     with CauseNotKnownYet, and their callers write no status (circuitBreaker.trip).
//  2. A call whose connection fails, or that gets no response within 10 s, returns an
//     UnavailableError (Connection.WrapError). Cinders show the reason TargetClusterUnavailable.
//     After such a timeout, new calls fail at once until a probe succeeds (Connection.checkOutage).
//  3. The cluster becomes Unreachable after 5 failed probes, or after 1 if calls have failed for
//     5 s (Accessor.probe). The Accessor drops the connection and its caches (Accessor.disconnect).
//  4. The Accessor connects again: at once, after 0.5 s, and then more slowly, up to every 10 s
//     (Accessor.connect).

import (
	"time"

	"c5c3.io/cinder-operator/clusters/internal/transport"
	"c5c3.io/cinder-operator/clusters/target"
)

// outage describes a period in which calls to a cluster fail.
type outage struct {
	since    time.Time
	cause    string
	remedy   string    // empty if the usual advice fits
	timedOut bool      // a call or a probe reached its deadline; checkOutage then rejects new calls
	endedAt  time.Time // when a probe succeeded again
}

// checkOutage returns an UnavailableError if a call or a probe has timed out since the last
// successful probe. A new call would probably block its worker until the deadline as well.
func (c *Connection) checkOutage() error {
	if o := c.outage.Load(); o != nil && o.timedOut {
		return c.unavailableError(target.CauseUnreachable, o, transport.ErrDeadline)
	}
	return nil
}

// recordCallFailure records the time of the first failed call since the last successful probe.
func (c *Connection) recordCallFailure() {
	now := time.Now()
	c.callsFailingSince.CompareAndSwap(nil, &now)
}

// callsKeepFailing reports whether calls have failed for at least half of ProbeInterval. If a probe
// fails as well, the Accessor declares the cluster unreachable at once. Without this rule
// the TargetCluster would show a healthy cluster for several more probes, while Cinders already
// report the cluster as unreachable.
func (c *Connection) callsKeepFailing() bool {
	since := c.callsFailingSince.Load()
	return since != nil && time.Since(*since) >= c.timing.ProbeInterval/2
}

// clearOutage ends the recorded outage and reports whether it ended one.
func (c *Connection) clearOutage() bool {
	o := c.outage.Load()
	if o == nil {
		return false
	}
	last := *o
	last.endedAt = time.Now()
	c.lastOutage.Store(&last)
	// A call may have timed out after the probe. The swap then fails and keeps the newer outage.
	return c.outage.CompareAndSwap(o, nil)
}

// recordOutage records a failed call or probe and returns the current outage. The outage keeps its
// first cause and start time, because conditions show both and must not change with every call.
// There is one exception: the first timeout replaces the cause.
//
// If the same cause returns within three ProbeIntervals
// after a recovery, the new outage keeps the old start time: calls may fail again and again
// although probes succeed.
func (c *Connection) recordOutage(err error, timedOut bool) *outage {
	o := &outage{since: time.Now(), cause: transport.Describe(err), timedOut: timedOut}
	if last := c.lastOutage.Load(); last != nil && last.cause == o.cause && o.since.Sub(last.endedAt) < 3*c.timing.ProbeInterval {
		o.since = last.since
	}
	if c.outage.CompareAndSwap(nil, o) {
		return o
	}
	old := c.outage.Load()
	switch {
	case old == nil: // a successful probe cleared the outage meanwhile
		return o
	case old.timedOut, !timedOut:
		return old
	}
	o.since = old.since
	c.outage.CompareAndSwap(old, o)
	return o
}
