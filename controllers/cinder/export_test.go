// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/lru"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
)

// RunPass runs a pass over cr in memory, without storing its status. It returns the requeue
// interval.
func RunPass(ctx context.Context, mgr mcmanager.Manager, opts Options, cr *v1alpha1.Cinder) (time.Duration, error) {
	opts.Registerer, opts.Recorder = prometheus.NewRegistry(), events.NewFakeRecorder(100)
	r, err := newReconciler(mgr, opts)
	if err != nil {
		return 0, err
	}
	p := &Pass{Cinder: cr, storedConditions: slices.Clone(cr.Status.Conditions), events: &eventBuffer{}}
	p.Target, err = r.resolveTarget(ctx, cr)
	res, err := r.reconcileNormal(ctx, p, err)
	return res.RequeueAfter, err
}

// EnsureJob creates the Job of an intent. It returns nil while the old Job still exists.
var EnsureJob = ensureJob

// CinderIsDeleted reports whether a pass would create no Job for a backend, because the Cinder is
// deleted. The copy cr may be outdated.
func CinderIsDeleted(ctx context.Context, live client.Reader, cr *v1alpha1.Cinder) (bool, error) {
	return old((&Reconciler{apiReader: live}).checkCinderNotDeleted(ctx, cr))
}

// Detach continues the detach of a backend, as a pass over b does. It reports whether b was
// outdated.
func Detach(ctx context.Context, hub client.Client, recorder events.EventRecorder, p *Pass, b *v1alpha1.CinderBackend) (bool, error) {
	m, err := newMetrics(prometheus.NewRegistry())
	if err != nil {
		return false, err
	}
	r := &Reconciler{Options: Options{Recorder: recorder}, hub: hub, apiReader: hub, metrics: m, deferredNotes: newDeferredNotes(), jobFailures: lru.New(1), now: time.Now}
	_, _, err = r.detachBackend(ctx, p, b)
	return old(err)
}

// CountVolumes counts the volumes of a backend that is being deleted.
func CountVolumes(ctx context.Context, hub client.Client, p *Pass, b *v1alpha1.CinderBackend) error {
	r := &Reconciler{hub: hub, apiReader: hub, jobFailures: lru.New(1), now: time.Now}
	_, err := r.countVolumes(ctx, p, b)
	return err
}

// old reports whether an error only means that a copy was outdated.
func old(err error) (bool, error) {
	var stale *staleError
	if errors.As(err, &stale) {
		return true, nil
	}
	return false, err
}

// AddIndexes registers the field indexes with a cache.
var AddIndexes = addIndexes

// CindersOfObject maps an event to the Cinders on the hub.
func CindersOfObject(ctx context.Context, hub client.Client, ev clusters.Event) []reconcile.Request {
	return (&Reconciler{hub: hub, brokerSecrets: newBrokerSecrets()}).cindersOfObject(ctx, ev)
}

// ConcernsOwner reports whether an event of a child starts a pass over its Cinder.
func ConcernsOwner(now time.Time, ev clusters.Event) bool {
	r := &Reconciler{now: func() time.Time { return now }}
	r.Intervals = r.Intervals.withDefaults()
	return r.concernsOwner(ev)
}

// WakeSharing enqueues the Cinders that shared a connection with the deleted cr.
func WakeSharing(ctx context.Context, hub client.Client, q workqueue.TypedRateLimitingInterface[mcreconcile.Request], cr *v1alpha1.Cinder) {
	(&Reconciler{hub: hub}).enqueueSharingCinders("", nil).Delete(ctx, event.TypedDeleteEvent[client.Object]{Object: cr}, q)
}

// WakeSharingAfterUpdate enqueues the Cinders that are affected by a change of connections.
func WakeSharingAfterUpdate(ctx context.Context, hub client.Client, q workqueue.TypedRateLimitingInterface[mcreconcile.Request], was, is *v1alpha1.Cinder) {
	(&Reconciler{hub: hub}).enqueueSharingCinders("", nil).Update(ctx, event.TypedUpdateEvent[client.Object]{ObjectOld: was, ObjectNew: is}, q)
}

// SharedVhostNote is the start of the warning about a shared virtual host.
var SharedVhostNote = exclusiveVhost.note

// NFSDriverFault returns why the cluster of a pass cannot mount NFS exports.
func NFSDriverFault(ctx context.Context, p *Pass) string { return p.nfsDriverFault(ctx) }

// RegisterStateMetrics registers the metrics of conditions that are not True.
var RegisterStateMetrics = registerStateMetrics
