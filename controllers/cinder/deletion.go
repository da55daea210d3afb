// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/database"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/succession"
	"c5c3.io/cinder-operator/controllers/pipeline"
	"c5c3.io/cinder-operator/projection"
)

// reconcileDelete deletes the children of a deleted Cinder and then removes the finalizers.
// released reports that the finalizers are gone: there is no status left to write.
func (r *Reconciler) reconcileDelete(ctx context.Context, p *pass.Pass, resolveErr error) (released bool, res ctrl.Result, err error) {
	r.probes.Forget(client.ObjectKeyFromObject(p.Cinder))
	why := resolveErr
	var held []string
	if why == nil {
		p.Scope, why = r.Projector.Scope(p.Target, p.Cinder)
	}
	if holdProtectedDeletion(ctx, p) {
		return false, ctrl.Result{}, nil
	}
	handedOver := ""
	if why == nil {
		handedOver, why = succession.Leave(ctx, p)
	}
	if pass.IsStale(why) {
		return false, ctrl.Result{}, why
	}
	if why == nil && handedOver == "" {
		held, why = database.Finalize(ctx, p)
	}
	if why == nil && len(held) > 0 && !p.AbandonRequested() {
		pipeline.LogEarlyEnd(ctx, "", "the deletion waits for "+strings.Join(held, ", "))
		return false, ctrl.Result{RequeueAfter: r.Intervals.DatabaseWait}, nil
	}
	// Children on the hub need no sweep, because the garbage collector deletes them.
	if why == nil && !p.Target.IsHub() {
		why = r.sweepChildren(ctx, p, handedOver != "")
	}
	_, away := clusters.AsUnavailable(why)
	switch {
	case isNotKnownYet(why):
		pipeline.LogEarlyEnd(ctx, "", why.Error())
		return false, ctrl.Result{}, nil
	case away && r.connectionReplaced(p):
		// The connection was replaced while the children were deleted. Try again with the new one.
		pipeline.LogEarlyEnd(ctx, "", why.Error())
		return false, ctrl.Result{RequeueAfter: r.Intervals.NextPass}, nil
	}
	pl := r.deletionInput(p, why)
	pl.databaseObjects = held
	v := decideDeletion(pl)
	switch {
	case v.release:
		return r.releaseCinder(ctx, p, v, handedOver)
	case away:
		p.Facts.DeletionBlocker = v.message
		setUnavailable(p, why, v.message)
		return false, ctrl.Result{RequeueAfter: r.Intervals.SecretPolling}, nil
	}
	// The cluster answers but rejects the deletion: a permission is missing, or an admission
	// webhook denies it.
	p.Facts.DeletionBlocker = v.message
	p.SetUnknown(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonReconcileError, v.message)
	if errors.Is(why, projection.ErrBusy) || errors.Is(why, projection.ErrListTooLong) {
		// The next attempt takes as long as this one, so retry at a fixed interval and not with a
		// backoff.
		return false, ctrl.Result{RequeueAfter: r.Intervals.SecretPolling}, nil
	}
	return false, ctrl.Result{}, why
}

// setReadyDeleting makes Ready say that the Cinder is being deleted, and what the deletion waits
// for. If this pass does not know that, the last message stays.
func setReadyDeleting(p *pass.Pass) {
	message := "this Cinder is being deleted"
	if p.Cinder.Paused() {
		p.Facts.DeletionBlocker = "nothing is deleted while it is paused; " + resumeHint(p.Cinder)
	}
	if p.Facts.DeletionBlocker != "" {
		message += ": " + pass.WithNote(p.Facts.DeletionBlocker, v1alpha1.AbandonExpiry(p.Cinder, p.Now()))
	} else if p.Cinder.Status.Reason == v1alpha1.StatusReasonDeleting && !p.HadReason(v1alpha1.ConditionReady, v1alpha1.ReasonPaused) {
		return
	}
	p.Cinder.Status.Reason = v1alpha1.StatusReasonDeleting
	p.SetFalse(v1alpha1.ConditionReady, v1alpha1.ReasonNotAllReady, "%s", message)
}

