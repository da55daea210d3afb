// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package probes

import (
	"cmp"
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/readiness"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// Report reports the result of the last health probe. The probes run in the
// background, and request a pass when the result changes.
func (h *Prober) Report(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	typ := v1alpha1.ConditionCinderAPIReady
	name := client.ObjectKeyFromObject(p.Cinder)
	child := p.Cinder.TargetNamespace() + "/" + p.Cinder.Name
	if p.Cinder.Status.Endpoint == "" {
		p.SetFalse(typ, v1alpha1.ReasonEndpointNotReady, "Service %s on %s does not exist yet; it is created with the API's Deployment", child, p.Target)
		return ctrl.Result{}, nil
	}
	// The pods of a paused Cinder need not match its spec.
	live := &appsv1.Deployment{}
	if err := p.Scope.GetShared(ctx, p.Cinder.Name, live); client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, err
	}
	conds := *p.Conditions()
	found := h.result(
		api{
			cinder: name, uid: p.Cinder.UID, target: p.Target, namespace: p.Cinder.TargetNamespace(),
			endpoint: p.Cinder.Status.Endpoint, tls: workload.MountedAPICertificate(live.Spec.Template) != "",
		},
		meta.IsStatusConditionTrue(conds, typ), meta.IsStatusConditionTrue(conds, v1alpha1.ConditionDeploymentReady))
	switch {
	case found == nil:
		// Keep the status of the condition until the first probe has ended.
	case found.reason == "":
		p.SetTrue(typ, v1alpha1.ReasonAPIHealthy, healthyMessage(p.Cinder))
	default:
		next := cmp.Or(found.remedy, "look at the pods of Deployment "+child)
		p.SetFalse(typ, found.reason, "%s; %s on %s", found.message, next, p.Target)
	}
	return ctrl.Result{}, nil
}

// Observer reports the last health probe. A good result does not count if the API has lost its Service or its last pod since.
func (h *Prober) Observer() readiness.Observer {
	return readiness.Observer{Condition: v1alpha1.ConditionCinderAPIReady, Run: h.observe}
}

func (h *Prober) observe(ctx context.Context, children *readiness.Children) error {
	p := children.Pass
	if p.Cinder.Status.Endpoint == "" {
		return nil // there is no API yet
	}
	d := &appsv1.Deployment{}
	missing, err := children.Get(ctx, p.Cinder.Name, d)
	if err == nil && missing == "" {
		missing, err = children.Get(ctx, p.Cinder.Name, &corev1.Service{})
	}
	if err != nil {
		return err
	}
	if missing == "" && d.Status.AvailableReplicas == 0 {
		missing = fmt.Sprintf("Deployment %s/%s on %s has no available pod; DeploymentReady says why", d.Namespace, d.Name, p.Target)
	}
	if p.Cinder.DeletionTimestamp.IsZero() {
		// The API of a deleted Cinder is not probed.
		_, err = h.Report(ctx, p)
	}
	if typ := v1alpha1.ConditionCinderAPIReady; missing != "" && meta.IsStatusConditionTrue(*p.Conditions(), typ) {
		p.SetFalse(typ, v1alpha1.ReasonEndpointNotReady, "%s", missing)
	}
	return err
}

// Reset sets the health condition to Unknown, because the endpoint or the cluster of the API
// changed.
func Reset(p *pass.Pass) {
	p.SetUnknown(v1alpha1.ConditionCinderAPIReady, v1alpha1.ReasonPending, "the first health probe of the API has not ended yet")
}

func healthyMessage(c *v1alpha1.Cinder) string {
	const message = "the API answers on " + healthPath
	if !c.Spec.OpensAPI() {
		return message
	}
	return message + ", without authentication: spec.api.allowUnauthenticated lets everybody who can connect to it delete every volume"
}
