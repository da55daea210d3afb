// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package satellite

import (
	"context"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/pipeline"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/projection"
)

// Field indexes of the hub's cache.
const (
	indexCinderRef        = "spec.cinderRef.name"
	indexTargetClusterRef = "spec.targetClusterRef.name"
	indexSecretRefs       = "spec.secretRefs.name"
)

// satellitesOfCinder lists the satellites of a Cinder.
func (r *reconciler) satellitesOfCinder(ctx context.Context, namespace, cinder string) []satellite {
	return r.listSatellites(ctx, client.InNamespace(namespace), client.MatchingFields{indexCinderRef: cinder})
}

func (r *reconciler) listSatellites(ctx context.Context, opts ...client.ListOption) (found []satellite) {
	list := r.kind.list()
	var items []runtime.Object
	err := r.Client.List(ctx, list, opts...)
	if err == nil {
		items, err = meta.ExtractList(list)
	}
	if err != nil {
		// The read goes to the cache and fails only while the process stops.
		log.FromContext(ctx).Error(err, "list satellites", "kind", r.kind.name)
	}
	for _, item := range items {
		found = append(found, satelliteOf(item))
	}
	return found
}

// requestsForCluster returns the satellites of all Cinders whose children live on a cluster. The
// empty name stands for the hub.
func (r *reconciler) requestsForCluster(ctx context.Context, cluster string) []reconcile.Request {
	cinders := &v1alpha1.CinderList{}
	var opts []client.ListOption
	if cluster != "" {
		opts = append(opts, client.MatchingFields{indexTargetClusterRef: cluster})
	}
	if err := r.Client.List(ctx, cinders, opts...); err != nil {
		log.FromContext(ctx).Error(err, "list the Cinders of a cluster", "cluster", cluster)
		return nil
	}
	var out []reconcile.Request
	for i := range cinders.Items {
		if c := &cinders.Items[i]; c.TargetClusterName() == cluster {
			out = append(out, requests(r.satellitesOfCinder(ctx, c.Namespace, c.Name))...)
		}
	}
	return out
}

// requestsForEvent returns the satellites that a change on a cluster concerns: those whose
// configuration a Deployment mounts, or whose key a Secret holds.
func (r *reconciler) requestsForEvent(ctx context.Context, ev clusters.Event) []reconcile.Request {
	switch o := ev.Object.(type) {
	case *appsv1.Deployment:
		if ev.Old != nil && !pipeline.SpecOrMetadataChanged(ev.Old, ev.Object) {
			return nil // only the pod template says which configuration the service has
		}
		return r.requestsForChild(ctx, ev, func(_ string, s satellite) bool {
			return slices.ContainsFunc(s.service.All(), func(replica render.Replica) bool { return replica.Name() == o.Name })
		})
	case *corev1.Secret:
		return r.requestsForChild(ctx, ev, func(cinder string, s satellite) bool {
			return strings.HasPrefix(o.Name, r.kind.revisionBase(cinder, s.GetName())+"-")
		})
	case *metav1.PartialObjectMetadata:
		if o.Kind == "Secret" && o.GroupVersionKind().Group == "" {
			return r.requestsForSecret(ctx, ev)
		}
	}
	return nil
}

// requestsForChild returns the satellites that a change of a child concerns.
func (r *reconciler) requestsForChild(ctx context.Context, ev clusters.Event, concerns func(cinder string, s satellite) bool) []reconcile.Request {
	owner, namespace, name, ok := projection.OwnerOf(ev)
	if !ok || owner != v1alpha1.KindCinder || !r.cinderRunsBeside(ctx, namespace, name, ev) {
		return nil
	}
	return requests(slices.DeleteFunc(r.satellitesOfCinder(ctx, namespace, name), func(s satellite) bool { return !concerns(name, s) }))
}

func (r *reconciler) requestsForSecret(ctx context.Context, ev clusters.Event) []reconcile.Request {
	var touched []satellite
	for _, namespace := range pipeline.HubNamespaces(ctx, r.Client, r.Namespace, ev.Cluster, ev.Object.GetNamespace()) {
		for _, s := range r.listSatellites(ctx, client.InNamespace(namespace), client.MatchingFields{indexSecretRefs: ev.Object.GetName()}) {
			if r.cinderRunsBeside(ctx, namespace, s.cinder, ev) {
				touched = append(touched, s)
			}
		}
	}
	return requests(touched)
}

// cinderRunsBeside reports whether the Cinder exists, and runs in the cluster and namespace of the event's
// object. Labels elsewhere can claim anything, so those events are ignored.
func (r *reconciler) cinderRunsBeside(ctx context.Context, namespace, name string, ev clusters.Event) bool {
	parent := &v1alpha1.Cinder{}
	if err := r.Client.Get(ctx, types.NamespacedName{Namespace: namespace, Name: name}, parent); err != nil {
		return false
	}
	return parent.TargetClusterName() == ev.Cluster && parent.TargetNamespace() == ev.Object.GetNamespace()
}

func requests(found []satellite) []reconcile.Request {
	out := make([]reconcile.Request, 0, len(found))
	for _, s := range found {
		out = append(out, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(s)})
	}
	return out
}
