// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"fmt"
	"testing"
	"time"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestBlackHole_DoesNotDelayAnotherTarget(t *testing.T) {
	healthy, hole := lab.Targets["edge-1"], lab.Targets["edge-2"]
	for _, kind := range []string{"tcp", "tls"} {
		t.Run(kind, func(t *testing.T) {
			ns := lab.Namespace(t, "hole-"+kind, healthy, hole)
			interrupt(t, "edge-2", "start", "black-hole", "--kind", kind)
			lab.Register(t, "edge-2", hole)
			lab.Register(t, "edge-1", healthy)
			// If the only worker waited for the hole, the other Cinder would make no progress.
			lab.StartOperator(t, append([]string{"--max-concurrent-reconciles=1"}, quickProbes...)...)
			stuck, fine := harness.Cinder(ns, "stuck", "edge-2"), harness.Cinder(ns, "fine", "edge-1")
			lab.Deploy(t, stuck)
			lab.Deploy(t, fine)
			start := time.Now()
			lab.WaitReady(t, harness.ReadyTimeout, fine)
			t.Logf("Ready beside a %s hole after %s", kind, time.Since(start).Round(time.Millisecond))
			lab.WaitFor(t, 30*time.Second, stuck, unavailable(`target cluster "edge-2" is `))
			expectChildren(t, healthy, stuck, nil)
		})
	}
}

func TestHealthyClusters_AreServedBesideBlackHoles(t *testing.T) {
	// The fewer workers there are, the sooner black holes could block all of them.
	// Only "make soak" compares the time with that of a fleet without black holes.
	perKind, workerCounts, fleets := 3, []int{1}, []bool{true}
	if harness.Soak() {
		perKind, workerCounts, fleets = 12, []int{1, 4}, []bool{false, true}
	}
	edge := lab.Targets["edge-1"]
	for _, workers := range workerCounts {
		t.Run(fmt.Sprintf("%d workers", workers), func(t *testing.T) {
			took := map[bool]time.Duration{}
			for _, holes := range fleets {
				name := map[bool]string{false: "all healthy", true: "half of them black holes"}[holes]
				t.Run(name, func(t *testing.T) {
					ns := lab.Namespace(t, fmt.Sprintf("isolation-%d-%t", workers, holes), edge)
					lab.StartOperator(t, append([]string{fmt.Sprintf("--max-concurrent-reconciles=%d", workers)}, quickProbes...)...)
					var healthy, stuck []*v1alpha1.Cinder
					for i := range perKind {
						if holes {
							name := fmt.Sprintf("hole-%d", i)
							lab.Register(t, name, edge, harness.With(harness.Hole(t, []string{"tcp", "tls"}[i%2])))
							c := harness.Cinder(ns, name, name)
							stuck = append(stuck, c)
							lab.Deploy(t, c)
						}
						name := fmt.Sprintf("fine-%d", i)
						lab.Register(t, name, edge)
						healthy = append(healthy, harness.Cinder(ns, name, name))
					}
					began := time.Now()
					for _, c := range healthy {
						lab.Deploy(t, c)
					}
					for _, c := range healthy {
						lab.WaitReady(t, harness.ReadyTimeout, c)
					}
					took[holes] = time.Since(began)
					for _, c := range stuck {
						lab.WaitFor(t, 30*time.Second, c, unavailable(fmt.Sprintf("target cluster %q is unreachable since ", c.Name)))
					}
				})
			}
			if t.Failed() || !harness.Soak() {
				return
			}
			t.Logf("%d workers, %d healthy clusters: all Ready after %s, beside as many holes after %s: ratio %.2f", workers, perKind,
				took[false].Round(time.Millisecond), took[true].Round(time.Millisecond), took[true].Seconds()/took[false].Seconds())
		})
	}
}
