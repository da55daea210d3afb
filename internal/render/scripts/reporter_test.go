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

	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/report"
)

// The Python files are embedded, so Go runs the test again when one of them changes.
func TestReporter_PassesItsPythonTests(t *testing.T) {
	out, err := exec.CommandContext(t.Context(), "python3", "-B", "-m", "unittest", "discover", "-s", "reporter", "-t", ".").CombinedOutput()
	if err != nil || strings.Contains(string(out), "Ran 0 tests") {
		t.Errorf("error %v:\n%s", err, out)
	}
}

// sampleReport parses a report that the code in the ConfigMap has written.
func sampleReport(t *testing.T, name string, now time.Time) *report.Report {
	t.Helper()
	i := image{T: t, root: t.TempDir()}
	code, _ := scripts.Reporter(rendertest.Cinder())
	for file, text := range code.Data {
		if strings.HasPrefix(file, "test_") {
			t.Errorf("the ConfigMap has the test %s", file)
		}
		i.write("reporter/"+file, text)
	}
	support, err := os.ReadFile("reporter/test_support.py")
	if err != nil {
		t.Fatal(err)
	}
	i.write("reporter/test_support.py", string(support))
	var log strings.Builder
	cmd := exec.CommandContext(t.Context(), "python3", "-m", "reporter.test_support", name)
	cmd.Dir, cmd.Stderr = i.root, &log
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
		return report.Part{AgeSeconds: ptr.To(0.0), IntervalSeconds: interval, ReadAt: now}
	}
	want := &report.Report{
		Version: report.Version,
		Services: report.Services{Part: part(10), ReadOnly: true, Items: []report.Service{
			{Binary: report.BinaryVolume, Host: "cinder@a", Up: true, Disabled: true, Frozen: true},
		}},
		Pools: report.Pools{Part: part(10), Items: []report.Pool{{
			Host: "cinder@a", TotalGiB: ptr.To(100.0), FreeGiB: ptr.To(60.0),
			ProvisionedGiB: ptr.To(2000.0), ProvisionLimitGiB: ptr.To(2000.0), Full: true, Down: true,
		}}},
		Work: report.Work{
			Part:   part(30),
			Hosts:  []report.Host{{Host: "cinder@a", Volumes: 1}},
			States: []report.State{{Kind: report.KindVolume, State: "creating", Count: 1, Stuck: 1}},
		},
		Corrections: report.Corrections{Part: part(10), Items: []report.CorrectionStates{{
			Binary: report.BinaryVolume, Hosts: []string{"cinder@a"}, Version: "28.0.0",
			Active: []string{"is-active"}, Missing: []string{"is-missing"}, Disabled: []string{"is-disabled"},
		}}},
	}
	want.Work.Failures.NoValidBackend, want.Work.Failures.Other = ptr.To[uint32](1), ptr.To[uint32](0)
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
