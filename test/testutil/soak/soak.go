// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package soak tells tests whether "make soak" runs them. Only then do they compare durations and
// memory, because on a shared machine these depend on other programs.
package soak

import (
	"os"
	"testing"
	"time"
)

// Enabled reports whether "make soak" runs the tests.
func Enabled() bool { return os.Getenv("CINDER_SOAK") != "" }

// AtMost logs how long an action took. In "make soak", the test fails if it took longer than limit.
func AtMost(t testing.TB, action string, took, limit time.Duration) {
	t.Helper()
	t.Logf("%s took %s", action, took.Round(time.Millisecond))
	if Enabled() && took > limit {
		t.Errorf("%s took %s, want at most %s", action, took, limit)
	}
}
