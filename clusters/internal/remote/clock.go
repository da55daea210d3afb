// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package remote

import (
	"net/http"
	"sync/atomic"
	"time"
)

// clockTolerance is the error of an offset that is not corrected. So the offset is stable, and zero for clocks that agree.
const clockTolerance = 2 * time.Second

// clock follows the clock of an API server by the Date header of its responses.
type clock struct{ offset atomic.Int64 }

// ClockOffset implements target.Target.
func (c *clock) ClockOffset() time.Duration { return time.Duration(c.offset.Load()) }

// observeDate keeps the offset unless the response contradicts it. The server has read its clock at some time between
// sent and received, and the header has no fractions of a second.
func (c *clock) observeDate(header http.Header, sent, received time.Time) {
	date, err := http.ParseTime(header.Get("Date"))
	if err != nil {
		return
	}
	uncertainty := (received.Sub(sent) + time.Second) / 2
	measured := date.Add(uncertainty).Sub(received)
	if (measured - c.ClockOffset()).Abs() > uncertainty+clockTolerance {
		c.offset.Store(int64(measured))
	}
}
