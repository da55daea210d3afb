// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package probes

import (
	"net/http"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/manager"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

// Prober probes the health of the API of each Cinder.
type Prober struct {
	*poller[probe]
	http      *http.Client
	inCluster bool
	// ttl is the pause after a successful probe. soon is the pause while the Deployment is available
	// but the Service has no endpoints yet.
	ttl, soon time.Duration
}

var _ manager.Runnable = (*Prober)(nil)

// New returns a Prober. Add it to the manager. inCluster says that the operator runs on the hub.
func New(i pass.Intervals, inCluster bool) *Prober {
	h := &Prober{http: newProbeClient(), inCluster: inCluster, ttl: i.HealthCheckTTL, soon: i.NextPass}
	h.poller = newPoller(h.probeAPI, h.storeProbe, i.HealthCheck)
	return h
}

// result returns the result of the last probe of an API, or nil before the first probe has ended.
//
// healthy says that the condition of the Cinder reports a healthy API. After a restart of the
// operator, this is the result until the first probe has ended. available says that the Deployment
// of the API is available.
func (h *Prober) result(a api, healthy, available bool) *probe {
	var first *probe
	if healthy {
		first = &probe{}
	}
	deployments := 0
	if available {
		deployments = 1
	}
	last, _ := h.poll(a, first, deployments)
	return last
}

func (h *Prober) storeProbe(p *loop[probe], found probe) (changed bool, pause time.Duration) {
	changed, p.last = p.last == nil || *p.last != found, &found
	switch {
	case found.reason == "":
		return changed, h.ttl
	case found.reason == v1alpha1.ReasonEndpointNotReady && p.available > 0:
		return changed, h.soon
	}
	return changed, h.retry
}
