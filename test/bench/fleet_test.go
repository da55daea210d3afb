// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package bench

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The environment variables that "make bench-fleet" sets.
const (
	// sizesVariable lists the sizes of the fleet, each as TARGETS:CINDERS.
	sizesVariable = "CINDER_BENCH_FLEET"
	// providerVariable is the path of the program in the folder provider. If it is empty, nothing is compared.
	providerVariable = "CINDER_BENCH_PROVIDER"
	// restVariable is the duration of the measurement at rest.
	restVariable = "CINDER_BENCH_REST"
)

// scrapeInterval is the default of the Prometheus Operator. A scrape of a large fleet needs much memory.
const scrapeInterval = 30 * time.Second

// BenchmarkFleet grows a fleet from size to size. At each size it restarts the operator, and then
// measures it at rest, at the same time as the kubeconfig provider of multicluster-runtime.
func BenchmarkFleet(b *testing.B) {
	sizes := fleetSizes(b)
	rest, err := time.ParseDuration(os.Getenv(restVariable))
	if err != nil || rest <= 0 {
		b.Fatalf("REST is %q; write a duration such as 2m", os.Getenv(restVariable))
	}
	f := newFleet(b, sizes[len(sizes)-1])
	op := lab.StartOperator(b, "--profiling")
	t := &table{values: map[string][]float64{}}
	for _, s := range sizes {
		t.sizes = append(t.sizes, s)
		passes := f.grow(b, op, s)
		t.add("creation: passes for each Cinder", passes["cinder"])
		t.add("creation: passes for each backend", passes["cinderbackend"])
		op.Stop(b)
		provider := startProvider(b, t, s)
		op = f.restart(b, t, s)
		f.atRest(b, t, rest, op, provider)
		saveHeapProfile(b, op, s)
		t.addGrowth("MiB resident")
		t.addGrowth("MiB in use")
		t.addGrowth("millicores")
		t.print()
	}
	for row, values := range t.values {
		for i, value := range values {
			results[fmt.Sprintf("%s/%s/%s", b.Name(), sizes[i], row)] = value
		}
	}
}

func fleetSizes(b *testing.B) (sizes []size) {
	b.Helper()
	var last size
	for text := range strings.FieldsSeq(os.Getenv(sizesVariable)) {
		var s size
		_, err := fmt.Sscanf(text, "%d:%d", &s.targets, &s.cinders)
		if err != nil || s.String() != text || s.targets < last.targets || s.cinders < last.cinders || s.targets == 0 && s.cinders > 0 {
			b.Fatalf("FLEET has the size %q; write TARGETS:CINDERS, with a target for the Cinders, and no number smaller than in the size before", text)
		}
		sizes, last = append(sizes, s), s
	}
	if len(sizes) == 0 {
		b.Skip("make bench-fleet runs this benchmark, with the sizes in FLEET")
	}
	return sizes
}

// waitForSum returns when the series of a metric add up to at least want. A scrape of a large fleet is
// expensive, so the pause grows with its duration.
func waitForSum(b *testing.B, op *harness.Operator, want int, name string, labels ...string) {
	b.Helper()
	for end := time.Now().Add(fleetTimeout); time.Now().Before(end); {
		began := time.Now()
		if op.Scrape(b).Sum(name, labels...) >= float64(want) {
			return
		}
		<-time.After(min(max(5*time.Since(began), 500*time.Millisecond), 10*time.Second))
	}
	b.Fatalf("%s is below %d after %s", name, want, fleetTimeout)
}

func startProvider(b *testing.B, t *table, s size) *harness.Operator {
	b.Helper()
	path := os.Getenv(providerVariable)
	if path == "" {
		return nil
	}
	began := time.Now()
	provider := program{"provider", path}.start(b)
	waitForSum(b, provider, s.targets, "provider_clusters_up")
	t.add("provider: seconds to connect", time.Since(began).Seconds())
	return provider
}

// restart starts the operator, and waits until it has reconciled every Cinder.
func (f *fleet) restart(b *testing.B, t *table, s size) *harness.Operator {
	b.Helper()
	before, since, began := f.conditions(b), f.mark(b), time.Now()
	op := lab.StartOperator(b, "--profiling")
	waitForSum(b, op, s.targets, "cinder_operator_target_cluster_up")
	t.add("restart: seconds to connect", time.Since(began).Seconds())
	waitForSum(b, op, s.cinders, "cinder_operator_cinder_condition", "type", "Ready")
	f.waitNoWrites(b)
	t.add("restart: CPU seconds", op.CPUSeconds(b))
	_, peak := op.Memory(b)
	t.add("restart: MiB at the peak", float64(peak))
	t.addWrites(b, "restart: writes", since)
	changed := 0
	for key, now := range f.conditions(b) {
		if was := before[key]; was.String() != now.String() {
			if changed++; changed <= 3 { // a few examples are enough
				b.Errorf("the restart has changed the condition %v to %v", was, now)
			}
		}
	}
	t.add("restart: changed conditions", float64(changed))
	return op
}

