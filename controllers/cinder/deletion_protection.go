// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/pipeline"
)

const (
	// protectionProbe is the field manager that the policy in config/deletion-protection refuses.
	protectionProbe        = "deletion-protection-probe"
	protectionProbeTimeout = 5 * time.Second
	// protectionTTL is how long a good result of the probe counts. Each probe is a line in the audit
	// log of the hub.
	protectionTTL = 10 * time.Minute
)

// reportDeletionProtection sets the condition DeletionProtected. It sends an empty patch as a dry
// run, which the policy refuses. The operator thus needs no right to delete Cinders or to read
// policies, and learns whether the policy applies to this Cinder, whatever its name is.
func (r *Reconciler) reportDeletionProtection(ctx context.Context, p *pass.Pass) {
	const typ = v1alpha1.ConditionDeletionProtected
	cr := p.Cinder
	if !cr.Spec.DeletionProtected() || !cr.DeletionTimestamp.IsZero() {
		meta.RemoveStatusCondition(p.Conditions(), typ)
		return
	}
	known, _ := r.protectedAt.Get(cr.UID)
	at, ok := known.(time.Time)
	probedRecently := ok && r.env.Now().Sub(at) < protectionTTL
	if probedRecently && meta.IsStatusConditionTrue(*p.Conditions(), typ) && p.SpecApplied(typ) {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, protectionProbeTimeout)
	defer cancel()
	probed := &v1alpha1.Cinder{Namespace: cr.Namespace, Name: cr.Name}
	switch err := r.env.Hub.Patch(ctx, probed, client.RawPatch(types.MergePatchType, []byte("{}")), client.DryRunAll, client.FieldOwner(protectionProbe)); {
	case apierrors.IsRequestEntityTooLargeError(err):
		r.protectedAt.Add(cr.UID, r.env.Now())
		p.SetTrue(typ, v1alpha1.ReasonPolicyEnforced, "the API server refuses the deletion of this Cinder")
	case err == nil:
		const message = "spec.deletionProtection is true, but the API server would delete this Cinder and its backends, " +
			"because the hub lacks the admission policies; ask its administrator to apply config/deletion-protection, " +
			"or to set the chart value deletionProtection.enabled=true"
		p.SetFalse(typ, v1alpha1.ReasonPolicyNotInstalled, message)
		if !p.HadReason(typ, v1alpha1.ReasonPolicyNotInstalled) {
			p.QueueEvent(corev1.EventTypeWarning, v1alpha1.EventDeletionNotProtected, message)
		}
	case !apierrors.IsNotFound(err):
		// A failed probe is no answer. The last one stays, with its observedGeneration.
		ctrl.LoggerFrom(ctx).Error(err, "The probe of the deletion protection failed")
	}
}

// holdProtectedDeletion reports whether a deleted Cinder keeps its finalizers and children. The
// policy does not see the deletions that follow from that of the CRD, and it may be missing.
func holdProtectedDeletion(ctx context.Context, p *pass.Pass) bool {
	if !p.Cinder.Spec.DeletionProtected() {
		return false
	}
	p.Facts.DeletionBlocker = "the operator deletes nothing while spec.deletionProtection is true; to end the deletion, set it to false"
	pipeline.LogEarlyEnd(ctx, "", p.Facts.DeletionBlocker)
	return true
}
