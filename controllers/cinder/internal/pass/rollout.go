// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pass

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/projection"
)

// Service describes the condition of a workload, for its step and for its observer.
type Service struct {
	// Condition is the type. Ready and Waiting are its reasons, and Message goes with Ready.
	Condition, Ready, Waiting, Message string
}

// Report sets the condition of a service, and returns the result of its step. missing says what the
// service waits for. note is appended to the message.
func (p *Pass) Report(s Service, missing, note string) ctrl.Result {
	if missing == "" {
		p.SetTrue(s.Condition, s.Ready, WithNote(s.Message, note))
		return ctrl.Result{}
	}
	p.SetFalse(s.Condition, s.Waiting, "%s", WithNote(missing, note))
	return p.WaitForRollout()
}

// WaitForRollout returns the result of a step whose rollout is not complete. It requests another pass.
// During an upgrade it also ends this pass, so that the next workload does not start its rollout.
func (p *Pass) WaitForRollout() ctrl.Result {
	p.PollAfter(p.Intervals.DeploymentPolling)
	if p.Rolling() {
		return ctrl.Result{RequeueAfter: p.Intervals.DeploymentPolling}
	}
	return ctrl.Result{}
}

// NoteFault notes whether the pods of a service or of a schema Job fail.
func (p *Pass) NoteFault(fault bool) { p.Facts.Fault = p.Facts.Fault || fault }

// AppliedRollout is Rollout for the result of an apply. It also records whether the rollout is
// complete.
func (p *Pass) AppliedRollout(ctx context.Context, live *appsv1.Deployment, err error) (podstatus.Cause, error) {
	switch {
	case errors.Is(err, projection.ErrTerminating):
		return podstatus.Cause{Kind: podstatus.Terminating, Message: err.Error()}, nil
	case err != nil:
		return podstatus.Cause{}, err
	}
	if p.Facts.RolledOut == nil {
		p.Facts.RolledOut = map[string]bool{}
	}
	p.Facts.RolledOut[live.Name] = live.DeletionTimestamp.IsZero() && podstatus.RolloutOf(live, p.Now()).Complete
	cause := p.Rollout(ctx, live)
	p.NoteFault(cause.Kind.IsFault())
	return cause, nil
}

// Rollout says what a workload waits for before its step can report it ready; the message is empty if
// it waits for nothing. During an upgrade, no pod of an earlier release may remain.
func (p *Pass) Rollout(ctx context.Context, live *appsv1.Deployment) podstatus.Cause {
	if !p.Rolling() {
		return p.Availability(ctx, live)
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
	switch has, err := p.HasImage(ctx, live, image); {
	case err != nil:
		return podstatus.Cause{Message: fmt.Sprintf("the image of Deployment %s is unknown: %v", live.Name, err)}
	case !has:
		return podstatus.Cause{Message: fmt.Sprintf("Deployment %s still uses an earlier image", live.Name)}
	}
	if state := podstatus.RolloutOf(live, p.Now()); state.Available && !state.Complete {
		return p.deploymentCause(ctx, live).After(state.Message)
	}
	return p.Availability(ctx, live)
}

// Availability says why a Deployment is not available; the message is empty if it is. The spec never
// asks for zero pods, but somebody may have scaled a Deployment that the operator only reads.
func (p *Pass) Availability(ctx context.Context, d *appsv1.Deployment) podstatus.Cause {
	switch state := podstatus.RolloutOf(d, p.Now()); {
	case !d.DeletionTimestamp.IsZero():
		return podstatus.Cause{Kind: podstatus.Terminating, Message: fmt.Sprintf("Deployment %s is being deleted", d.Name)}
	case ptr.Deref(d.Spec.Replicas, 1) == 0:
		return podstatus.Cause{Message: fmt.Sprintf("Deployment %s is scaled to zero", d.Name)}
	case !state.Available:
		return p.deploymentCause(ctx, d).After(state.Message)
	}
	return podstatus.Cause{}
}

// deploymentCause takes the cause from the pods, or from the Deployment if they cannot be created.
func (p *Pass) deploymentCause(ctx context.Context, d *appsv1.Deployment) podstatus.Cause {
	if d.Status.ObservedGeneration < d.Generation {
		return podstatus.Cause{}
	}
	var pods []corev1.Pod
	if d.Spec.Selector != nil && !p.Now().Before(podstatus.LastProgress(d).Add(p.Intervals.PodReadDelay)) {
		var err error
		pods, err = p.Pods(ctx, d.Spec.Selector.MatchLabels)
		LogUnread(ctx, err)
	}
	for i := range pods {
		if podstatus.OnLostNode(&pods[i]) {
			p.Facts.LostPods = append(p.Facts.LostPods, LostPod{pods[i].Spec.NodeName, d.Labels[render.LabelComponent]})
		}
	}
	return cmp.Or(p.Explain(ctx, pods, d.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType), podstatus.ReplicaFailure(d))
}