// atRest measures both programs, and then stops the provider, which may be nil.
func (f *fleet) atRest(b *testing.B, t *table, rest time.Duration, op, provider *harness.Operator) {
	b.Helper()
	since, used, usedByProvider := f.mark(b), op.CPUSeconds(b), 0.0
	if provider != nil {
		usedByProvider = provider.CPUSeconds(b)
	}
	for end := time.Now().Add(rest); time.Now().Before(end); <-time.After(min(scrapeInterval, time.Until(end))) {
		op.Scrape(b)
	}
	t.add("millicores", 1000*(op.CPUSeconds(b)-used)/rest.Seconds())
	requests, requestsOfProvider := since.requests(b)
	t.add("requests per second", requests/rest.Seconds())
	t.addWrites(b, "writes", since)
	t.addMemory(b, "", op)
	if provider == nil {
		return
	}
	t.add("provider: millicores", 1000*(provider.CPUSeconds(b)-usedByProvider)/rest.Seconds())
	t.add("provider: requests per second", requestsOfProvider/rest.Seconds())
	t.addMemory(b, "provider: ", provider)
	provider.Stop(b)
	for _, row := range []string{"MiB resident", "MiB in use", "millicores", "goroutines"} {
		t.add("operator/provider: "+row, t.last(row)/max(t.last("provider: "+row), 0.1))
	}
}

func saveHeapProfile(b *testing.B, op *harness.Operator, s size) {
	b.Helper()
	file := filepath.Join(filepath.Dir(os.Getenv(resultsVariable)), fmt.Sprintf("heap-%d-%d.pprof", s.targets, s.cinders))
	if err := os.WriteFile(file, []byte(op.Get(b, "/debug/pprof/heap?gc=1")), 0o600); err != nil {
		b.Fatal(err)
	}
}

// table has a column for each size.
type table struct {
	sizes  []size
	rows   []string
	values map[string][]float64
}

func (t *table) add(row string, value float64) {
	if t.values[row] == nil {
		t.rows = append(t.rows, row)
	}
	t.values[row] = append(t.values[row], value)
}

func (t *table) last(row string) float64 { return t.values[row][len(t.sizes)-1] }

// addWrites fails the benchmark if the operator has written anything.
func (t *table) addWrites(b *testing.B, row string, since marks) {
	b.Helper()
	writes, kinds := since.writes(b), map[string]int{}
	for _, r := range writes {
		kinds[r.Verb+" "+r.ObjectRef.Resource]++
	}
	if t.add(row, float64(len(writes))); len(writes) > 0 {
		b.Errorf("%s: %v", row, kinds)
	}
}

// addMemory adds the resident memory, and the part of it that the last garbage collection could not free.
func (t *table) addMemory(b *testing.B, prefix string, p *harness.Operator) {
	b.Helper()
	resident, _ := p.Memory(b)
	metrics := p.Scrape(b)
	t.add(prefix+"MiB resident", float64(resident))
	t.add(prefix+"MiB in use", (metrics.Sum("go_gc_heap_live_bytes")+metrics.Sum("go_memory_classes_heap_stacks_bytes"))/(1<<20))
	t.add(prefix+"goroutines", metrics.Sum("go_goroutines"))
	t.add(prefix+"series", float64(len(metrics)))
}

// addGrowth adds the cost of each Cinder that the last size has added, or of each target if it has added none.
func (t *table) addGrowth(row string) {
	growth := 0.0
	if n := len(t.sizes) - 1; n > 0 {
		added := cmp.Or(t.sizes[n].cinders-t.sizes[n-1].cinders, t.sizes[n].targets-t.sizes[n-1].targets, 1)
		growth = (t.values[row][n] - t.values[row][n-1]) / float64(added)
	}
	t.add("each added Cinder, or else target: "+row, growth)
}

func (t *table) print() {
	w := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprint(w, "\ntargets:Cinders")
	for _, s := range t.sizes {
		fmt.Fprintf(w, "\t%s", s)
	}
	for _, row := range t.rows {
		fmt.Fprint(w, "\n", row)
		for _, value := range t.values[row] {
			fmt.Fprintf(w, "\t%s", strings.TrimSuffix(fmt.Sprintf("%.2f", value), ".00"))
		}
	}
	fmt.Fprintln(w)
	_ = w.Flush()
}
