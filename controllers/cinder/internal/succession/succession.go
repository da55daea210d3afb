// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package succession

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/backends"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/projection"
)

// maxOrigin is longer than the name of a cluster with that of a namespace.
const maxOrigin = 400

// Reconciler has what the package needs apart from the pass.
type Reconciler struct {
	Registry clusters.Resolver
	// Namespace is the only namespace that the operator serves; empty for all.
	Namespace string
}

// Run does the next step of a move from or to this Cinder. If it returns true, the Cinder has no children to manage, and
// the status says why.
func (r Reconciler) Run(ctx context.Context, p *pass.Pass) (moving bool, err error) {
	if p.Target.IsHub() {
		return false, nil
	}
	here := p.Scope.Location()
	successor, named := successorOf(p.Cinder, here.Hub)
	h, err := read(ctx, p, named)
	switch {
	case err != nil:
		return false, err
	case h.Successor == here:
		return true, takeOver(ctx, p, h)
	case named && h.Owner == successor:
		// In a cycle of successors, the owner has not taken over from this Cinder, or is about to move here. It can be on
		// another hub, so only the user knows.
		show(p, describe(p, successor)+" has the children. To leave them there, delete this Cinder and its backends. "+
			"To move them here, remove spec.successor from this Cinder, and make it the successor of the other one")
		return true, freeBackends(ctx, p)
	case h.Owner != here:
		return false, nil // the steps create the children, or name their owner
	}
	cause := ""
	if named {
		if cause, err = r.causeOfMove(ctx, p, successor); err != nil {
			return false, err
		}
	}
	switch origin := p.Cinder.Status.Origin; {
	case cause == "" && h.Origin == "" && origin != "":
		return false, p.Scope.SetOrigin(ctx, origin) // the cluster was replaced
	case cause == "":
		return false, staleIfConflict(p.Scope.Withdraw(ctx, h))
	}
	if err := offer(ctx, p, h, successor); err != nil {
		return false, err
	}
	show(p, fmt.Sprintf("the move has begun, because %s. The services run, but get no repairs until %s takes over. "+
		"To stay here, remove spec.successor, and restore the deleted backends", cause, describe(p, successor)))
	return true, freeBackends(ctx, p)
}

// Leave is Run for a deleted Cinder. It returns the note for an event if the children must stay for a successor.
func Leave(ctx context.Context, p *pass.Pass) (note string, err error) {
	if p.Target.IsHub() {
		return "", nil
	}
	here := p.Scope.Location()
	successor, named := successorOf(p.Cinder, here.Hub)
	h, err := read(ctx, p, named)
	switch {
	case err != nil:
		return "", err
	case h.Owner == here && h.Successor == here:
		// Otherwise the children would be split between two owners.
		if _, err := p.Scope.TakeOver(ctx, h); err != nil {
			return "", staleIfConflict(err)
		}
		return "", &pass.StaleError{Err: fmt.Errorf("the children of %s are being taken over", describe(p, h.Predecessor))}
	case h.Owner != here && h.Predecessor == here:
		successor, named = h.Owner, true // it has begun to take over
	case h.Owner != here:
	case named:
		err = offer(ctx, p, h, successor)
	default:
		err = staleIfConflict(p.Scope.Withdraw(ctx, h))
	}
	// A Cinder that names itself has probably just moved here, and the commit is being reverted.
	if stay := named || p.Cinder.Spec.Successor != nil; err != nil || !stay {
		return "", err
	}
	return fmt.Sprintf("the children in namespace %s on %s stay for %s", p.Cinder.TargetNamespace(), p.Target, describe(p, successor)), nil
}

func successorOf(cr *v1alpha1.Cinder, ownHub string) (projection.Location, bool) {
	hub, namespace, named := address.Successor(cr, ownHub)
	return projection.Location{Hub: hub, Namespace: namespace}, named
}

// read returns the state of the handover, and copies its origin into the status, where it survives the cluster.
func read(ctx context.Context, p *pass.Pass, hasSuccessor bool) (projection.Handover, error) {
	live := hasSuccessor || p.HadReason(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonMoving)
	h, err := p.Scope.ReadHandover(ctx, live)
	lostKey := h.Owner == projection.Location{} && p.Cinder.Status.InstalledRelease != ""
	if err == nil && lostKey && hasSuccessor {
		// The offer needs the Secret that Digest creates.
		if _, err = p.Digest(ctx, ""); err == nil {
			h, err = p.Scope.ReadHandover(ctx, true)
		}
	}
	if h.Owner == p.Scope.Location() && len(h.Origin) <= maxOrigin {
		p.Cinder.Status.Origin = cmp.Or(h.Origin, p.Cinder.Status.Origin)
	}
	return h, err
}

// causeOfMove says what has begun the move; empty if nothing has.
func (r Reconciler) causeOfMove(ctx context.Context, p *pass.Pass, successor projection.Location) (string, error) {
	gone, err := backends.Gone(ctx, p)
	if err != nil || gone != "" {
		return gone + " is deleted", err
	}
	if ready, err := r.canTakeOver(ctx, p, successor); err != nil || !ready {
		return "", err
	}
	return "the successor exists", nil
}

