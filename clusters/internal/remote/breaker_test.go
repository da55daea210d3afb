// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package remote

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"c5c3.io/cinder-operator/clusters/internal/transport"
	"c5c3.io/cinder-operator/clusters/target"
)

// breakerFixture counts what a breaker asks for.
type breakerFixture struct {
	*circuitBreaker
	t                     *testing.T
	probes, notifications int
}

// testBreaker runs a test with a fake clock. The breaker is half-open after 2 s without a response.
func testBreaker(t *testing.T, test func(*testing.T, *breakerFixture)) {
	synctest.Test(t, func(t *testing.T) {
		f := &breakerFixture{t: t}
		f.circuitBreaker = newCircuitBreaker("edge", transport.Timing{}.WithDefaults(), func() { f.probes++ }, func() { f.notifications++ })
		test(t, f)
	})
}

func (f *breakerFixture) call() (context.Context, func()) {
	f.t.Helper()
	ctx, done, err := f.allow(f.t.Context())
	if err != nil {
		f.t.Fatalf("the breaker rejects a call: %v", err)
	}
	return ctx, done
}

func (f *breakerFixture) wantRejection(cause target.UnavailableCause) {
	f.t.Helper()
	_, _, err := f.allow(f.t.Context())
	if u, ok := target.AsUnavailable(err); !ok || u.Cause != cause {
		f.t.Fatalf("a call gets %v, want the cause %s", err, cause)
	}
}

func (f *breakerFixture) wantNotifications(n int) {
	f.t.Helper()
	if f.notifications != n {
		f.t.Errorf("%d notifications, want %d", f.notifications, n)
	}
}

func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func TestCircuitBreaker_HalfOpenLetsOneCallThrough(t *testing.T) {
	testBreaker(t, func(t *testing.T, b *breakerFixture) {
		first, endFirst := b.call()
		pass(time.Second)
		second, endSecond := b.call()
		pass(time.Second)
		if first.Err() != nil || !errors.Is(context.Cause(second), transport.ErrUnresponsive) || b.probes != 1 {
			t.Errorf("the first call has %v, the second %v; %d probes were requested", context.Cause(first), context.Cause(second), b.probes)
		}
		endSecond()
		b.wantRejection(target.CauseNotKnownYet)
		b.wantNotifications(0)

		endFirst()
		b.wantNotifications(1)
		_, endNext := b.call()
		defer endNext()
		b.wantRejection(target.CauseNotKnownYet) // at once, because the cluster has still not answered
	})
}

func TestCircuitBreaker_ClosesOnAResponse(t *testing.T) {
	testBreaker(t, func(_ *testing.T, b *breakerFixture) {
		_, end := b.call()
		defer end()
		pass(3 * time.Second)
		b.wantRejection(target.CauseNotKnownYet)
		b.recordResponse()
		b.wantNotifications(1)
		_, endNext := b.call()
		defer endNext()

		pass(2 * time.Second) // the cluster is silent again
		b.wantRejection(target.CauseNotKnownYet)
	})
}

func TestCircuitBreaker_IsOpenFromATimeoutToAGoodProbe(t *testing.T) {
	testBreaker(t, func(_ *testing.T, b *breakerFixture) {
		b.recordFailure(transport.ErrRefused, true)
		_, end := b.call() // a call that fails at once blocks no worker
		b.recordFailure(transport.ErrDeadline, true)
		end()
		b.recordResponse()
		b.wantRejection(target.CauseUnreachable)

		b.recordGoodProbe()
		b.wantNotifications(1)
		_, endTrial := b.call()
		defer endTrial()
		b.wantRejection(target.CauseNotKnownYet)
		b.recordResponse()
		b.wantNotifications(2)
		_, end = b.call()
		end()
	})
}

func TestCircuitBreaker_KeepsSlowCallsWhileResponsesArrive(t *testing.T) {
	testBreaker(t, func(t *testing.T, b *breakerFixture) {
		var calls []context.Context
		for range 3 {
			ctx, end := b.call()
			defer end()
			calls = append(calls, ctx)
		}
		for range 10 {
			pass(time.Second)
			b.recordResponse()
		}
		for _, ctx := range calls {
			if ctx.Err() != nil || b.probes > 0 {
				t.Errorf("a slow call has %v; %d probes were requested", context.Cause(ctx), b.probes)
			}
		}
	})
}
