// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package deployments

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/controllers/cinder/internal/livepods"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/projection"
)

// AsTerminating returns the cause of a wait if an apply has failed because the Deployment is being deleted.
func AsTerminating(err error) (podstatus.Cause, bool) {
	if !errors.Is(err, projection.ErrTerminating) {
		return podstatus.Cause{}, false
	}
	return podstatus.Cause{Kind: podstatus.Terminating, Message: err.Error()}, true
}

// Track is WaitsFor for an applied Deployment. It also notes in the facts whether all pods are updated, and whether they fail.
func Track(ctx context.Context, p *pass.Pass, live *appsv1.Deployment) podstatus.Cause {
	if p.Facts.Updated == nil {
		p.Facts.Updated = map[string]bool{}
	}
	p.Facts.Updated[live.Name] = !p.Facts.Waits && live.DeletionTimestamp.IsZero() && podstatus.ProgressOf(live, p.TargetNow()).Complete
	cause := WaitsFor(ctx, p, live)
	p.Facts.Fault = p.Facts.Fault || cause.Kind.IsFault()
	return cause
}

// WaitsFor says what a workload waits for before its step can report it ready; the message is empty if
// it waits for nothing. During an upgrade, no pod of an earlier release may remain once it has its turn.
func WaitsFor(ctx context.Context, p *pass.Pass, live *appsv1.Deployment) podstatus.Cause {
	if !p.InRollingUpdate() || p.Facts.Waits {
		return Availability(ctx, p, live)
	}
	image := p.Cinder.Spec.Image.Reference()
	for _, b := range p.Facts.VolumeBackends {
		if b.Spec.Image == nil || !render.IsReplicaOf(live.Name, p.Cinder.Name, b.Name) {
			continue
		}
		if b.ImageMismatch(p.Cinder.Spec.OpenStackRelease) != "" {
			return podstatus.Cause{Message: fmt.Sprintf("the upgrade waits until CinderBackend %s has an image of release %s", b.Name, p.Cinder.Spec.OpenStackRelease)}
		}
		image = b.Spec.Image.Reference()
	}
	switch has, err := HasImage(ctx, p, live, image); {
	case err != nil:
		return podstatus.Cause{Message: fmt.Sprintf("the image of Deployment %s is unknown: %v", live.Name, err)}
	case !has:
		return podstatus.Cause{Message: fmt.Sprintf("Deployment %s still uses an earlier image", live.Name)}
	}
	if state := podstatus.ProgressOf(live, p.TargetNow()); state.Available && !state.Complete {
		return deploymentCause(ctx, p, live).After(state.Message)
	}
	return Availability(ctx, p, live)
}

// Availability says why a Deployment is not available; the message is empty if it is. The spec never
// asks for zero pods, but somebody may have scaled a Deployment that the operator only reads.
func Availability(ctx context.Context, p *pass.Pass, d *appsv1.Deployment) podstatus.Cause {
	switch state := podstatus.ProgressOf(d, p.TargetNow()); {
	case !d.DeletionTimestamp.IsZero():
		return podstatus.Cause{Kind: podstatus.Terminating, Message: fmt.Sprintf("Deployment %s is being deleted", d.Name)}
	case ptr.Deref(d.Spec.Replicas, 1) == 0:
		return podstatus.Cause{Message: fmt.Sprintf("Deployment %s is scaled to zero", d.Name)}
	case !state.Available:
		return deploymentCause(ctx, p, d).After(state.Message)
	}
	return podstatus.Cause{}
}

// deploymentCause takes the cause from the pods, or from the Deployment if they cannot be created.
func deploymentCause(ctx context.Context, p *pass.Pass, d *appsv1.Deployment) podstatus.Cause {
	if !podstatus.Observed(d) {
		return podstatus.Cause{}
	}
	var pods []corev1.Pod
	if d.Spec.Selector != nil && !p.TargetNow().Before(podstatus.LastProgress(d).Add(p.Intervals.PodReadDelay)) {
		var err error
		pods, err = livepods.OfDeployment(ctx, p, d.Name, d.Spec.Selector.MatchLabels)
		pass.LogUnread(ctx, err)
	}
	for i := range pods {
		if podstatus.OnLostNode(&pods[i]) {
			p.Facts.LostPods = append(p.Facts.LostPods, pass.LostPod{Node: pods[i].Spec.NodeName, Component: d.Labels[render.LabelComponent]})
		}
	}
	return cmp.Or(livepods.Explain(ctx, p, pods, d.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType), podstatus.ReplicaFailure(d))
}
