// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package probes

import (
	"context"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/source"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/clusters"
)

const (
	// probesPerNamespace limits the concurrent probes for one hub namespace on one cluster.
	// probesPerCluster limits those for all namespaces together. With these values, APIs that do
	// not answer in up to nine namespaces cannot delay the probes of another namespace.
	probesPerNamespace = 10
	probesPerCluster   = 100
)

// api identifies the server that a probe connects to. A change of any field makes a different one.
type api struct {
	cinder types.NamespacedName
	uid    types.UID
	target clusters.Target
	// namespace is that of the Service, on the target.
	namespace string
	// endpoint is that of the API, and token that of the reporter.
	endpoint, token string
	// tls says that the API serves HTTPS.
	tls bool
}

// poller asks one server of each Cinder in a separate goroutine, so that a server that does not
// answer does not block a reconcile worker. When the result changes, it requests a reconcile of the
// Cinder. R is the type of the result.
type poller[R any] struct {
	// ask asks a server once. It returns an error if the cluster did not answer.
	ask func(context.Context, api) (R, error)
	// store writes a result to the loop. It says whether the Cinder needs a pass, and how long the
	// loop pauses. The caller holds mu.
	store func(p *loop[R], found R) (changed bool, pause time.Duration)
	// retry is the pause after an error of ask.
	retry time.Duration

	perNamespace, perCluster semaphores

	mu     sync.Mutex      // guards the fields below; never held across a call
	life   context.Context // nil unless Start runs
	probed map[types.NamespacedName]*loop[R]
	queue  workqueue.TypedRateLimitingInterface[mcreconcile.Request]

	running sync.WaitGroup
}

// loop is a server that a poller asks. The lock of the poller guards it.
type loop[R any] struct {
	api
	// last is the last result; nil before the first.
	last *R
	// available counts the available Deployments on which the result depends.
	available int
	// availableAt is when that number last grew.
	availableAt time.Time
	// outdated says that a Deployment has become available since the last result.
	outdated bool
	stop     context.CancelFunc
	// now ends the pause before the next probe.
	now chan struct{}
}

func newPoller[R any](ask func(context.Context, api) (R, error), store func(*loop[R], R) (bool, time.Duration), retry time.Duration) *poller[R] {
	return &poller[R]{
		ask: ask, store: store, retry: retry, probed: map[types.NamespacedName]*loop[R]{},
		perNamespace: semaphores{limit: probesPerNamespace}, perCluster: semaphores{limit: probesPerCluster},
	}
}

// Start runs the probes until ctx ends. It implements manager.Runnable, and runs only on the
// leader.
func (h *poller[R]) Start(ctx context.Context) error {
	h.mu.Lock()
	h.life = ctx
	for _, p := range h.probed {
		h.run(p)
	}
	h.mu.Unlock()
	<-ctx.Done()
	h.mu.Lock()
	h.life = nil // a pass that still runs must not start probes
	h.mu.Unlock()
	h.running.Wait()
	return nil
}

// Changes returns a source that emits a Cinder when its result changes.
func (h *poller[R]) Changes() source.TypedSource[mcreconcile.Request] {
	return source.TypedFunc[mcreconcile.Request](func(_ context.Context, q workqueue.TypedRateLimitingInterface[mcreconcile.Request]) error {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.queue = q
		return nil
	})
}

// poll returns the last result of a server. The first call for a server starts its loop, with first as
// the result so far. When available grows, the loop asks at once, and the result is outdated until then.
func (h *poller[R]) poll(a api, first *R, available int) (last *R, outdated bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	p := h.probed[a.cinder]
	if p == nil || p.api != a {
		h.end(a.cinder)
		p = &loop[R]{api: a, last: first, available: available, availableAt: time.Now(), now: make(chan struct{}, 1)}
		h.probed[a.cinder] = p
		h.run(p)
	}
	if available > p.available {
		p.outdated, p.availableAt = true, time.Now()
		select {
		case p.now <- struct{}{}:
		default:
		}
	}
	p.available = available
	return p.last, p.outdated
}

// Forget stops the probes of a Cinder.
func (h *poller[R]) Forget(cinder types.NamespacedName) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.end(cinder)
}

// end stops the probes of a Cinder. The caller holds mu.
func (h *poller[R]) end(cinder types.NamespacedName) {
	if p := h.probed[cinder]; p != nil && p.stop != nil {
		p.stop()
	}
	delete(h.probed, cinder)
}

// run starts the probes of an API. The caller holds mu.
func (h *poller[R]) run(p *loop[R]) {
	if h.life == nil {
		return
	}
	ctx, stop := context.WithCancel(h.life)
	p.stop = stop
	h.running.Go(func() {
		defer stop()
		for ctx.Err() == nil {
			pause := h.probeOnce(ctx, p)
			select {
			case <-ctx.Done():
			case <-p.now:
			case <-time.After(pause):
			}
		}
	})
}

// probeOnce probes an API as soon as the limits allow it, and returns the pause before the next
// probe.
func (h *poller[R]) probeOnce(ctx context.Context, p *loop[R]) time.Duration {
	found, err := h.inTurn(ctx, p.api)
	if err != nil {
		// The cluster did not answer, so the state of the API is unknown. The registry checks the
		// cluster and reconciles its Cinders.
		log.FromContext(ctx).V(1).Info("The API was not probed", "cinder", p.cinder, "cause", err.Error())
		return h.retry
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	changed, pause := h.store(p, found)
	p.outdated = len(p.now) > 0
	if changed && h.queue != nil && ctx.Err() == nil {
		h.queue.Add(mcreconcile.Request{NamespacedName: p.cinder})
	}
	return pause
}

// inTurn probes an API within the limits. It acquires the semaphore of the namespace first. A probe
// that waits for the cluster then delays only probes of the same namespace and cluster.
func (h *poller[R]) inTurn(ctx context.Context, a api) (none R, _ error) {
	release, err := h.perNamespace.acquire(ctx, semaphoreKey{a.target.Name(), a.namespace})
	if err != nil {
		return none, err
	}
	defer release()
	releaseCluster, err := h.perCluster.acquire(ctx, semaphoreKey{cluster: a.target.Name()})
	if err != nil {
		return none, err
	}
	defer releaseCluster()
	return h.ask(ctx, a)
}
