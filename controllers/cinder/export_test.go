// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/metrics"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/probes"
)

// RunPass runs a pass over cr in memory, without storing its status. It returns the requeue
// interval.
func RunPass(ctx context.Context, mgr mcmanager.Manager, opts Options, cr *v1alpha1.Cinder) (time.Duration, error) {
	opts.Registerer, opts.Recorder = prometheus.NewRegistry(), events.NewFakeRecorder(100)
	r, err := newReconciler(mgr, opts)
	if err != nil {
		return 0, err
	}
	// The pause holds only the operator of the suite.
	delete(cr.Annotations, v1alpha1.AnnotationPaused)
	p := r.env.NewPass(cr, nil)
	if p.Target, err = r.resolveTarget(ctx, cr); err != nil {
		res, err := r.endPass(ctx, p, err)
		return res.RequeueAfter, err
	}
	res, err := r.reconcileNormal(ctx, p, r.newSteps())
	return res.RequeueAfter, err
}

// AddIndexes registers the field indexes with a cache.
var AddIndexes = addIndexes

// CindersOfObject maps an event to the Cinders on the hub.
func CindersOfObject(ctx context.Context, hub client.Client, ev clusters.Event) []reconcile.Request {
	return (&Reconciler{env: &pass.Env{Hub: hub}}).cindersOfObject(ctx, ev)
}

// ConcernsOwner reports whether an event of a child starts a pass over its Cinder.
func ConcernsOwner(now time.Time, ev clusters.Event) bool {
	r := &Reconciler{env: &pass.Env{Now: func() time.Time { return now }, Intervals: withDefaults(Intervals{})}}
	return r.concernsOwner(ev)
}

// WakeSharing enqueues the Cinders that shared a connection with the deleted cr.
func WakeSharing(ctx context.Context, hub client.Client, q workqueue.TypedRateLimitingInterface[mcreconcile.Request], cr *v1alpha1.Cinder) {
	(&Reconciler{env: &pass.Env{Hub: hub}}).enqueueSharingCinders("", nil).Delete(ctx, event.TypedDeleteEvent[client.Object]{Object: cr}, q)
}

// WakeSharingAfterUpdate enqueues the Cinders that are affected by a change of connections.
func WakeSharingAfterUpdate(ctx context.Context, hub client.Client, q workqueue.TypedRateLimitingInterface[mcreconcile.Request], was, is *v1alpha1.Cinder) {
	(&Reconciler{env: &pass.Env{Hub: hub}}).enqueueSharingCinders("", nil).Update(ctx, event.TypedUpdateEvent[client.Object]{ObjectOld: was, ObjectNew: is}, q)
}

// RegisterStateMetrics registers the metrics of conditions that are not True.
func RegisterStateMetrics(to prometheus.Registerer, hub client.Reader, elected <-chan struct{}, targetClusters bool) error {
	reports := probes.NewReports(probes.New(pass.Intervals{}, false))
	return metrics.RegisterState(to, hub, reports, elected, targetClusters)
}
