// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mchandler "sigs.k8s.io/multicluster-runtime/pkg/handler"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/database"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/sharing"
	"c5c3.io/cinder-operator/controllers/pipeline"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/projection"
)

// request returns the request for a Cinder, which always lives on the hub.
func request(namespace, name string) reconcile.Request {
	return reconcile.Request{Namespace: namespace, Name: name}
}

// mapToParents enqueues the Cinder of a backend.
func mapToParents[T client.Object](parent func(T) string) mchandler.TypedEventHandlerFunc[client.Object, mcreconcile.Request] {
	return func(multicluster.ClusterName, cluster.Cluster) handler.TypedEventHandler[client.Object, mcreconcile.Request] {
		return handler.TypedEnqueueRequestsFromMapFunc(func(_ context.Context, obj client.Object) []mcreconcile.Request {
			o, ok := obj.(T)
			if !ok {
				return nil
			}
			return []mcreconcile.Request{{Request: request(o.GetNamespace(), parent(o))}}
		})
	}
}

// enqueuePredecessors enqueues the Cinders that name a Cinder as their successor.
func (r *Reconciler) enqueuePredecessors(multicluster.ClusterName, cluster.Cluster) handler.TypedEventHandler[client.Object, mcreconcile.Request] {
	return handler.TypedEnqueueRequestsFromMapFunc(func(ctx context.Context, successor client.Object) (reqs []mcreconcile.Request) {
		key := client.ObjectKeyFromObject(successor)
		var list v1alpha1.CinderList
		if err := r.env.Hub.List(ctx, &list, client.MatchingFields{indexSuccessor: key.String()}, client.UnsafeDisableDeepCopy); err != nil {
			log.FromContext(ctx).Error(err, "list the predecessors of a Cinder", "cinder", key)
		}
		for i := range list.Items {
			reqs = append(reqs, mcreconcile.Request{Request: request(list.Items[i].Namespace, list.Items[i].Name)})
		}
		return reqs
	})
}

// cindersOfCluster returns the Cinders whose children live on a cluster. The empty name stands for
// the hub.
func (r *Reconciler) cindersOfCluster(ctx context.Context, name string) []reconcile.Request {
	cinders, err := r.env.ListCinders(ctx, name, "", nil)
	if err != nil {
		log.FromContext(ctx).Error(err, "list the Cinders of a cluster", "cluster", name)
		return nil
	}
	var reqs []reconcile.Request
	for i := range cinders {
		reqs = append(reqs, request(cinders[i].Namespace, cinders[i].Name))
	}
	return reqs
}

// cindersOfObject returns the Cinders that an event on a cluster concerns. The object is a child,
// or something that Cinders read.
func (r *Reconciler) cindersOfObject(ctx context.Context, ev clusters.Event) []reconcile.Request {
	if partial, ok := ev.Object.(*metav1.PartialObjectMetadata); ok {
		var reqs []reconcile.Request
		for _, namespace := range pipeline.HubNamespaces(ctx, r.env.Hub, r.Namespace, ev.Cluster, partial.Namespace) {
			reqs = append(reqs, r.cindersReading(ctx, ev.Cluster, namespace, partial)...)
		}
		return reqs
	}
	if gvk := ev.Object.GetObjectKind().GroupVersionKind(); slices.Contains(References(r.Namespace), gvk) {
		return r.cindersReferencing(ctx, ev.Cluster, gvk, ev.Object.GetNamespace(), ev.Object.GetName())
	}
	if !r.concernsOwner(ev) {
		return nil
	}
	return r.owningCinder(ctx, ev)
}

// concernsOwner reports whether a pass can find something new after the event. Kubernetes changes
// the status of a Job or a Deployment several times before its pods run, and conditions show only
// some of these changes.
func (r *Reconciler) concernsOwner(ev clusters.Event) bool {
	if ev.Old == nil || pipeline.SpecOrMetadataChanged(ev.Old, ev.Object) {
		return true
	}
	switch is := ev.Object.(type) {
	case *batchv1.Job:
		was, ok := ev.Old.(*batchv1.Job)
		return !ok || jobs.StateOf(r.env, was) != jobs.StateOf(r.env, is)
	case *appsv1.Deployment:
		was, ok := ev.Old.(*appsv1.Deployment)
		return !ok || podstatus.ProgressOf(was, r.env.Now()) != podstatus.ProgressOf(is, r.env.Now()) || podstatus.ReplicaFailure(was) != podstatus.ReplicaFailure(is)
	}
	return true
}

// owningCinder returns the Cinder in the labels of a child.
func (r *Reconciler) owningCinder(ctx context.Context, ev clusters.Event) []reconcile.Request {
	kind, namespace, name, ok := projection.OwnerOf(ev)
	if !ok || kind != v1alpha1.KindCinder {
		return nil
	}
	// Labels can be wrong or stale, so check that the Cinder exists and uses this cluster.
	var cr v1alpha1.Cinder
	if err := r.env.Hub.Get(ctx, types.NamespacedName{Namespace: namespace, Name: name}, &cr, client.UnsafeDisableDeepCopy); err != nil || cr.TargetClusterName() != ev.Cluster {
		return nil
	}
	return []reconcile.Request{request(namespace, name)}
}

// cindersReferencing returns the Cinders that name an object of another operator, for example a
// database or a secret store. An object without a namespace can concern Cinders in all namespaces.
func (r *Reconciler) cindersReferencing(ctx context.Context, cluster string, gvk schema.GroupVersionKind, namespace, name string) []reconcile.Request {
	cinders, err := r.env.CindersRunningIn(ctx, cluster, namespace)
	if err != nil {
		log.FromContext(ctx).Error(err, "list the Cinders that name an object", "kind", gvk.Kind, "namespace", namespace, "name", name)
		return nil
	}
	var reqs []reconcile.Request
	for i := range cinders {
		cr := &cinders[i]
		if refersTo(cr, gvk, name) {
			reqs = append(reqs, request(cr.Namespace, cr.Name))
		}
	}
	return reqs
}

