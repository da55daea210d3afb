// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/source"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

const (
	// watchTime is the time after which a watch is replaced, so that a dead connection is noticed.
	watchTime = 10 * time.Minute
	// goneAfter is how many requests in a row must find no kind CinderRollout before the known rollouts count as
	// deleted. One is not enough: an API server that has just started may not serve the kind yet.
	goneAfter = 60
)

type cinderQueue = workqueue.TypedRateLimitingInterface[mcreconcile.Request]

// follow keeps the snapshot current. The manager's cache cannot do that: it does not start while the hub lacks
// a kind, or while the operator may not read it, and both are normal during an update of the operator.
func (c *controller) follow(ctx context.Context) {
	logged, misses := "", 0
	for {
		err := c.listAndWatch(ctx)
		if ctx.Err() != nil {
			return
		}
		old := c.snapshot.Load()
		if misses++; !meta.IsNoMatchError(err) && !apierrors.IsNotFound(err) {
			misses = 0
		}
		hadNone := old == nil || len(old.sorted) == 0
		unread := old == nil || old.problem != ""
		missingWithoutRollouts := misses > 0 && hadNone
		switch {
		case misses >= goneAfter || missingWithoutRollouts:
			c.publish(ctx, &snapshot{problem: "the hub has no CustomResourceDefinition for CinderRollouts; an administrator must apply the CRDs of this version of the operator"})
		case apierrors.IsForbidden(err) && unread:
			c.publish(ctx, &snapshot{unknown: true, problem: fmt.Sprintf(
				"the operator may not read CinderRollouts in namespace %s; an administrator must apply the roles of this version of the operator", c.Namespace)})
		}
		// After any other error, the last snapshot stays valid.
		if err == nil {
			logged = ""
		} else if err.Error() != logged {
			logged = err.Error()
			c.log.Error(err, "cannot watch CinderRollouts, so changes that need a go-ahead wait; check that the CRDs and the roles are those of this version")
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(c.Retry):
		}
	}
}

func (c *controller) listAndWatch(ctx context.Context) error {
	listCtx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	list := &v1alpha1.CinderRolloutList{}
	if err := c.hub.List(listCtx, list, client.InNamespace(c.Namespace)); err != nil {
		return fmt.Errorf("list the CinderRollouts of namespace %s: %w", c.Namespace, err)
	}
	byName := map[string]*stored{}
	for i := range list.Items {
		byName[list.Items[i].Name] = newStored(&list.Items[i])
	}
	c.publish(ctx, newSnapshot(byName))

	watchCtx, cancel := context.WithTimeout(ctx, watchTime)
	defer cancel()
	w, err := c.hub.Watch(watchCtx, &v1alpha1.CinderRolloutList{},
		&client.ListOptions{Namespace: c.Namespace, Raw: &metav1.ListOptions{ResourceVersion: list.ResourceVersion}})
	if err != nil {
		return fmt.Errorf("watch the CinderRollouts of namespace %s: %w", c.Namespace, err)
	}
	defer w.Stop()
	for event := range w.ResultChan() {
		r, ok := event.Object.(*v1alpha1.CinderRollout)
		switch {
		case !ok:
			return nil // if the error lasts, the next list reports it
		case event.Type == watch.Deleted:
			delete(byName, r.Name)
		default:
			byName[r.Name] = newStored(r)
		}
		c.publish(ctx, newSnapshot(byName))
	}
	return nil
}

// publish gives the snapshot to the Gate, and enqueues the Cinders whose verdict changes.
func (c *controller) publish(ctx context.Context, next *snapshot) {
	old := c.snapshot.Swap(next)
	if old == nil {
		close(c.loaded)
	}
	c.wake()
	queue := c.queue.Load()
	if queue == nil {
		return // the Cinder controller has not started, and reconciles all Cinders when it does
	}
	cinders, err := c.cinders(ctx)
	if err != nil {
		return // the cache fails only while the operator stops
	}
	for _, cr := range cinders {
		if old == nil || verdictsDiffer(old, next, cr) {
			(*queue).Add(mcreconcile.Request{NamespacedName: client.ObjectKeyFromObject(cr)})
		}
	}
}

// verdictsDiffer reports whether the Cinder may act differently with the next snapshot.
func verdictsDiffer(old, next *snapshot, cr *v1alpha1.Cinder) bool {
	id := func(change *v1alpha1.ChangeStatus) string {
		if change.Waits() {
			return change.ID
		}
		return ""
	}
	change, update := id(cr.Status.Change), id(cr.Status.OperatorUpdate)
	if old.change(cr, change) != next.change(cr, change) {
		return true
	}
	was, is := old.operatorUpdate(cr, update), next.operatorUpdate(cr, update)
	if update == "" {
		return was.VolumeTest != is.VolumeTest
	}
	return was != is
}

// Source implements Gate.
func (c *controller) Source() source.TypedSource[mcreconcile.Request] {
	return source.TypedFunc[mcreconcile.Request](func(_ context.Context, queue cinderQueue) error {
		c.queue.Store(&queue)
		return nil
	})
}

// Change implements Gate.
func (c *controller) Change(ctx context.Context, cinder *v1alpha1.Cinder, id string) Verdict {
	return c.answer(ctx, func(s *snapshot) Verdict { return s.change(cinder, id) })
}

// OperatorUpdate implements Gate.
func (c *controller) OperatorUpdate(ctx context.Context, cinder *v1alpha1.Cinder, id string) Verdict {
	return c.answer(ctx, func(s *snapshot) Verdict { return s.operatorUpdate(cinder, id) })
}

// answer waits for the first list of rollouts. Otherwise each restart of the operator would briefly change the status of
// the Cinders.
func (c *controller) answer(ctx context.Context, verdict func(*snapshot) Verdict) Verdict {
	if c.snapshot.Load() == nil {
		select {
		case <-c.loaded:
		case <-ctx.Done():
		case <-time.After(time.Until(c.started().Add(requestTimeout))):
		}
	}
	if s := c.snapshot.Load(); s != nil {
		return verdict(s)
	}
	return Verdict{Unknown: true, Message: "the operator has not read the CinderRollouts yet; if this lasts, its log says why"}
}
