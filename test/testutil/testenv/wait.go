// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package testenv

import (
	"context"
	"errors"
	"fmt"
	"path"
	"runtime"
	"strings"
	"testing"
	"time"
)

const (
	// Timeout is long, because a test must also pass on a busy machine.
	Timeout = 2 * time.Minute

	// The pause between two calls is a part of the time so far, within these bounds. So a short wait ends soon, and a long
	// one does not take the CPU from the servers.
	shortestPause = 10 * time.Millisecond
	longestPause  = 300 * time.Millisecond
	pausePart     = 5
)

// Eventually calls ask until it returns nil. After Timeout, the test fails with the last error.
func Eventually(t testing.TB, what string, ask func(context.Context) error) {
	t.Helper()
	Within(t, Timeout, what, ask)
}

// Until is Eventually for a condition that has nothing to say but false.
func Until(t testing.TB, what string, holds func() bool) {
	t.Helper()
	Eventually(t, what, func(context.Context) error {
		if !holds() {
			return errors.New("it does not hold")
		}
		return nil
	})
}

// Within is Eventually with another timeout. Use a shorter one only to end before a timer of the product.
func Within(t testing.TB, timeout time.Duration, what string, ask func(context.Context) error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	if last := Poll(ctx, longestPause, nil, ask); last != nil {
		t.Fatalf("%s at %s: not within %s: %v", what, callers(), timeout, last)
	}
}

// callers returns the lines of test files that lead to a wait. The testing package leaves out those in helpers.
func callers() string {
	var places []string
	for depth := 0; ; depth++ {
		_, file, line, ok := runtime.Caller(depth)
		if !ok {
			return strings.Join(places, ", called from ")
		}
		if strings.HasSuffix(file, "_test.go") {
			places = append(places, fmt.Sprintf("%s:%d", path.Base(file), line))
		}
	}
}

// Poll calls ask at once, after each change, and after each pause. Without changes, the first pauses are shorter than
// interval. Poll stops when ask returns nil or ctx ends, and returns the last error.
func Poll(ctx context.Context, interval time.Duration, changed <-chan struct{}, ask func(context.Context) error) error {
	began := time.Now()
	var last error
	for {
		err := ask(ctx)
		if err == nil {
			return nil
		}
		// An error from the expired deadline does not explain the failure, so the previous error is kept.
		if last == nil || !strings.Contains(err.Error(), "context deadline") {
			last = err
		}
		pause := interval
		if changed == nil {
			pause = min(max(time.Since(began)/pausePart, shortestPause), interval)
		}
		select {
		case <-ctx.Done():
			return last
		case <-changed:
		case <-time.After(pause):
		}
	}
}
