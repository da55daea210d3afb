// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package bench compares the operator of this tree with the operator of another commit, in the same
// run. "make bench BASE=<commit>" runs it. The results are ratios, because
// absolute times depend on the machine. "make bench-fleet" runs BenchmarkFleet, which measures the
// cost of large fleets.
package bench

import (
	"encoding/json"
	"fmt"
	"os"
	"testing"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The environment variables that "make bench" sets.
const (
	// nowVariable is the path of the program that was built from this tree.
	nowVariable = "CINDER_E2E_OPERATOR"
	// baseVariable is the path of the program that was built from the other commit.
	baseVariable = "CINDER_BENCH_BASE"
	// resultsVariable is the path of the JSON file for the results.
	resultsVariable = "CINDER_BENCH_RESULTS"
)

// lab is the lab of the benchmark that runs.
var lab *harness.Lab

// startLab starts a lab for one benchmark, and returns its registered target cluster.
func startLab(b *testing.B) *harness.Cluster {
	b.Helper()
	lab = harness.Start(b, harness.Options{Targets: 1})
	edge := lab.Targets["edge-1"]
	lab.Register(b, edge.Name, edge)
	return edge
}

func TestMain(m *testing.M) {
	code := m.Run()
	if err := results.write(os.Getenv(resultsVariable)); err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = 1
	}
	os.Exit(code)
}

// figures are measured values by name.
type figures map[string]float64

var results = figures{}

func (f figures) write(path string) error {
	if path == "" {
		return nil
	}
	data, err := json.MarshalIndent(f, "", "  ")
	if err != nil {
		return err
	}
	return os.WriteFile(path, append(data, '\n'), 0o600)
}

// report adds a value to the output of the benchmark and to the JSON file.
func (f figures) report(b *testing.B, name string, value float64) {
	b.Helper()
	b.ReportMetric(value, name)
	f[b.Name()+"/"+name] = value
}

// program is one of the compared operators.
type program struct{ name, path string }

// programs returns the operator of the other commit and the operator of this tree.
func programs(b *testing.B) []program {
	b.Helper()
	base := os.Getenv(baseVariable)
	if base == "" {
		b.Fatalf("%s is not set: run make bench BASE=<commit>", baseVariable)
	}
	return []program{{"base", base}, {"now", os.Getenv(nowVariable)}}
}

// start starts this operator.
func (p program) start(b *testing.B) *harness.Operator {
	b.Helper()
	defer lab.UseOperator(lab.UseOperator(p.path))
	return lab.StartOperator(b)
}
