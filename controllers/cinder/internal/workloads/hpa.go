// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workloads

import (
	"context"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/readiness"
	"c5c3.io/cinder-operator/internal/render/workload"
)

var hpaReady = readiness.Condition{Type: v1alpha1.ConditionHPAReady, Ready: v1alpha1.ReasonHPAReady, Message: "the HorizontalPodAutoscaler is in place"}

// HPAObserver checks that the HorizontalPodAutoscaler exists.
var HPAObserver = hpaReady.InPlace(&autoscalingv2.HorizontalPodAutoscaler{})

// HPA applies the HorizontalPodAutoscaler of the API and reports it.
func HPA(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	if err := applyHPA(ctx, p); err != nil {
		return ctrl.Result{}, err
	}
	if p.Cinder.Spec.Autoscaling == nil {
		p.SetTrue(hpaReady.Type, v1alpha1.ReasonHPANotRequired, "spec.autoscaling is not set")
		return ctrl.Result{}, nil
	}
	hpaReady.Report(p, "", "")
	return ctrl.Result{}, nil
}

// applyHPA creates, updates or deletes the HorizontalPodAutoscaler.
func applyHPA(ctx context.Context, p *pass.Pass) error {
	if p.Cinder.Spec.Autoscaling == nil {
		return p.DeleteChild(ctx, &autoscalingv2.HorizontalPodAutoscaler{Name: p.Cinder.Name, Namespace: p.Cinder.TargetNamespace()})
	}
	_, err := pass.Apply(ctx, p, workload.HPA(p.Cinder))
	return err
}
