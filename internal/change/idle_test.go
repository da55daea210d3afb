// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"testing"
	"time"

	"c5c3.io/cinder-operator/internal/report"
)

// A read that ends just after the start of the wait may have begun before it.
func TestRunningWork_IgnoresAReadThatOverlapsTheStartOfTheWait(t *testing.T) {
	since := time.Now()
	for after, wantIdle := range map[time.Duration]bool{4 * time.Second: false, 10 * time.Second: true} {
		r := &report.Report{Work: report.Work{Part: report.Part{ReadAt: since.Add(after)}}}
		if why := RunningWork(r, since, since.Add(time.Minute)); (why == "") != wantIdle {
			t.Errorf("a read that ends after %s gives %q; want idle: %t", after, why, wantIdle)
		}
	}
}
