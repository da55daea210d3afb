// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"net/http"
	"sync"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/internal/report"
)

// health responds to probes of the API, because no pods run here. All other calls reach the real
// target.
type health struct {
	mu      sync.Mutex
	answers map[string]clusters.ServiceResponse
	passes  map[string]int
}

func newHealth() *health {
	return &health{answers: map[string]clusters.ServiceResponse{}, passes: map[string]int{}}
}

func (h *health) set(namespace string, resp clusters.ServiceResponse) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.answers[namespace] = resp
}

func (h *health) answer(namespace string) clusters.ServiceResponse {
	h.mu.Lock()
	defer h.mu.Unlock()
	if resp, ok := h.answers[namespace]; ok {
		return resp
	}
	return clusters.ServiceResponse{StatusCode: http.StatusOK, Body: []byte("OK")}
}

// begun returns the number of passes that have started in a namespace. Each pass resolves the
// cluster first.
func (h *health) begun(namespace string) int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.passes[namespace]
}

type probedRegistry struct {
	*clusters.Registry
	health *health
}

func (r *probedRegistry) Resolve(ctx context.Context, cr *v1alpha1.Cinder) (clusters.Target, error) {
	r.health.mu.Lock()
	r.health.passes[cr.Namespace]++
	r.health.mu.Unlock()
	return r.probed(r.Registry.Resolve(ctx, cr))
}

func (r *probedRegistry) ResolveForDeletion(ctx context.Context, ref *v1alpha1.TargetClusterRefSpec, ns string) (clusters.Target, error) {
	return r.probed(r.Registry.ResolveForDeletion(ctx, ref, ns))
}

func (r *probedRegistry) probed(t clusters.Target, err error) (clusters.Target, error) {
	if err != nil {
		return nil, err
	}
	return probedTarget{Target: t, health: r.health}, nil
}

// probedTarget is comparable: the same connection is the same target.
type probedTarget struct {
	clusters.Target
	health *health
}

func (t probedTarget) ServiceProxy(_ context.Context, req clusters.ServiceRequest) (clusters.ServiceResponse, error) {
	if req.Path == report.Path {
		return t.health.answer(req.Namespace + report.Path), nil
	}
	return t.health.answer(req.Namespace), nil
}
