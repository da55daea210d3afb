// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pipeline

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"
)

// newFairQueue returns a queue in which the namespace of a resource is also its cluster.
func newFairQueue(t *testing.T, workers int) priorityqueue.PriorityQueue[mcreconcile.Request] {
	t.Helper()
	limiter := workqueue.DefaultTypedControllerRateLimiter[mcreconcile.Request]()
	q, ok := FairQueue(workers, func(key types.NamespacedName) (string, bool) { return key.Namespace, true })(t.Name(), limiter).(*fairQueue)
	if !ok {
		t.Fatal("it is no fair queue")
	}
	t.Cleanup(q.ShutDown)
	return q
}

func requestOf(cluster, name string) (req mcreconcile.Request) {
	req.NamespacedName = types.NamespacedName{Namespace: cluster, Name: name}
	return req
}

// next returns the next request for a free worker.
func next(t *testing.T, q priorityqueue.PriorityQueue[mcreconcile.Request]) mcreconcile.Request {
	t.Helper()
	got := make(chan mcreconcile.Request, 1)
	go func() {
		req, _, _ := q.GetWithPriority()
		got <- req
	}()
	select {
	case req := <-got:
		return req
	case <-time.After(time.Minute):
		t.Fatal("a free worker gets nothing")
		return mcreconcile.Request{}
	}
}

func TestFairQueue_LeavesWorkersForOtherClusters(t *testing.T) {
	for _, c := range []struct{ workers, taken int }{{2, 1}, {3, 2}, {4, 2}, {20, 10}} {
		t.Run(fmt.Sprintf("%d workers", c.workers), func(t *testing.T) {
			q := newFairQueue(t, c.workers)
			for i := range 2 * c.workers {
				q.AddWithOpts(priorityqueue.AddOpts{Priority: new(100 - i)}, requestOf("slow", fmt.Sprint(i)))
			}
			for i := range c.taken {
				if got, want := next(t, q), requestOf("slow", fmt.Sprint(i)); got != want {
					t.Fatalf("a worker gets %s, want %s", got, want)
				}
			}
			other := requestOf("other", "cinder")
			q.Add(other)
			if got := next(t, q); got != other {
				t.Errorf("the next worker gets %s, want %s", got, other)
			}
			q.Done(other)
			q.Done(requestOf("slow", "0"))
			if got, want := next(t, q), requestOf("slow", fmt.Sprint(c.taken)); got != want {
				t.Errorf("after a pass has ended, a worker gets %s, want %s", got, want)
			}
		})
	}
}

func TestFairQueue_ASingleWorkerServesEveryCluster(t *testing.T) {
	q := newFairQueue(t, 1)
	for _, req := range []mcreconcile.Request{requestOf("a", "1"), requestOf("a", "2"), requestOf("b", "1")} {
		q.Add(req)
		if got := next(t, q); got != req {
			t.Errorf("the worker gets %s, want %s", got, req)
		}
		q.Done(req)
	}
}

func TestFairQueue_LosesNoRequest(t *testing.T) {
	const workers, clusters, each = 4, 5, 200
	var left, ended sync.WaitGroup
	t.Cleanup(ended.Wait) // after the queue has shut down
	q := newFairQueue(t, workers)
	left.Add(clusters * each)
	var mu sync.Mutex
	seen := map[mcreconcile.Request]bool{}
	for range workers {
		ended.Go(func() {
			for {
				req, _, shutdown := q.GetWithPriority()
				if shutdown {
					return
				}
				mu.Lock()
				again := seen[req]
				seen[req] = true
				mu.Unlock()
				switch {
				case again:
					left.Done()
				case strings.HasSuffix(req.Name, "0"):
					q.AddRateLimited(req) // after a failed pass
				default:
					q.Add(req) // an event during the pass
				}
				q.Done(req)
			}
		})
	}
	for i := range each {
		for c := range clusters {
			q.Add(requestOf(fmt.Sprintf("cluster-%d", c), fmt.Sprint(i)))
		}
	}
	all := make(chan struct{})
	go func() {
		left.Wait()
		close(all)
	}()
	select {
	case <-all:
	case <-time.After(time.Minute):
		t.Error("requests are lost")
	}
}
