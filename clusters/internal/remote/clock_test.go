// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package remote

import (
	"net/http"
	"testing"
	"time"
)

func TestClock_ChangesOnlyIfAResponseContradictsIt(t *testing.T) {
	var c clock
	sent := time.Date(2026, 1, 1, 0, 0, 0, int(time.Second/2), time.UTC)
	for _, step := range []struct {
		name                  string
		offset, latency, want time.Duration
	}{
		{name: "a small difference", offset: 2 * time.Second},
		{name: "a slow response", latency: 20 * time.Second},
		{name: "a late clock", offset: -time.Hour, want: -time.Hour},
		{name: "a small drift", offset: -time.Hour + time.Second, want: -time.Hour},
		{name: "an early clock", offset: time.Hour, want: time.Hour},
		{name: "the clock is set"},
	} {
		c.observeDate(http.Header{"Date": {sent.Add(step.offset).Format(http.TimeFormat)}}, sent, sent.Add(step.latency))
		c.observeDate(http.Header{}, sent, sent)
		if got := c.ClockOffset(); got != step.want {
			t.Errorf("%s: the offset is %s, want %s", step.name, got, step.want)
		}
	}
}
