// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package testenv

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"testing"
	"time"
)

func TestWait_ChecksAgainAfterAChange(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	changed := make(chan struct{}, 1)
	asked := 0
	err := Poll(ctx, time.Hour, changed, func(context.Context) error {
		if asked++; asked == 3 {
			return nil
		}
		changed <- struct{}{}
		return errors.New("not yet")
	})
	if err != nil || asked != 3 {
		t.Errorf("after %d questions the answer is %v", asked, err)
	}
}

type failure struct {
	testing.TB
	message string
}

func (f *failure) Fatalf(format string, args ...any) { f.message = fmt.Sprintf(format, args...) }

func TestWithin_NamesTheWaitInAHelperAndItsCaller(t *testing.T) {
	f := &failure{TB: t}
	helper := func() {
		Within(f, time.Millisecond, "a pod", func(context.Context) error { return errors.New("none") })
	}
	helper()
	want := regexp.MustCompile(`^a pod at wait_test.go:\d+, called from wait_test.go:\d+: not within 1ms: none$`)
	if !want.MatchString(f.message) {
		t.Errorf("the message is %q, want %s", f.message, want)
	}
}

func TestWait_ReportsTheLastErrorBeforeTheDeadline(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	telling := errors.New("two replicas")
	first := true
	err := Poll(ctx, time.Millisecond, nil, func(context.Context) error {
		if first {
			first = false
			return telling
		}
		cancel()
		return context.DeadlineExceeded
	})
	if !errors.Is(err, telling) {
		t.Errorf("the answer is %v, want %v", err, telling)
	}
}
