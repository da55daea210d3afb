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

// Resolver is the part of a Registry that finds the cluster of a Cinder.
type Resolver interface {
	Resolve(ctx context.Context, cr *v1alpha1.Cinder) (Target, error)
}

// Resolve returns the cluster of a Cinder and its backends. It answers from memory, unless it must call
// Options.HasChildren. Every error is an *UnavailableError.
func (r *Registry) Resolve(ctx context.Context, cr *v1alpha1.Cinder) (Target, error) {
	on, err := r.resolveFor(cr, false)
	if errors.Is(err, target.ErrNoAllowedNamespaces) && r.opts.HasChildren != nil {
		return r.resolveInstalled(ctx, cr)
	}
	return on, err
}

// resolveInstalled is Resolve for a registration without a list of allowed namespaces. Such a
// registration admits a Cinder that has children on the cluster. Only the cluster can prove that: a rebuilt
// hub has no status, and users can set finalizers and annotations themselves.
func (r *Registry) resolveInstalled(ctx context.Context, cr *v1alpha1.Cinder) (Target, error) {
	on, err := r.resolveFor(cr, true)
	if err != nil {
		return nil, err
	}
	found, err := r.opts.HasChildren(ctx, on, cr)
	if err == nil {
		return r.resolveFor(cr, found)
	}
	if _, ok := AsUnavailable(err); ok {
		return nil, err
	}
	return nil, target.Connecting(on.Name(), CauseConnecting, "its registration has no list of allowed namespaces, and the children of this Cinder cannot be read: "+err.Error(), err)
}

func (r *Registry) resolveFor(cr *v1alpha1.Cinder, hasChildren bool) (Target, error) {
	ref, hubNamespace, targetNamespace := cr.Spec.TargetClusterRef, cr.Namespace, cr.TargetNamespace()
	if err := r.CheckNamespace(hubNamespace); err != nil {
		return nil, err
	}
	if targetNamespace != hubNamespace && r.opts.Namespace != "" {
		return nil, target.NamespaceNotAllowedAsTarget(ref.RegisteredName(hubNamespace), targetNamespace, "start the operator without --namespace, which limits it on every cluster")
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
