// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
	"c5c3.io/cinder-operator/test/testutil/soak"
)

// The cluster stops to respond while workers wait for its responses. This is harder than a cluster
// that never responded.
func TestSilentCluster_HoldsAtMostOneWorker(t *testing.T) {
	workers, cinders := 3, 4
	if harness.Soak() {
		workers, cinders = 4, 6
	}
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "silent", edge)
	op := lab.StartOperator(t, fmt.Sprintf("--max-concurrent-reconciles=%d", workers)) // the default probes
	proxy, silent := deployBehindProxy(t, ns, "silent", cinders)
	lab.Register(t, "fine", edge)

	var hanging atomic.Bool
	var waiting atomic.Int32 // requests of workers without a response
	hanging.Store(true)
	proxy.Override(func(_ http.ResponseWriter, r *http.Request) bool {
		if !hanging.Load() {
			return false
		}
		if isFromWorker(r) {
			waiting.Add(1)
			defer waiting.Add(-1)
		}
		<-r.Context().Done()
		return true
	})
	changeImage(t, silent)
	fine := harness.Cinder(ns, "fine", "fine")
	lab.Deploy(t, fine)

	// Several workers may already wait when the operator notices the outage. It then cancels all
	// requests except one.
	began, served := time.Now(), time.Duration(0)
	most, held, last := int32(0), time.Duration(0), began
	var sawOne, sawSeveral int
	for time.Since(began) < 15*time.Second {
		n, now := waiting.Load(), time.Now()
		if most = max(most, n); n > 1 {
			held += now.Sub(last)
			sawSeveral++
		} else if n == 1 {
			sawOne++
		}
		last = now
		if served == 0 {
			current := &v1alpha1.Cinder{}
			lab.Hub.Get(t, keyOf(fine), current)
			if meta.IsStatusConditionTrue(current.Status.Conditions, v1alpha1.ConditionReady) {
				served = time.Since(began)
			}
		}
		<-time.After(50 * time.Millisecond)
	}
	lab.WaitReady(t, harness.ReadyTimeout, fine)
	t.Logf("of %d workers at most %d waited for the silent cluster, more than one for %s; the other cluster's Cinder was Ready after %s",
		workers, most, held.Round(100*time.Millisecond), served.Round(100*time.Millisecond))
	if most == 0 {
		t.Error("no worker waited for the silent cluster, so the test has tested nothing")
	}
	if sawSeveral > sawOne {
		t.Errorf("the silent cluster held several workers in %d samples, and a single one in only %d", sawSeveral, sawOne)
	}
	soak.AtMost(t, "freeing all workers but one", held, 4*time.Second)

	hanging.Store(false)
	proxy.Override(nil)
	for _, c := range silent {
		lab.WaitReady(t, harness.ReadyTimeout, c)
	}
	harness.Eventually(t, 30*time.Second, "the silent cluster is connected again", func(context.Context) error {
		if op.Scrape(t).Sum(targetMetric("up"), "cluster", "silent") != 1 {
			return errors.New("it is down")
		}
		return nil
	})
}

// The operator sees a slow cluster as connected and healthy. Only the queue stops this cluster from
// holding every worker.
func TestSlowCluster_LeavesWorkersToOthers(t *testing.T) {
	const workers, cinders, delay = 2, 4, 5 * time.Second
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "slow", edge)
	lab.StartOperator(t, fmt.Sprintf("--max-concurrent-reconciles=%d", workers))
	proxy, slow := deployBehindProxy(t, ns, "slow", cinders)
	lab.Register(t, "fine", edge)

	var waiting, most atomic.Int32
	proxy.Override(func(_ http.ResponseWriter, r *http.Request) bool {
		if !isFromWorker(r) {
			return false
		}
		n := waiting.Add(1)
		defer waiting.Add(-1)
		for old := most.Load(); n > old && !most.CompareAndSwap(old, n); old = most.Load() {
		}
		select {
		case <-time.After(delay):
		case <-r.Context().Done():
		}
		return false
	})
	changeImage(t, slow)
	waits := func(context.Context) error {
		if waiting.Load() == 0 {
			return errors.New("none does")
		}
		return nil
	}
	harness.Eventually(t, harness.ReadyTimeout, "a worker waits for the slow cluster", waits)
	fine := harness.Cinder(ns, "fine", "fine")
	lab.Deploy(t, fine)
	lab.WaitReady(t, harness.ReadyTimeout, fine)
	// Otherwise the slow cluster was done earlier, and the test has tested nothing.
	harness.Eventually(t, 10*time.Second, "a worker still waits for the slow cluster", waits)
	if n := most.Load(); n > workers/2 {
		t.Errorf("%d of %d workers waited for the slow cluster", n, workers)
	}
	proxy.Override(nil)
	for _, c := range slow {
		lab.WaitReady(t, harness.ReadyTimeout, c)
	}
}

// isFromWorker reports whether a worker sends the request. Watches, probes and reports have their own
// goroutines. They read the namespace kube-system, or use the proxy of a Service.
func isFromWorker(r *http.Request) bool {
	return strings.Contains(r.URL.Path, "/namespaces/") && !strings.HasSuffix(r.URL.Path, "/kube-system") &&
		!strings.Contains(r.URL.Path, "/proxy/") && !isWatch(r)
}

// deployBehindProxy registers edge-1 under another name through a proxy. It returns the proxy and
// Cinders that are Ready there.
func deployBehindProxy(t *testing.T, namespace, name string, cinders int) (*harness.Proxy, []*v1alpha1.Cinder) {
	t.Helper()
	edge := lab.Targets["edge-1"]
	proxy := edge.Proxy(t)
	lab.Register(t, name, edge, harness.With(proxy.Kubeconfig(t)))
	var out []*v1alpha1.Cinder
	for i := range cinders {
		c := harness.Cinder(namespace, fmt.Sprintf("%s-%d", name, i), name)
		lab.Deploy(t, c)
		out = append(out, c)
	}
	for _, c := range out {
		lab.WaitReady(t, harness.ReadyTimeout, c)
	}
	return proxy, out
}

// changeImage gives the operator work on each Cinder.
func changeImage(t *testing.T, cinders []*v1alpha1.Cinder) {
	t.Helper()
	for _, c := range cinders {
		harness.Change(t, lab.Hub, c, func(c *v1alpha1.Cinder) { c.Spec.Image.Tag = "2026.1-fixed" })
	}
}
