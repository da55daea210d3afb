// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package stop

import (
	"testing"
	"time"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/report"
)

func TestWaitForWork(t *testing.T) {
	since := time.Date(2026, 5, 4, 2, 0, 0, 0, time.UTC)
	busy := func(r *report.Report) { r.Work.States = []report.State{{Kind: "backup", State: "creating", Count: 1}} }
	lost := func(r *report.Report) { r.Work.Error = report.DatabaseFailed }
	for name, c := range map[string]struct {
		spec   v1alpha1.CinderSpec
		report func(*report.Report)
		after  time.Duration
		waits  bool
		// unseen is the time that has passed without a report.
		unseen time.Duration
	}{
		"idle":                          {report: func(*report.Report) {}, after: 20 * time.Second},
		"a report from before the stop": {report: func(r *report.Report) { r.Work.ReadAt = since }, after: 90 * time.Second, waits: true},
		"a backup":                      {report: busy, after: 59 * time.Minute, waits: true},
		"a backup after the limit":      {report: busy, after: time.Hour},
		"a longer limit":                {spec: v1alpha1.CinderSpec{Maintenance: &v1alpha1.MaintenanceSpec{WaitForIdle: "2h"}}, report: busy, after: time.Hour, waits: true},
		"a failover":                    {report: lost, after: 40 * time.Second, unseen: 40 * time.Second, waits: true},
		"a late failover":               {report: lost, after: 30 * time.Minute, waits: true},
		"a backup after a failover":     {report: busy, after: 30 * time.Minute, unseen: 20 * time.Minute, waits: true},
		"a lost database":               {report: lost, after: time.Minute, unseen: time.Minute},
		"no reporter":                   {spec: v1alpha1.CinderSpec{Reporter: &v1alpha1.ReporterSpec{Enabled: new(false)}}, report: lost},
	} {
		now, last := since.Add(c.after), &report.Report{}
		last.Work.ReadAt = now
		c.report(last)
		stop := &v1alpha1.StopStatus{APIStoppedAt: statusTime(since)}
		if c.unseen > 0 {
			stop.NoReportSince = statusTime(now.Add(-c.unseen))
		}
		if why := waitForWork(&c.spec, stop, last, now); (why != "") != c.waits {
			t.Errorf("%s: the wait is %q, want one: %t", name, why, c.waits)
		}
	}
}
