// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package retry

import (
	"context"
	"math/rand/v2"
	"time"
)

// Backoff computes delays that double from min to max.
type Backoff struct{ min, max, cur time.Duration }

// NewBackoff returns a Backoff whose pauses lie between two limits.
func NewBackoff(least, most time.Duration) *Backoff { return &Backoff{min: least, max: most} }

// Reset makes the next pause the shortest one.
func (b *Backoff) Reset() { b.cur = 0 }

// Next returns the next delay, at most max. It subtracts up to a tenth at random, so that clusters
// lost at the same time do not reconnect at the same time.
func (b *Backoff) Next() time.Duration {
	b.cur = min(max(2*b.cur, b.min), b.max)
	return b.cur - time.Duration(rand.Int64N(int64(b.cur)/10+1))
}

// Wait returns true after d or when wake receives a value, and false if ctx ends first.
func Wait(ctx context.Context, d time.Duration, wake <-chan struct{}) bool {
	select {
	case <-ctx.Done():
	case <-wake:
	case <-time.After(d):
	}
	return ctx.Err() == nil
}

// Notify sends a wake-up to c without blocking. One pending wake-up is enough.
func Notify(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
