// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workloads

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/readiness"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/projection"
)

// VPAObserver checks that the VerticalPodAutoscalers exist. Only the spec says which ones.
var VPAObserver = readiness.Observer{Condition: v1alpha1.ConditionVPAReady, Reasons: []string{v1alpha1.ReasonVPAReady}, Run: observeVPAs}

// VPA applies the VerticalPodAutoscalers of the workloads, and deletes those that are no
// longer needed.
func VPA(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	typ := v1alpha1.ConditionVPAReady
	field := verticalAutoscalingField(&p.Cinder.Spec)
	served, err := p.Target.Serves(projection.VerticalPodAutoscaler)
	if err != nil {
		if _, unavailable := clusters.AsUnavailable(err); unavailable {
			return ctrl.Result{}, err
		}
		p.SetFalse(typ, v1alpha1.ReasonCapabilityProbeFailed, "the operator cannot find out whether %s serves VerticalPodAutoscalers: %s", p.Target, err)
		p.PollAfter(p.Intervals.DeploymentPolling)
		return ctrl.Result{}, nil
	}
	if !served && field != "" {
		// An event of the registry starts the next pass when the API appears.
		p.SetFalse(typ, v1alpha1.ReasonVPANotInstalled, "%s is set, but %s does not serve VerticalPodAutoscalers; install them there, or remove the field", field, p.Target)
		return ctrl.Result{}, nil
	}
	if served {
		err := applyVPAs(ctx, p)
		if field == "" {
			err = p.SkipIfForbidden(pass.CleanupVPAs, err)
		}
		if err != nil {
			if _, unavailable := clusters.AsUnavailable(err); unavailable {
				return ctrl.Result{}, err
			}
			// The admission webhook of the autoscaler can reject the object. That must not fail the
			// whole pass.
			p.SetFalse(typ, v1alpha1.ReasonVPAError, "%s", err)
			p.PollAfter(p.Intervals.DeploymentPolling)
			return ctrl.Result{}, nil
		}
	}
	if field == "" {
		p.SetTrue(typ, v1alpha1.ReasonVPANotRequired, "vertical autoscaling is not enabled for any workload")
		return ctrl.Result{}, nil
	}
	p.SetTrue(typ, v1alpha1.ReasonVPAReady, "the VerticalPodAutoscalers are in place")
	return ctrl.Result{}, nil
}

// applyVPAs applies the VerticalPodAutoscalers. It lists all of them to find those of removed
// backends.
func applyVPAs(ctx context.Context, p *pass.Pass) error {
	keep := map[string]bool{}
	for _, intent := range workload.VPAs(p.Cinder, p.Facts.Facts) {
		keep[intent.GetName()] = true
		if _, err := pass.Apply(ctx, p, intent); err != nil {
			return err
		}
	}
	live := &unstructured.UnstructuredList{}
	live.SetGroupVersionKind(projection.VerticalPodAutoscaler.GroupVersion().WithKind(projection.VerticalPodAutoscaler.Kind + "List"))
	if err := p.Scope.List(ctx, live, nil); err != nil {
		return err
	}
	for i := range live.Items {
		item := &live.Items[i]
		if keep[item.GetName()] || item.GetDeletionTimestamp() != nil {
			continue
		}
		if _, err := p.Scope.Delete(ctx, item, metav1.DeletePropagationBackground); err != nil {
			return err
		}
	}
	return nil
}

// verticalAutoscalingField returns the first field of the spec that asks for vertical autoscaling.
func verticalAutoscalingField(spec *v1alpha1.CinderSpec) string {
	for _, w := range []struct {
		component v1alpha1.Component
		field     string
	}{
		{v1alpha1.ComponentAPI, "spec.api"},
		{v1alpha1.ComponentScheduler, "spec.scheduler"},
		{v1alpha1.ComponentVolume, "spec.volume"},
		{v1alpha1.ComponentBackup, "spec.backup"},
	} {
		if d := spec.DeploymentSpecOf(w.component); d != nil && d.VerticalAutoscaling != nil {
			return w.field + ".deployment.verticalAutoscaling"
		}
	}
	return ""
}

func observeVPAs(ctx context.Context, children *readiness.Children) error {
	p, typ := children.Pass, v1alpha1.ConditionVPAReady
	if !p.SpecApplied(typ) {
		return nil
	}
	var facts render.Facts
	for _, v := range p.Cinder.Status.VolumeServices {
		if v.Detaching == "" {
			facts.Backends = append(facts.Backends, render.Backend{Name: v.Backend})
		}
	}
	if c := meta.FindStatusCondition(*p.Conditions(), v1alpha1.ConditionBackupServiceReady); c != nil && c.Reason == v1alpha1.ReasonBackupServiceReady {
		for _, b := range p.Cinder.Status.EffectiveBackupServices() {
			facts.Backups = append(facts.Backups, render.Backend{Zone: b.AvailabilityZone})
		}
	}
	for _, intent := range workload.VPAs(p.Cinder, facts) {
		vpa := &unstructured.Unstructured{}
		vpa.SetGroupVersionKind(projection.VerticalPodAutoscaler)
		missing, err := children.Get(ctx, intent.GetName(), vpa)
		if err != nil {
			return err
		}
		if missing != "" {
			p.SetUnknown(typ, v1alpha1.ReasonPending, missing)
			break
		}
	}
	return nil
}
