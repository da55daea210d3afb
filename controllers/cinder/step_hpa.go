// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render/workload"
)

const hpaInPlace = "the HorizontalPodAutoscaler is in place"

// reconcileHPA applies the HorizontalPodAutoscaler of the API and reports it.
func (r *Reconciler) reconcileHPA(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	typ := v1alpha1.ConditionHPAReady
	if err := applyHPA(ctx, p); err != nil {
		return ctrl.Result{}, err
	}
	if p.Cinder.Spec.Autoscaling == nil {
		p.SetTrue(typ, v1alpha1.ReasonHPANotRequired, "spec.autoscaling is not set")
		return ctrl.Result{}, nil
	}
	p.SetTrue(typ, v1alpha1.ReasonHPAReady, hpaInPlace)
	return ctrl.Result{}, nil
}

// applyHPA creates, updates or deletes the HorizontalPodAutoscaler.
func applyHPA(ctx context.Context, p *pass.Pass) error {
	if p.Cinder.Spec.Autoscaling == nil {
		return p.DeleteChild(ctx, &autoscalingv2.HorizontalPodAutoscaler{ObjectMeta: metav1.ObjectMeta{Name: p.Cinder.Name, Namespace: p.Cinder.Namespace}})
	}
	_, err := pass.Apply(ctx, p, workload.HPA(p.Cinder))
	return err
}
