// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	// attackDuration is how long "make soak" measures the operator's memory during each attack.
	attackDuration = 6 * time.Second
	// driftInterval is the shortest time between two changes on the healthy cluster.
	driftInterval = 500 * time.Millisecond
	// repairTimeout is how long the operator may take to repair a change on the healthy cluster. It
	// is long, because the machine may be busy.
	repairTimeout = 20 * time.Second
	// maxHeap is the limit for the operator's heap in MiB: the sum of the limits for one
	// connection, and memory that the garbage collector has not freed yet. Without the limits, an
	// attack passes it within seconds.
	maxHeap = 768
	// maxGrowth is the limit for the growth of the operator's memory in MiB. The race detector uses
	// several bytes for each byte of the heap.
	maxGrowth = 3 * maxHeap
)

func TestHostileResponses_NeitherExhaustMemoryNorDelayOtherClusters(t *testing.T) {
	home, edge := lab.Targets["edge-1"], lab.Targets["edge-2"]
	ns := lab.Namespace(t, "attacked", home, edge)
	lab.Register(t, "home", home)
	op := lab.StartOperator(t, quickProbes...)
	fine := harness.Cinder(ns, "fine", "home")
	lab.Deploy(t, fine)
	lab.WaitReady(t, harness.ReadyTimeout, fine)
	before, _ := op.Memory(t)
	var redirected atomic.Bool
	elsewhere := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { redirected.Store(true) }))
	t.Cleanup(elsewhere.Close)
	kinds := maps.Clone(attacks)
	const redirects = "redirects"
	kinds[redirects] = func(w http.ResponseWriter, r *http.Request, _ *attacker) bool {
		http.Redirect(w, r, elsewhere.URL+r.URL.Path, http.StatusTemporaryRedirect)
		return true
	}
	allocated := func() float64 { return op.Scrape(t).Sum("go_memstats_heap_alloc_bytes") / (1 << 20) }
	for i, kind := range slices.Sorted(maps.Keys(kinds)) {
		t.Run(kind, func(t *testing.T) {
			op.ForgetPeak(t)
			by := &attacker{}
			by.on.Store(true)
			proxy := edge.Proxy(t)
			proxy.Override(func(w http.ResponseWriter, r *http.Request) bool { return by.on.Load() && kinds[kind](w, r, by) })
			name := fmt.Sprintf("hostile-%d", i)
			lab.Register(t, name, edge, harness.With(proxy.Kubeconfig(t)))
			tenant := harness.Cinder(ns, name, name)
			lab.Deploy(t, tenant)
			attacked := func() bool { return by.sent.Load() > 0 || kind == redirects } // a redirect has no content
			harness.Eventually(t, time.Minute, "the operator sends a request that the attack applies to", func(context.Context) error {
				if !attacked() {
					return errors.New("it sent none")
				}
				return nil
			})
			first := time.Now()
			expectRepair(t, home, fine, repairTimeout)
			slowest, most := time.Since(first), heapInUse(t, op)
			for began := time.Now(); harness.Soak() && time.Since(began) < attackDuration; {
				deleted := time.Now()
				expectRepair(t, home, fine, repairTimeout)
				slowest, most = max(slowest, time.Since(deleted)), max(most, heapInUse(t, op))
				<-time.After(time.Until(deleted.Add(driftInterval)))
			}
			_, peak := op.Memory(t)
			t.Logf("%d MiB were sent; heap: %.0f MiB at the peak; memory: %d MiB before, %d MiB at the peak; drift elsewhere was repaired within %s",
				by.sent.Load()>>20, most, before, peak, slowest.Round(10*time.Millisecond))
			if most > maxHeap {
				t.Errorf("the operator's heap grew to %.0f MiB, want at most %d", most, maxHeap)
			}
			if harness.Soak() && peak-before > maxGrowth {
				t.Errorf("the operator's memory grew by %d MiB, want at most %d", peak-before, maxGrowth)
			}
			if redirected.Load() {
				t.Error("the operator followed a redirect")
			}
			by.on.Store(false)
			if harness.Soak() || leavesState[kind] {
				lab.WaitReady(t, harness.ReadyTimeout, tenant)
			} else {
				lab.WaitReady(t, harness.ReadyTimeout, targetCluster(name))
			}
			t.Logf("the heap has %.0f MiB afterwards", allocated())
		})
	}
	if !harness.Soak() {
		return
	}
	// The garbage collector may run late.
	harness.Eventually(t, 2*time.Minute, "the memory of the attacks is free again", func(context.Context) error {
		if n := allocated(); n > 100 {
			return fmt.Errorf("the heap has %.0f MiB", n)
		}
		return nil
	})
}

// heapInUse returns the size of the operator's heap in MiB, with memory that is not freed yet.
func heapInUse(t *testing.T, op *harness.Operator) float64 {
	t.Helper()
	return op.Scrape(t).Sum("go_memstats_heap_inuse_bytes") / (1 << 20)
}
