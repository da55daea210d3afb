// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package satellite

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/storage"
	"c5c3.io/cinder-operator/projection"
)

func waitingForProjection(format string, args ...any) conditionResult {
	return conditionResult{metav1.ConditionFalse, v1alpha1.ReasonWaitingForProjection, fmt.Sprintf(format, args...)}
}

// configProjected returns the result for ConfigProjected: True when the pod template of the
// service's Deployment mounts a Secret with the current configuration of the satellite. It does not
// wait for the rollout.
func (r *reconciler) configProjected(ctx context.Context, target clusters.Target, parent *v1alpha1.Cinder, s satellite, values storage.Values) (conditionResult, error) {
	if s.needsHostAccess {
		if refusal, err := r.Registry.HostAccessRefusal(parent.Spec.TargetClusterRef, s.GetNamespace()); err != nil || refusal != "" {
			return conditionResult{metav1.ConditionFalse, v1alpha1.ReasonHostAccessNotAllowed, refusal}, err
		}
	}
	files, err := s.files(parent, values)
	if err != nil {
		// The Cinder controller skips a satellite that cannot be rendered.
		return waitingForProjection("%s cannot be rendered: %v", r.kind.name, err), nil
	}
	scope, err := r.Projector.Scope(target, parent)
	if err != nil {
		return conditionResult{}, fmt.Errorf("find the children of Cinder %s/%s: %w", parent.Namespace, parent.Name, err)
	}
	name := s.service.Name()
	deployment := &appsv1.Deployment{}
	if err := scope.Get(ctx, name, deployment); apierrors.IsNotFound(err) {
		if r.kind.name == v1alpha1.KindCinderBackend && slices.ContainsFunc(parent.Status.Warnings, func(w v1alpha1.WarningStatus) bool {
			return w.Reason == v1alpha1.EventCinderBackendSkipped && w.Subject == s.GetName()
		}) {
			return waitingForProjection("Cinder %s skips this backend, and its condition BackendsReady says why", parent.Name), nil
		}
		return waitingForProjection("Deployment %s/%s on %s does not exist yet", parent.TargetNamespace(), name, target), nil
	} else if err != nil {
		return conditionResult{}, err
	}
	base, mounted := r.kind.revisionBase(parent.Name, s.GetName()), false
	for _, secret := range slices.Sorted(maps.Keys(workload.MountedFiles(deployment.Spec.Template))) {
		if !strings.HasPrefix(secret, base+"-") {
			continue
		}
		mounted = true
		live := &corev1.Secret{}
		if err := scope.Get(ctx, secret, live); client.IgnoreNotFound(err) != nil {
			return conditionResult{}, err
		}
		if maps.EqualFunc(live.Data, files, func(data []byte, text string) bool { return string(data) == text }) {
			if behind, err := replicaWithout(ctx, scope, s.service.All(), secret); err != nil || behind != "" {
				return waitingForProjection("Deployment %s/%s on %s gets the current configuration when the other replicas are available", parent.TargetNamespace(), behind, target), err
			}
			return conditionResult{
				metav1.ConditionTrue, v1alpha1.ReasonConfigProjected,
				fmt.Sprintf("Deployment %s/%s on %s names Secret %s", parent.TargetNamespace(), name, target, secret),
			}, nil
		}
	}
	if changeWaits(parent) && mounted {
		// Otherwise a tool that waits for Ready would time out.
		return conditionResult{metav1.ConditionTrue, v1alpha1.ReasonChangeWaits, fmt.Sprintf(
			"Deployment %s/%s on %s keeps its last configuration while a change waits; UpToDate of Cinder %s says why", parent.TargetNamespace(), name, target, parent.Name)}, nil
	}
	return waitingForProjection("Deployment %s/%s on %s does not use the current configuration yet", parent.TargetNamespace(), name, target), nil
}

// replicaWithout returns the name of a Deployment after the first that does not mount a Secret, or an empty string.
func replicaWithout(ctx context.Context, scope *projection.Scope, replicas []render.Replica, secret string) (string, error) {
	for _, replica := range replicas[1:] {
		d := &appsv1.Deployment{}
		err := scope.Get(ctx, replica.Name(), d)
		if _, mounted := workload.MountedFiles(d.Spec.Template)[secret]; !mounted && !apierrors.IsNotFound(err) {
			return replica.Name(), err
		}
	}
	return "", nil
}

// changeWaits reports whether the Cinder lets a change wait for a window, a wave or running work.
func changeWaits(parent *v1alpha1.Cinder) bool {
	return slices.ContainsFunc([]*v1alpha1.ChangeStatus{parent.Status.Change, parent.Status.OperatorUpdate}, func(c *v1alpha1.ChangeStatus) bool {
		return c != nil && slices.Contains([]v1alpha1.ChangeState{
			v1alpha1.ChangeWaitingForWindow, v1alpha1.ChangeInvalidWindow, v1alpha1.ChangeWaitingForWave, v1alpha1.ChangeWaitingForIdle,
		}, c.State)
	})
}

// noticeLostDeployment sets ConfigProjected from True to False if the Deployment is gone. Without
// credentials, nothing else can be checked.
func (r *reconciler) noticeLostDeployment(ctx context.Context, target clusters.Target, parent *v1alpha1.Cinder, s satellite) error {
	if !meta.IsStatusConditionTrue(*s.conditions, v1alpha1.ConditionConfigProjected) {
		return nil
	}
	scope, err := r.Projector.Scope(target, parent)
	if err != nil {
		return fmt.Errorf("find the children of Cinder %s/%s: %w", parent.Namespace, parent.Name, err)
	}
	name := s.service.Name()
	err = scope.Get(ctx, name, &appsv1.Deployment{})
	if apierrors.IsNotFound(err) {
		s.setCondition(v1alpha1.ConditionConfigProjected, waitingForProjection("Deployment %s/%s on %s does not exist", parent.TargetNamespace(), name, target))
	}
	return client.IgnoreNotFound(err)
}
