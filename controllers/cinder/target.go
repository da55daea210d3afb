// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"fmt"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/probes"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/projection"
)

// causeAnotherCluster means that the name of the cluster leads to another cluster than the one that
// holds the children.
const causeAnotherCluster clusters.UnavailableCause = "AnotherCluster"

// askRegistry returns the cluster that a Cinder names. To delete its children, a Cinder may
// use the cluster even if the registration no longer allows its namespace. That requires a status
// that names the cluster: users can set finalizers themselves, so these prove nothing.
func (r *Reconciler) askRegistry(ctx context.Context, cr *v1alpha1.Cinder) (clusters.Target, error) {
	mayHaveChildren := cr.Spec.TargetClusterRef == nil || cr.Status.TargetCluster != nil
	if !cr.DeletionTimestamp.IsZero() && mayHaveChildren {
		return clusterOf(ctx, r.Registry, cr)
	}
	return r.Registry.Resolve(ctx, cr)
}

// HasChildren implements clusters.Options.HasChildren. It reads the cache, which has only the children of this hub.
//
// A Deployment is a proof, because a user who could forge one can run pods in that namespace anyway. Before the
// first Deployment, a Secret counts, but only together with a status that names the cluster.
func HasChildren(ctx context.Context, on clusters.Target, cr *v1alpha1.Cinder) (bool, error) {
	proofs := []client.ObjectList{&appsv1.DeploymentList{}}
	if cr.Status.TargetCluster != nil {
		proofs = append(proofs, &corev1.SecretList{})
	}
	owner := client.MatchingLabels{
		projection.LabelOwnerKind: v1alpha1.KindCinder, projection.LabelOwnerNamespace: cr.Namespace, projection.LabelOwnerName: cr.Name,
	}
	for _, list := range proofs {
		if err := on.Client().List(ctx, list, client.InNamespace(cr.TargetNamespace()), owner, client.Limit(1), client.UnsafeDisableDeepCopy); err != nil {
			return false, fmt.Errorf("list the children in %s on %s: %w", cr.TargetNamespace(), on, err)
		}
		if meta.LenList(list) > 0 {
			return true, nil
		}
	}
	return false, nil
}

// clusterOf returns the cluster that a Cinder names, without a check of who may use it.
func clusterOf(ctx context.Context, registry Registry, cr *v1alpha1.Cinder) (clusters.Target, error) {
	if cr.Spec.TargetClusterRef == nil {
		return registry.ResolveForDeletion(ctx, nil, cr.Namespace)
	}
	return registry.ResolveForDeletion(ctx, &v1alpha1.TargetClusterRefSpec{Name: cr.TargetClusterName()}, cr.TargetNamespace())
}

// resolveTarget returns the cluster of a Cinder's children.
func (r *Reconciler) resolveTarget(ctx context.Context, cr *v1alpha1.Cinder) (clusters.Target, error) {
	target, err := r.askRegistry(ctx, cr)
	switch name := cr.TargetClusterName(); {
	case name == "":
	case hasCause(err, clusters.CauseNotRegistered):
		r.unregistered.add(name, r.env.Now())
	default:
		// Any other error means that the cluster is registered.
		r.unregistered.forget(name)
	}
	if hasCause(err, clusters.CauseHubWorkloadsOff) && len(ownFinalizers(cr)) > 0 {
		return nil, unmanagedOnHubError()
	}
	if err != nil {
		return nil, err
	}
	if err := checkClusterIdentity(cr, target); err != nil {
		return nil, err
	}
	return target, nil
}

// unmanagedOnHubError is the error for a Cinder whose children were created on the hub before the
// operator lost the permission to manage them there.
func unmanagedOnHubError() error {
	return &clusters.UnavailableError{
		Cause: clusters.CauseHubWorkloadsOff,
		Message: "the pods of this Cinder on the hub keep running, but the operator neither watches, updates nor repairs them (--hub-workloads=false): " +
			"start the operator with --hub-workloads=true",
	}
}

