// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/credentials"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/pipeline"
)

// conditionSuspended is how CobaltCore's operator reports spec.suspend. After a change-over, it would stay True for ever.
const conditionSuspended = "Suspended"

// checkCredentials runs the steps of the credentials for a paused Cinder. They write nothing then.
// The later steps cannot run, because each depends on what the step before it wrote.
func (r *Reconciler) checkCredentials(ctx context.Context, p *pass.Pass, s *steps) (ctrl.Result, error) {
	const typ = v1alpha1.ConditionSecretsReady
	if p.HadReason(typ, v1alpha1.ReasonConfigError, v1alpha1.ReasonReconcileError) {
		return ctrl.Result{}, nil // only the step Config can end these
	}
	defer credentials.ListMissing(ctx, p)
	for _, step := range r.table(s).Sequential[:credentialSteps] {
		switch res, err := step.Run(ctx, p); {
		case err != nil:
			return r.endPass(ctx, p, err)
		case !res.IsZero():
			return ctrl.Result{}, nil
		}
	}
	s.credentials.ReportPaused(p)
	return ctrl.Result{}, nil
}

// keepObservedGenerations undoes the generation of a paused pass in the conditions: the children match
// that of the last normal pass.
func keepObservedGenerations(p *pass.Pass) {
	for _, was := range p.Stored {
		if c := meta.FindStatusCondition(*p.Conditions(), was.Type); c != nil {
			c.ObservedGeneration = was.ObservedGeneration
		}
	}
}

// setReadyPaused adds to the message of Ready that the Cinder is paused, and how to resume it. The
// status of Ready still follows from the conditions: a healthy Cinder is Ready while it is paused.
func setReadyPaused(p *pass.Pass) {
	ready := meta.FindStatusCondition(*p.Conditions(), v1alpha1.ConditionReady)
	where, status := "the hub", &p.Cinder.Status
	if name := p.Cinder.TargetClusterName(); name != "" {
		where = fmt.Sprintf("target cluster %q", name)
	}
	why := ""
	if reason := p.Cinder.Annotations[v1alpha1.AnnotationPausedReason]; reason != "" {
		why = fmt.Sprintf(" (%s)", reason)
	}
	message := fmt.Sprintf("this Cinder is paused%s: the operator changes nothing on %s; %s", why, where, resumeHint(p.Cinder))
	switch {
	case !p.Cinder.DeletionTimestamp.IsZero():
		message = ready.Message
	case ready.Status == metav1.ConditionTrue:
		status.Reason = v1alpha1.ReasonPaused
	case status.Reason == v1alpha1.ReasonPending:
		status.Reason = v1alpha1.ReasonPaused
		message = "the current spec is not applied: " + message
	default:
		message = ready.Message + "; " + message
	}
	pipeline.SetCondition(p.Conditions(), p.Cinder.Generation, v1alpha1.ConditionReady, ready.Status, v1alpha1.ReasonPaused, message)
}

func resumeHint(cr *v1alpha1.Cinder) string {
	if cr.Suspended() {
		return fmt.Sprintf("to resume, remove spec.suspend, or run: kubectl cinder resume %s -n %s", cr.Name, cr.Namespace)
	}
	return fmt.Sprintf("to resume, run: kubectl annotate cinder %s -n %s %s-", cr.Name, cr.Namespace, v1alpha1.AnnotationPaused)
}
