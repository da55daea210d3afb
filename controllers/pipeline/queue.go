// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pipeline

import (
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"
)

// FairQueue returns the constructor of a queue for a controller that serves several clusters. A
// cluster gets at most half of the workers: otherwise one that answers slowly would soon hold all
// of them. workers is the number of workers of the controller. cluster returns the cluster on which
// the controller works for a resource.
func FairQueue(workers int, cluster func(types.NamespacedName) (string, bool)) func(string, workqueue.TypedRateLimiter[mcreconcile.Request]) workqueue.TypedRateLimitingInterface[mcreconcile.Request] {
	return func(controller string, limiter workqueue.TypedRateLimiter[mcreconcile.Request]) workqueue.TypedRateLimitingInterface[mcreconcile.Request] {
		return &fairQueue{
			PriorityQueue: priorityqueue.New(controller, func(o *priorityqueue.Opts[mcreconcile.Request]) { o.RateLimiter = limiter }),
			workers:       workers, cluster: cluster,
			running: map[mcreconcile.Request]string{}, held: map[string][]prioritizedRequest{},
		}
	}
}

type fairQueue struct {
	priorityqueue.PriorityQueue[mcreconcile.Request]
	workers int
	cluster func(types.NamespacedName) (string, bool)

	mu sync.Mutex // guards the fields below
	// running holds the requests on which workers work, with their clusters.
	running map[mcreconcile.Request]string
	// held holds, for each cluster, the requests that wait until it may take another worker, in
	// the order in which they came. Done is not called for them before that, so PriorityQueue does
	// not return them again.
	held map[string][]prioritizedRequest
}

type prioritizedRequest struct {
	mcreconcile.Request
	priority int
}

// GetWithPriority waits for a request whose cluster may take another worker.
func (q *fairQueue) GetWithPriority() (mcreconcile.Request, int, bool) {
	for {
		req, priority, shutdown := q.PriorityQueue.GetWithPriority()
		if shutdown || q.take(prioritizedRequest{req, priority}) {
			return req, priority, shutdown
		}
	}
}

// take gives a request to a worker, or holds it and returns false.
func (q *fairQueue) take(r prioritizedRequest) bool {
	cluster, _ := q.cluster(r.NamespacedName)
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.hasWorkerFor(cluster) {
		q.running[r.Request] = cluster
		return true
	}
	// At least one other worker works on this cluster: otherwise hasWorkerFor would have returned true. Done
	// releases the request when that worker has finished.
	q.held[cluster] = append(q.held[cluster], r)
	return false
}

// hasWorkerFor reports whether a cluster may take another worker: more workers must be free than already
// work on this cluster. So other clusters always find a free worker. The caller holds mu.
func (q *fairQueue) hasWorkerFor(cluster string) bool {
	taken := 0
	for _, c := range q.running {
		if c == cluster {
			taken++
		}
	}
	return taken < q.workers-len(q.running)
}

// Done ends a pass. It puts the requests that may run now back into the queue.
func (q *fairQueue) Done(req mcreconcile.Request) {
	q.PriorityQueue.Done(req)
	for _, r := range q.release(req) {
		q.AddWithOpts(priorityqueue.AddOpts{Priority: &r.priority}, r.Request)
		q.PriorityQueue.Done(r.Request)
	}
}

// release returns the next request of each cluster that may now take another worker.
func (q *fairQueue) release(ended mcreconcile.Request) (next []prioritizedRequest) {
	q.mu.Lock()
	defer q.mu.Unlock()
	delete(q.running, ended)
	for cluster, held := range q.held {
		if !q.hasWorkerFor(cluster) {
			continue
		}
		first := slices.MaxFunc(held, func(a, b prioritizedRequest) int { return a.priority - b.priority })
		next = append(next, first)
		if q.held[cluster] = slices.DeleteFunc(held, func(r prioritizedRequest) bool { return r == first }); len(q.held[cluster]) == 0 {
			delete(q.held, cluster)
		}
	}
	return next
}