// cindersReading returns the Cinders in a namespace of the hub that read a Secret or ConfigMap, for
// themselves or for their backends.
func (r *Reconciler) cindersReading(ctx context.Context, cluster, namespace string, input *metav1.PartialObjectMetadata) []reconcile.Request {
	name := input.Name
	var parents []string
	var cinders []v1alpha1.Cinder
	var err error
	switch input.Kind {
	case "Secret":
		if cinders, err = r.env.ListCinders(ctx, cluster, namespace, client.MatchingFields{IndexSecretRefs: name}); err != nil {
			log.FromContext(ctx).Error(err, "list the Cinders that name a Secret", "namespace", namespace, "name", name)
		}
		parents = append(r.parentsReading(ctx, namespace, name), r.brokerSecrets.CindersReading(namespace, name)...)
	case "ConfigMap":
		if cinders, err = r.env.ListCinders(ctx, cluster, namespace, client.MatchingFields{IndexConfigMapRefs: name}); err != nil {
			log.FromContext(ctx).Error(err, "list the Cinders that name a ConfigMap", "namespace", namespace, "name", name)
		}
	}
	for _, parent := range parents {
		var cr v1alpha1.Cinder
		if r.env.Hub.Get(ctx, types.NamespacedName{Namespace: namespace, Name: parent}, &cr) == nil {
			cinders = append(cinders, cr)
		}
	}
	reqs := sets.New[reconcile.Request]()
	for i := range cinders {
		if cr := &cinders[i]; cr.TargetClusterName() == cluster && cr.TargetNamespace() == input.Namespace {
			reqs.Insert(request(namespace, cr.Name))
		}
	}
	return reqs.UnsortedList()
}

// parentsReading returns the Cinders of the backends whose key is in the Secret.
func (r *Reconciler) parentsReading(ctx context.Context, namespace, secret string) []string {
	in, field := client.InNamespace(namespace), client.MatchingFields{IndexSecretRefs: secret}
	var parents []string
	var backends v1alpha1.CinderBackendList
	if err := r.env.Hub.List(ctx, &backends, in, field); err != nil {
		log.FromContext(ctx).Error(err, "list the CinderBackends that name a Secret", "namespace", namespace, "name", secret)
	}
	for i := range backends.Items {
		parents = append(parents, backends.Items[i].Spec.CinderRef.Name)
	}
	var backups v1alpha1.CinderBackupBackendList
	if err := r.env.Hub.List(ctx, &backups, in, field); err != nil {
		log.FromContext(ctx).Error(err, "list the CinderBackupBackends that name a Secret", "namespace", namespace, "name", secret)
	}
	for i := range backups.Items {
		parents = append(parents, backups.Items[i].Spec.CinderRef.Name)
	}
	return parents
}

// enqueueSharingCinders enqueues the Cinders that share a connection which another Cinder starts or
// stops to use, and those on a MariaDB of which it needs more or fewer connections. They get a low
// priority, because only a message changes: one user can share a connection between hundreds of
// Cinders, and the Cinders of others must not wait for all of them.
func (r *Reconciler) enqueueSharingCinders(multicluster.ClusterName, cluster.Cluster) handler.TypedEventHandler[client.Object, mcreconcile.Request] {
	type queue = workqueue.TypedRateLimitingInterface[mcreconcile.Request]
	add := func(q queue, keys []client.ObjectKey) {
		for _, key := range keys {
			q.(priorityqueue.PriorityQueue[mcreconcile.Request]).AddWithOpts(
				priorityqueue.AddOpts{Priority: new(handler.LowPriority)},
				mcreconcile.Request{Request: request(key.Namespace, key.Name)})
		}
	}
	wake := func(ctx context.Context, q queue, was, is client.Object) {
		cr, ok := is.(*v1alpha1.Cinder)
		former, formerOK := was.(*v1alpha1.Cinder)
		if !ok || !formerOK {
			return
		}
		add(q, database.CindersToRecount(ctx, r.env, former, cr))
		changed := sets.List(sets.New(sharing.Active(former)...).SymmetricDifference(sets.New(sharing.Active(cr)...)))
		if len(changed) == 0 {
			return
		}
		keys, err := sharing.Others(ctx, r.env.Hub, cr, changed...)
		if err != nil {
			log.FromContext(ctx).Error(err, "wake the Cinders that share something", "cinder", client.ObjectKeyFromObject(cr))
		}
		// Wake cr, too. It may have missed changes of other Cinders before its new connections
		// reached the cache.
		shares := len(keys) > 0
		concerned := shares || sharing.Warned(cr)
		if concerned && len(sharing.Active(cr)) > 0 {
			keys = append(keys, client.ObjectKeyFromObject(cr))
		}
		add(q, keys)
	}
	return handler.TypedFuncs[client.Object, mcreconcile.Request]{
		// A new Cinder has no connections yet, and a restart of the operator reconciles all
		// Cinders.
		UpdateFunc: func(ctx context.Context, e event.TypedUpdateEvent[client.Object], q queue) {
			wake(ctx, q, e.ObjectOld, e.ObjectNew)
		},
		DeleteFunc: func(ctx context.Context, e event.TypedDeleteEvent[client.Object], q queue) {
			wake(ctx, q, e.Object, &v1alpha1.Cinder{})
		},
	}
}