// canTakeOver reports whether the successor is on this hub, and would find an offer.
func (r Reconciler) canTakeOver(ctx context.Context, p *pass.Pass, at projection.Location) (bool, error) {
	if at.Hub != p.Scope.Location().Hub || r.Namespace != "" {
		return false, nil
	}
	next := &v1alpha1.Cinder{}
	if err := p.Hub.Get(ctx, client.ObjectKey{Namespace: at.Namespace, Name: p.Cinder.Name}, next); err != nil {
		return false, client.IgnoreNotFound(err)
	}
	// Two Cinders that name each other would pass the children back and forth.
	_, movesOn := successorOf(next, at.Hub)
	if movesOn || next.Paused() || !next.DeletionTimestamp.IsZero() {
		return false, nil
	}
	// The cluster can have another registration in that namespace. The status of the successor says why it is refused.
	target, err := r.Registry.Resolve(ctx, next)
	sameCluster := err == nil && !target.IsHub() && target.HasUID(p.Target.UID())
	return sameCluster && next.TargetNamespace() == p.Cinder.TargetNamespace(), nil
}

func offer(ctx context.Context, p *pass.Pass, h projection.Handover, to projection.Location) error {
	cluster, namespace := p.Cinder.Origin()
	return staleIfConflict(p.Scope.Offer(ctx, h, to, cluster+"/"+namespace))
}

func takeOver(ctx context.Context, p *pass.Pass, h projection.Handover) error {
	from := describe(p, h.Predecessor)
	if h.Owner != p.Scope.Location() {
		switch harm, err := harmOfTakeOver(ctx, p); {
		case err != nil:
			return err
		case harm != "":
			show(p, fmt.Sprintf("this Cinder does not take over from %s, because %s", from, harm))
			return nil
		}
	}
	if err := p.RecordCluster(ctx); err != nil {
		return err
	}
	show(p, "this Cinder takes over from "+from)
	p.PollAfter(p.Intervals.NextPass)
	done, err := p.Scope.TakeOver(ctx, h)
	if done && err == nil {
		p.RecordEvent(corev1.EventTypeNormal, v1alpha1.EventChildrenTakenOver, "this Cinder has taken over the children of %s", from)
	}
	return staleIfConflict(err)
}

// harmOfTakeOver says why this Cinder would stop or start pods of its predecessor; empty if it would not.
func harmOfTakeOver(ctx context.Context, p *pass.Pass) (string, error) {
	var list appsv1.DeploymentList
	if err := p.Target.APIReader().List(ctx, &list, client.InNamespace(p.Cinder.TargetNamespace()),
		client.MatchingLabels{projection.LabelOwnerKind: v1alpha1.KindCinder, projection.LabelOwnerName: p.Cinder.Name}); err != nil {
		return "", fmt.Errorf("list the Deployments in %s on %s: %w", p.Cinder.TargetNamespace(), p.Target, err)
	}
	for _, d := range list.Items {
		if p.Facts.HostAccessRefusal != "" && workload.HasHostAccess(d.Spec.Template) {
			return "it would have to stop pods: " + p.Facts.HostAccessRefusal, nil
		}
		// A stop begins with the API. The plugin does not write it into Git, so the manifest of the successor can lack it.
		if d.Name == p.Cinder.Name && ptr.Deref(d.Spec.Replicas, 1) == 0 && !p.Cinder.Stopped() {
			return fmt.Sprintf("it would start the stopped services; first set spec.stopped, or run: kubectl cinder stop %s -n %s", p.Cinder.Name, p.Cinder.Namespace), nil
		}
	}
	return "", nil
}

// show gives the Cinder the status of a new one. If it gets the children later, it then trusts their records, and waits for their backends.
func show(p *pass.Pass, message string) {
	status := &p.Cinder.Status
	kept := slices.DeleteFunc(status.Conditions, func(c metav1.Condition) bool { return c.Type != v1alpha1.ConditionDeletionProtected })
	*status = v1alpha1.CinderStatus{Conditions: kept, HubID: status.HubID, TargetCluster: status.TargetCluster, Origin: status.Origin}
	p.SetUnknown(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonMoving, message)
}

// freeBackends ends the deletion of the backends without a detach.
func freeBackends(ctx context.Context, p *pass.Pass) error {
	for i := range p.Backends {
		if b := &p.Backends[i]; !b.DeletionTimestamp.IsZero() {
			if err := p.ReleaseBackend(ctx, b); err != nil {
				return err
			}
		}
	}
	return nil
}

func describe(p *pass.Pass, l projection.Location) string {
	name := "Cinder " + l.Namespace + "/" + p.Cinder.Name
	if l.Hub != p.Scope.Location().Hub {
		name += " of the hub " + l.Hub
	}
	return name
}

// staleIfConflict repeats the pass if the other Cinder has written first.
func staleIfConflict(err error) error {
	if apierrors.IsConflict(err) {
		return &pass.StaleError{Err: err}
	}
	return err
}