// checkClusterIdentity returns an error if the children live on another cluster than the one to
// which the reference now leads. Otherwise a wrong kubeconfig could start a second volume service
// with the same host name.
func checkClusterIdentity(cr *v1alpha1.Cinder, target clusters.Target) error {
	known := otherCluster(cr, target)
	if known == nil {
		return nil
	}
	if cr.Annotations[v1alpha1.AnnotationAcceptCluster] == string(target.UID()) {
		return nil
	}
	remedy := "register the former cluster again"
	if clusters.IsFallbackUID(target.UID()) {
		// The account may have lost the permission on the same cluster.
		remedy = "grant its service account the permission to get the namespace kube-system, which identifies the cluster, or " + remedy
	}
	return &clusters.UnavailableError{
		Cluster: target.Name(),
		Cause:   causeAnotherCluster,
		Message: fmt.Sprintf("target cluster %q is another cluster than the one that holds the children: its kube-system UID is %s, the children's is %s; "+
			"%s, or annotate the Cinder with %s=%s to abandon the children there",
			target.Name(), target.UID(), known.UID, remedy, v1alpha1.AnnotationAcceptCluster, target.UID()),
	}
}

// otherCluster returns the cluster that holds the children if that is not target; else nil.
func otherCluster(cr *v1alpha1.Cinder, target clusters.Target) *v1alpha1.TargetClusterStatusRef {
	known := cr.Status.TargetCluster
	if known == nil || known.UID == "" {
		return nil
	}
	if target.IsHub() || target.HasUID(types.UID(known.UID)) {
		return nil
	}
	return known
}

// acceptCluster records the new cluster after the user accepted it by annotation, and warns once
// about the children on the former one. It returns true if it did: the pass must end then, so that
// the status names the cluster before any child is created there.
func (r *Reconciler) acceptCluster(ctx context.Context, p *pass.Pass) bool {
	left := otherCluster(p.Cinder, p.Target)
	if left == nil {
		return false
	}
	p.QueueEvent(corev1.EventTypeWarning, v1alpha1.EventRemoteChildrenAbandoned, r.abandonedChildrenNote(ctx, p.Cinder, deletionDecision{abandonedOn: formerClusterName(left)}))
	p.SetCluster()
	probes.Reset(p)
	if _, local := address.DatabaseID(p.Cinder); local && p.Cinder.Status.Schema != nil {
		// The same host name leads to another database there, so the db-sync Job must read its schema.
		p.Cinder.Status.Schema.Image = ""
	}
	return true
}

// connectionReplaced reports whether the registry has a newer connection to the cluster than this
// pass uses. It reads memory only.
func (r *Reconciler) connectionReplaced(p *pass.Pass) bool {
	if p.Target == nil || p.Target.IsHub() {
		return false
	}
	now, err := r.resolveTarget(context.Background(), p.Cinder)
	return err == nil && now != p.Target
}

func isNotKnownYet(err error) bool { return hasCause(err, clusters.CauseNotKnownYet) }

func isAnotherCluster(err error) bool { return hasCause(err, causeAnotherCluster) }

func hasCause(err error, cause clusters.UnavailableCause) bool {
	u, ok := clusters.AsUnavailable(err)
	return ok && u.Cause == cause
}

// unregisteredSince stores when this process first found a cluster unregistered.
type unregisteredSince struct{ since sync.Map }

// add records that a cluster is not registered, unless that is known already.
func (m *unregisteredSince) add(name string, now time.Time) { m.since.LoadOrStore(name, now) }

// age returns how long a cluster has been unregistered; zero if it is registered.
func (m *unregisteredSince) age(name string, now time.Time) time.Duration {
	at, ok := m.since.Load(name)
	if !ok {
		return 0
	}
	return now.Sub(at.(time.Time))
}

func (m *unregisteredSince) forget(name string) { m.since.Delete(name) }

// setUnavailable reports that the cluster of the children cannot be used because of err.
func setUnavailable(p *pass.Pass, err error, message string) {
	const typ = v1alpha1.ConditionSecretsReady
	p.SetFalse(typ, v1alpha1.ReasonTargetClusterUnavailable, "%s", message)
	switch {
	case isAnotherCluster(err):
		p.SetCause(typ, v1alpha1.CauseAnotherCluster)
	case apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause):
		p.SetCause(typ, v1alpha1.CauseNamespaceTerminating)
	case hasCause(err, clusters.CauseNamespaceAbsent):
		p.SetCause(typ, v1alpha1.CauseNamespaceMissing)
	}
}
