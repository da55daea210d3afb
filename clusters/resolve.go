// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters/internal/remote"
	"c5c3.io/cinder-operator/clusters/target"
)

// Resolver is the part of a Registry that ResolveCinder needs.
type Resolver interface {
	Resolve(ctx context.Context, ref *v1alpha1.TargetClusterRefSpec, hubNamespace string) (Target, error)
}

// ResolveCinder returns the cluster of a Cinder and its backends. A registry without the method
// ResolveNamespace allows neither a namespaced reference nor another target namespace, because it
// would ignore them.
func ResolveCinder(ctx context.Context, registry Resolver, cr *v1alpha1.Cinder) (Target, error) {
	on, err := resolveByNamespaces(ctx, registry, cr)
	if r, ok := registry.(interface {
		ResolveInstalled(ctx context.Context, cr *v1alpha1.Cinder) (Target, error)
	}); ok && errors.Is(err, target.ErrNoAllowedNamespaces) {
		return r.ResolveInstalled(ctx, cr)
	}
	return on, err
}

func resolveByNamespaces(ctx context.Context, registry Resolver, cr *v1alpha1.Cinder) (Target, error) {
	ref := cr.Spec.TargetClusterRef
	namespaced := ref != nil && ref.Namespaced
	if !namespaced && cr.TargetNamespace() == cr.Namespace {
		return registry.Resolve(ctx, ref, cr.Namespace)
	}
	if r, ok := registry.(interface {
		ResolveNamespace(ctx context.Context, ref *v1alpha1.TargetClusterRefSpec, hubNamespace, targetNamespace string) (Target, error)
	}); ok {
		return r.ResolveNamespace(ctx, ref, cr.Namespace, cr.TargetNamespace())
	}
	return nil, &UnavailableError{
		Cluster: cr.TargetClusterName(), Cause: CauseNamespaceNotAllowed,
		Message: "this operator supports neither spec.targetNamespace nor spec.targetClusterRef.namespaced: create the Cinder without them",
	}
}

// Resolve returns the cluster that ref names, for a custom resource in the namespace hubNamespace.
// A nil ref means the hub. Resolve answers from memory. Every error is an *UnavailableError.
func (r *Registry) Resolve(ctx context.Context, ref *v1alpha1.TargetClusterRefSpec, hubNamespace string) (Target, error) {
	return r.ResolveNamespace(ctx, ref, hubNamespace, hubNamespace)
}

// ResolveNamespace is Resolve for a custom resource whose children live in targetNamespace.
func (r *Registry) ResolveNamespace(_ context.Context, ref *v1alpha1.TargetClusterRefSpec, hubNamespace, targetNamespace string) (Target, error) {
	return r.resolveFor(ref, hubNamespace, targetNamespace, false)
}

// ResolveInstalled is ResolveNamespace for a registration without a list of allowed namespaces. Such a
// registration admits a Cinder that has children on the cluster. Only the cluster can prove that: a rebuilt
// hub has no status, and users can set finalizers and annotations themselves.
func (r *Registry) ResolveInstalled(ctx context.Context, cr *v1alpha1.Cinder) (Target, error) {
	resolve := func(hasChildren bool) (Target, error) {
		return r.resolveFor(cr.Spec.TargetClusterRef, cr.Namespace, cr.TargetNamespace(), hasChildren)
	}
	if r.opts.HasChildren == nil {
		return resolve(false)
	}
	on, err := resolve(true)
	if err != nil {
		return nil, err
	}
	found, err := r.opts.HasChildren(ctx, on, cr)
	if err == nil {
		return resolve(found)
	}
	if _, ok := AsUnavailable(err); ok {
		return nil, err
	}
	return nil, target.Connecting(on.Name(), CauseConnecting, "its registration has no list of allowed namespaces, and the children of this Cinder cannot be read: "+err.Error(), err)
}

func (r *Registry) resolveFor(ref *v1alpha1.TargetClusterRefSpec, hubNamespace, targetNamespace string, hasChildren bool) (Target, error) {
	if err := r.CheckNamespace(hubNamespace); err != nil {
		return nil, err
	}
	switch name := ref.RegisteredName(hubNamespace); {
	case targetNamespace == hubNamespace:
	case ref == nil:
		return nil, target.NamespaceNotAllowedAsTarget(name, targetNamespace, "create the Cinder with spec.targetClusterRef")
	case r.opts.Namespace != "":
		return nil, target.NamespaceNotAllowedAsTarget(name, targetNamespace, "start the operator without --namespace, which limits it on every cluster")
	}
	on, err := r.admit(ref, hubNamespace, targetNamespace, hasChildren)
	if err != nil {
		return nil, err
	}
	if err := r.checkPodsOnHub(on, targetNamespace); err != nil {
		return nil, err
	}
	return on, nil
}

// admit returns the cluster, if its registration allows both namespaces.
func (r *Registry) admit(ref *v1alpha1.TargetClusterRefSpec, hubNamespace, targetNamespace string, hasChildren bool) (Target, error) {
	if ref == nil {
		return r.resolveHub()
	}
	st, err := r.statusOf(ref, hubNamespace)
	if err != nil {
		return nil, err
	}
	if err := st.Admit(hubNamespace, targetNamespace, hasChildren); err != nil {
		return nil, err
	}
	return st.Resolve(targetNamespace)
}

// ResolveForDeletion returns the cluster for the deletion of children in a namespace. It does not check
// who may use the cluster: the operator must be able to delete the children that it was once allowed
// to create. If their owner is in another namespace, ref must have the registered name.
func (r *Registry) ResolveForDeletion(_ context.Context, ref *v1alpha1.TargetClusterRefSpec, namespace string) (Target, error) {
	if ref == nil {
		return r.resolveHub()
	}
	st, err := r.statusOf(ref, namespace)
	if err != nil {
		return nil, err
	}
	return st.Resolve(namespace)
}

// statusOf returns the status of the cluster that ref names, or says why it has none.
func (r *Registry) statusOf(ref *v1alpha1.TargetClusterRefSpec, hubNamespace string) (*remote.Status, error) {
	name := ref.RegisteredName(hubNamespace)
	st, cause := r.lookup(name)
	if st != nil {
		return st, nil
	}
	if err := r.checkNamespaceIsRead(name, cause); err != nil {
		return nil, err
	}
	if cause != CauseNotRegistered {
		return nil, target.UnreadRegistrations(name, cause)
	}
	switch namespace, cluster := v1alpha1.SplitClusterName(name); {
	case r.registrations == nil:
	case slices.Contains(r.opts.ClusterAPINamespaces, namespace):
		return nil, target.ClusterNotRegistered(name, namespace,
			fmt.Sprintf("create the Cluster %s/%s of Cluster API with the label %s: \"true\", or add the label if the Cluster exists", namespace, cluster, v1alpha1.LabelTarget))
	case ref.Namespaced:
		return nil, target.ClusterNotRegistered(name, namespace,
			"the operator reads no Clusters there; ask an administrator of the hub to add the namespace to --cluster-api-namespaces (clusters.clusterAPI.namespaces of the chart)")
	}
	return nil, target.NotRegistered(name, r.opts.ClustersNamespace)
}

// checkNamespaceIsRead returns an error if only the namespace of a Cluster is still unread after the grace period.
func (r *Registry) checkNamespaceIsRead(name string, cause UnavailableCause) error {
	if cause != CauseConnecting || !r.registrations.OnlyNamespaceIsUnread(name) {
		return nil
	}
	namespace, _ := v1alpha1.SplitClusterName(name)
	return target.UnreadNamespace(name, namespace)
}
