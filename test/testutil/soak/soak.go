// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package soak tells tests whether "make soak" runs them. Only then do they compare durations and
// memory, because on a shared machine these depend on other programs.
package soak

import (
	"os"
	"strconv"
	"testing"
	"time"
)

// Enabled reports whether "make soak" runs the tests.
func Enabled() bool { return os.Getenv("CINDER_SOAK") != "" }

// Seed returns the seed for random samples and logs it. The value comes from CINDER_SEED. The
// default is a constant, so that a new failure comes from a code change and not from another
// sample.
func Seed(t testing.TB) uint64 {
	t.Helper()
	seed := uint64(20260101)
	if s := os.Getenv("CINDER_SEED"); s != "" {
		var err error
		if seed, err = strconv.ParseUint(s, 10, 64); err != nil {
			t.Fatalf("CINDER_SEED: %v", err)
		}
	}
	t.Logf("CINDER_SEED=%d repeats this sample", seed)
	return seed
}

// AtMost logs how long an action took. In "make soak", the test fails if it took longer than limit.
func AtMost(t testing.TB, action string, took, limit time.Duration) {
	t.Helper()
	t.Logf("%s took %s", action, took.Round(time.Millisecond))
	if Enabled() && took > limit {
		t.Errorf("%s took %s, want at most %s", action, took, limit)
	}
}
