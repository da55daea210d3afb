// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"os"
	"os/exec"
	"reflect"
	"strings"
	"testing"
	"time"

	"c5c3.io/cinder-operator/internal/report"
)

// sampleReport parses a report that the reporter has written. The package embeds its code, so Go runs these
// tests again when it changes.
func sampleReport(t *testing.T, name string, now time.Time) *report.Report {
	t.Helper()
	var log strings.Builder
	cmd := exec.CommandContext(t.Context(), "python3", "-B", "../../../pods/tests/reporter/support.py", name)
	cmd.Env, cmd.Stderr = append(os.Environ(), "PYTHONPATH=../../../pods/src"), &log
	body, err := cmd.Output()
	if err != nil {
		t.Fatalf("error %v:\n%s", err, &log)
	}
	parsed, err := report.Parse(body, now)
	if err != nil {
		t.Fatal(err)
	}
	return parsed
}

func TestReporter_WritesEachFieldThatTheHubReads(t *testing.T) {
	now := time.Now()
	part := func(interval float64) report.Part {
		return report.Part{AgeSeconds: new(0.0), IntervalSeconds: interval, ReadAt: now}
	}
	want := &report.Report{
		Version: report.Version,
		Services: report.Services{Part: part(10), ReadOnly: true, Items: []report.Service{
			{Binary: report.BinaryVolume, Host: "cinder@a", Up: true, Disabled: true, Frozen: true},
		}},
		Pools: report.Pools{Part: part(10), Items: []report.Pool{{
			Host: "cinder@a", TotalGiB: new(100.0), FreeGiB: new(60.0),
			ProvisionedGiB: new(2000.0), ProvisionLimitGiB: new(2000.0), Full: true, Down: true,
		}}},
		Work: report.Work{
			Part:   part(30),
			Hosts:  []report.Host{{Host: "cinder@a", Volumes: 1}},
			States: []report.State{{Kind: report.KindVolume, State: "creating", Count: 1, Stuck: 1, StuckIDs: []string{"00000000-0000-0000-0000-000000000001"}}},
		},
		Corrections: report.Corrections{Part: part(10), Items: []report.CorrectionStates{{
			Binary: report.BinaryVolume, Hosts: []string{"cinder@a"}, Version: "28.0.0",
			Active: []string{"is-active"}, Missing: []string{"is-missing"}, Disabled: []string{"is-disabled"},
		}}},
	}
	want.Work.Failures.NoValidBackend, want.Work.Failures.Other = new(uint32(1)), new(uint32(0))
	if got := sampleReport(t, "small", now); !reflect.DeepEqual(got, want) {
		t.Errorf("the hub reads\n%+v\nwant\n%+v", got, want)
	}
}

func TestReporter_SaysNothingBeforeItsFirstRead(t *testing.T) {
	now := time.Now()
	got := sampleReport(t, "unread", now)
	if got.Services.Fresh(now) || got.Pools.Fresh(now) || got.Work.Fresh(now) || got.Corrections.Fresh(now) || got.Work.Failures.Other != nil {
		t.Errorf("the hub reads %+v, want no fresh part", got)
	}
}

func TestReporter_StaysWithinTheSizeLimit(t *testing.T) {
	got := sampleReport(t, "huge", time.Now())
	// The hub sorts the volume service behind thousands of stale backup services.
	if rows := got.Services.Items; len(rows) < 100 || !rows[len(rows)-1].Up {
		t.Errorf("the report has %d services, want many, and the one that is up among them", len(rows))
	}
	if states := got.Corrections.Of(report.BinaryVolume, "cinder@a"); len(states.Missing) == 0 {
		t.Errorf("the missing correction has no room in the report: %+v", states)
	}
}