// releaseCinder removes the finalizers and records an event about the result.
func (r *Reconciler) releaseCinder(ctx context.Context, p *pass.Pass, v deletionDecision, handedOver string) (bool, ctrl.Result, error) {
	held, err := r.removeFinalizers(ctx, p)
	switch {
	case err != nil:
		return false, ctrl.Result{}, err
	case !held:
		// The copy was stale: an earlier pass removed the finalizers and recorded the event.
		return true, ctrl.Result{}, nil
	}
	// No status write follows, so record the buffered events now.
	p.FlushEvents(true)
	switch {
	case v.abandonedOn != "":
		p.RecordEvent(corev1.EventTypeWarning, v1alpha1.EventRemoteChildrenAbandoned, "%s", r.abandonedChildrenNote(ctx, p.Cinder, v))
	case handedOver != "":
		p.RecordEvent(corev1.EventTypeNormal, v1alpha1.EventChildrenHandedOver, "%s", handedOver)
	default:
		p.RecordEvent(corev1.EventTypeNormal, v1alpha1.EventDatabaseFinalized, "%s", database.FinalizedNote(p.Cinder))
	}
	return true, ctrl.Result{}, nil
}

func (r *Reconciler) deletionInput(p *pass.Pass, why error) deletionInput {
	cr, now := p.Cinder, r.env.Now()
	pl := deletionInput{
		err:              why,
		cluster:          cr.TargetClusterName(),
		abandonRequested: v1alpha1.AbandonRequested(cr, now),
		deletedFor:       now.Sub(cr.DeletionTimestamp.Time),
		unregisteredFor:  r.unregistered.age(cr.TargetClusterName(), now),
		window:           r.AbandonAfter,
	}
	switch {
	case isAnotherCluster(why):
		pl.formerCluster = cr.Status.TargetCluster
	case p.Target != nil:
		pl.formerCluster = otherCluster(cr, p.Target)
	}
	return pl
}

// sweepChildren deletes the children on the target cluster, unless they stay for a successor. It does not wait for
// finalizers of other controllers. It ends with a check of the cluster's identity. On another cluster behind the
// same address, the sweep would find no children and report a false success.
func (r *Reconciler) sweepChildren(ctx context.Context, p *pass.Pass, stay bool) error {
	if stay {
		return p.Target.CheckIdentity(ctx)
	}
	if _, err := p.Scope.Sweep(ctx); err != nil {
		return fmt.Errorf("sweep the children of Cinder %s/%s on %s: %w", p.Cinder.Namespace, p.Cinder.Name, p.Target, err)
	}
	return p.Target.CheckIdentity(ctx)
}

// removeFinalizers removes our finalizers, and all state that this process keeps for the Cinder.
// held is false if the Cinder was already gone.
func (r *Reconciler) removeFinalizers(ctx context.Context, p *pass.Pass) (held bool, err error) {
	cr := p.Cinder
	err = p.PatchMetadata(ctx, cr, "finalizers", func(obj client.Object) {
		for _, f := range ownFinalizers(cr) {
			controllerutil.RemoveFinalizer(obj, f)
		}
	})
	if err != nil && !apierrors.IsNotFound(err) {
		return false, err
	}
	r.Projector.Forget(cr.UID)
	r.forget(client.ObjectKeyFromObject(cr))
	return err == nil, nil
}

// forget deletes the metrics and all state that this process keeps for a Cinder.
func (r *Reconciler) forget(key types.NamespacedName) {
	r.conditions.Forget(key)
	r.probes.Forget(key)
	r.reports.Forget(key)
	r.brokerSecrets.Forget(key)
	r.database.Forget(key)
	r.backends.Forget(key)
}
