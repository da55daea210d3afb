// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"
)

const (
	// CauseStarting means that the state of the cluster is not known yet.
	//
	// Deprecated: Use CauseNotKnownYet.
	CauseStarting = CauseNotKnownYet
	// CauseNotPermitted means that allowedNamespaces does not admit the namespace.
	//
	// Deprecated: Use CauseNamespaceNotAllowed.
	CauseNotPermitted = CauseNamespaceNotAllowed
)

// BoundCalls gives every call that uses cfg a deadline. cfg.Host must be set.
//
// Deprecated: Use WrapHubTransport.
func BoundCalls(cfg *rest.Config, t Timing) {
	// The only error is an invalid address, which the caller gets when it creates a client.
	_ = WrapHubTransport(cfg, t)
}

// IsStandIn reports whether uid is a hash of server address and CA.
//
// Deprecated: Use IsFallbackUID.
func IsStandIn(uid types.UID) bool { return IsFallbackUID(uid) }

// SameCluster reports whether uid identifies the cluster t.
//
// Deprecated: Use Target.HasUID.
func SameCluster(t Target, uid types.UID) bool { return t.HasUID(uid) }

// Reference returns an object that a custom resource names but does not own.
//
// Deprecated: Use Inputs.Reference.
func Reference(ctx context.Context, t Target, gvk schema.GroupVersionKind, key types.NamespacedName) (*unstructured.Unstructured, error) {
	return t.Inputs().Reference(ctx, gvk, key)
}

// Changes returns a source of the changes of clusters.
//
// Deprecated: Use ClusterSource.
func (r *Registry) Changes(mapFn func(ctx context.Context, cluster string) []reconcile.Request) source.TypedSource[mcreconcile.Request] {
	return r.ClusterSource(mapFn)
}

// Objects returns a source of the changes of objects.
//
// Deprecated: Use ObjectSource.
func (r *Registry) Objects(mapFn func(ctx context.Context, ev Event) []reconcile.Request) source.TypedSource[mcreconcile.Request] {
	return r.ObjectSource(mapFn)
}

// Recount updates the watched namespaces of a cluster.
//
// Deprecated: Use NamespacesChanged.
func (r *Registry) Recount(cluster string) { r.NamespacesChanged(cluster) }

// Hub returns the hub, or nil with Options.WithoutHubWorkloads. Cached reads fail before Start.
//
// Deprecated: Use Resolve with a nil reference.
func (r *Registry) Hub() Target {
	if r.opts.WithoutHubWorkloads {
		return nil
	}
	return r.hub
}

// SetRecorder replaces the recorder of events on registrations. Call it before Start.
//
// Deprecated: Use Options.Recorder.
func (r *Registry) SetRecorder(to events.EventRecorder) { r.opts.Recorder = to }
