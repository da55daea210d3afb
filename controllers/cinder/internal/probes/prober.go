// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package probes

import (
	"context"
	"net/http"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

const (
	// probesPerNamespace limits the concurrent probes for one hub namespace on one cluster.
	// probesPerCluster limits those for all namespaces together. With these values, APIs that do
	// not answer in up to nine namespaces cannot delay the probes of another namespace.
	probesPerNamespace = 10
	probesPerCluster   = 100
)

// api identifies the API that a health probe connects to. A new UID of the Cinder, a new cluster
// and a new endpoint each make a different API.
type api struct {
	cinder   types.NamespacedName
	uid      types.UID
	target   clusters.Target
	endpoint string
}

// Prober probes the API of each Cinder in a separate goroutine, so that an API that does not
// answer does not block a reconcile worker. When the result changes, it requests a reconcile of the
// Cinder.
type Prober struct {
	// ask probes an API once. It returns an error if the cluster did not answer.
	ask       func(context.Context, api) (probe, error)
	http      *http.Client
	inCluster bool
	// retry is the pause after a failed probe, and ttl the pause after a successful one. soon is
	// the pause while the Deployment is available but the Service has no endpoints yet.
	retry, ttl, soon time.Duration

	perNamespace, perCluster semaphores

	mu     sync.Mutex      // guards the fields below; never held across a call
	life   context.Context // nil unless Start runs
	probed map[types.NamespacedName]*probedAPI
	queue  workqueue.TypedRateLimitingInterface[mcreconcile.Request]

	running sync.WaitGroup
}

var _ manager.Runnable = (*Prober)(nil)

// probedAPI is an API with a running probe loop. The lock of Prober guards it.
type probedAPI struct {
	api
	// last is the result of the last probe; nil before the first.
	last *probe
	// available says that the Deployment of the API is available.
	available bool
	stop      context.CancelFunc
	// now ends the pause before the next probe.
	now chan struct{}
}

// New returns a Prober. Add it to the manager. inCluster says that the operator runs on the hub.
func New(i pass.Intervals, inCluster bool) *Prober {
	h := &Prober{
		http: newProbeClient(), inCluster: inCluster, retry: i.HealthCheck, ttl: i.HealthCheckTTL, soon: i.NextPass,
		perNamespace: semaphores{limit: probesPerNamespace}, perCluster: semaphores{limit: probesPerCluster},
		probed: map[types.NamespacedName]*probedAPI{},
	}
	h.ask = h.probeAPI
	return h
}

// Start runs the probes until ctx ends. It implements manager.Runnable, and runs only on the
// leader.
func (h *Prober) Start(ctx context.Context) error {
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

// Changes returns a source that emits a Cinder when the probe result of its API changes.
func (h *Prober) Changes() source.TypedSource[mcreconcile.Request] {
	return source.TypedFunc[mcreconcile.Request](func(_ context.Context, q workqueue.TypedRateLimitingInterface[mcreconcile.Request]) error {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.queue = q
		return nil
	})
}

// result returns the result of the last probe of an API, or nil before the first probe has ended.
// The first call for an API starts its probes.
//
// healthy says that the condition of the Cinder reports a healthy API. After a restart of the
// operator, this is the result until the first probe has ended. available says that the Deployment
// of the API is available. When it becomes available, result starts a probe at once.
func (h *Prober) result(a api, healthy, available bool) *probe {
	h.mu.Lock()
	defer h.mu.Unlock()
	p := h.probed[a.cinder]
	if p == nil || p.api != a {
		h.end(a.cinder)
		p = &probedAPI{api: a, available: available, now: make(chan struct{}, 1)}
		if healthy {
			p.last = &probe{}
		}
		h.probed[a.cinder] = p
		h.run(p)
	}
	if available && !p.available {
		select {
		case p.now <- struct{}{}:
		default:
		}
	}
	p.available = available
	return p.last
}

// Forget stops the probes of a Cinder.
func (h *Prober) Forget(cinder types.NamespacedName) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.end(cinder)
}

// end stops the probes of a Cinder. The caller holds mu.
func (h *Prober) end(cinder types.NamespacedName) {
	if p := h.probed[cinder]; p != nil && p.stop != nil {
		p.stop()
	}
	delete(h.probed, cinder)
}

// run starts the probes of an API. The caller holds mu.
func (h *Prober) run(p *probedAPI) {
	if h.life == nil {
		return
	}
	ctx, stop := context.WithCancel(h.life)
	p.stop = stop
	h.running.Go(func() {
		defer stop()
		for ctx.Err() == nil {
			pause := time.NewTimer(h.probeOnce(ctx, p))
			select {
			case <-ctx.Done():
			case <-p.now:
			case <-pause.C:
			}
			pause.Stop()
		}
	})
}

// probeOnce probes an API as soon as the limits allow it, and returns the pause before the next
// probe.
func (h *Prober) probeOnce(ctx context.Context, p *probedAPI) time.Duration {
	found, err := h.inTurn(ctx, p.api)
	if err != nil {
		// The cluster did not answer, so the state of the API is unknown. The registry checks the
		// cluster and reconciles its Cinders.
		log.FromContext(ctx).V(1).Info("The API was not probed", "cinder", p.cinder, "cause", err.Error())
		return h.retry
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if p.last == nil || *p.last != found {
		p.last = &found
		if h.queue != nil && ctx.Err() == nil {
			h.queue.Add(mcreconcile.Request{Request: reconcile.Request{NamespacedName: p.cinder}})
		}
	}
	switch {
	case found.reason == "":
		return h.ttl
	case found.reason == v1alpha1.ReasonEndpointNotReady && p.available:
		return h.soon
	}
	return h.retry
}

// inTurn probes an API within the limits. It acquires the semaphore of the namespace first. A probe
// that waits for the cluster then delays only probes of the same namespace and cluster.
func (h *Prober) inTurn(ctx context.Context, a api) (probe, error) {
	release, err := h.perNamespace.acquire(ctx, semaphoreKey{a.target.Name(), a.cinder.Namespace})
	if err != nil {
		return probe{}, err
	}
	defer release()
	releaseCluster, err := h.perCluster.acquire(ctx, semaphoreKey{cluster: a.target.Name()})
	if err != nil {
		return probe{}, err
	}
	defer releaseCluster()
	return h.ask(ctx, a)
}
