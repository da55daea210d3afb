// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package podstatus

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// Progress says how far a Deployment has replaced its pods.
type Progress struct {
	// Available says that all desired pods of the current template are available.
	Available bool
	// Complete says that, in addition, no pod of an earlier template exists, not even a terminating one.
	Complete bool
	// Message says why the rollout is not complete. It has no counts, because they would change the
	// condition in every pass.
	Message string
}

// ProgressOf returns the progress of a Deployment. It ignores a status that is older than the
// spec. now is the time by the clock of its cluster.
func ProgressOf(d *appsv1.Deployment, now time.Time) Progress {
	if !Observed(d) {
		return Progress{Message: fmt.Sprintf("Deployment %s has changed, and Kubernetes has not started its rollout yet", d.Name)}
	}
	s := d.Status
	out := Progress{Available: Available(d)}
	unfinished := OldPods(d) > 0 || s.UpdatedReplicas < desiredPods(d)
	switch {
	case d.Spec.Paused && unfinished:
		out.Message = fmt.Sprintf("Deployment %[1]s is paused, so its rollout does not go on; on its cluster, run: kubectl rollout resume deployment/%[1]s -n %[2]s", d.Name, d.Namespace)
	case !out.Available:
		out.Message = fmt.Sprintf("Deployment %s does not have its pods available yet", d.Name)
	case OldPods(d) != 0 || ptr.Deref(s.TerminatingReplicas, 0) > 0:
		out.Message = fmt.Sprintf("Deployment %s still has pods of an earlier template", d.Name)
	case s.TerminatingReplicas == nil && d.Spec.Strategy.Type != appsv1.RecreateDeploymentStrategyType && now.Before(drainDeadline(d)):
		out.Message = fmt.Sprintf("Deployment %s may still have terminating pods of an earlier template: Kubernetes before 1.35 does not report them", d.Name)
	default:
		out.Complete = true
	}
	return out
}

// Observed reports whether the status of a Deployment describes its current spec. OldPods and Available count only then.
func Observed(d *appsv1.Deployment) bool { return d.Status.ObservedGeneration >= d.Generation }

// OldPods counts the pods of earlier templates, without terminating ones.
func OldPods(d *appsv1.Deployment) int32 { return d.Status.Replicas - d.Status.UpdatedReplicas }

// Available reports whether all desired pods of the current template are available. AvailableReplicas also counts old
// pods, which stay available until new ones replace them. A stopped Deployment is not available.
func Available(d *appsv1.Deployment) bool {
	return desiredPods(d) > 0 && d.Status.UpdatedReplicas >= desiredPods(d) && d.Status.AvailableReplicas-OldPods(d) >= desiredPods(d)
}

func desiredPods(d *appsv1.Deployment) int32 { return ptr.Deref(d.Spec.Replicas, 1) }

// drainDeadline returns the time at which the last pod of an earlier template must have ended.
// Clusters before Kubernetes 1.35 need this estimate, because they do not count terminating pods.
// Such a pod began to terminate before the last progress of the rollout, and ends within its grace
// period.
//
// A Deployment with the strategy Recreate needs no deadline: its new pod starts only after the last
// old one is gone. A Deployment without a progress deadline has no condition Progressing, so the
// function returns the zero time and the rollout does not wait. The grace period is that of the
// current template: if the same change shortens it, old pods may outlive the deadline.
func drainDeadline(d *appsv1.Deployment) time.Time {
	grace := ptr.Deref(d.Spec.Template.Spec.TerminationGracePeriodSeconds, corev1.DefaultTerminationGracePeriodSeconds)
	if at := LastProgress(d); !at.IsZero() {
		// The time has no fractions of a second, so add one second.
		return at.Add(time.Duration(grace+1) * time.Second)
	}
	return time.Time{}
}

// ReplicaFailure returns the reason why the Deployment cannot create its pods; empty if it can.
func ReplicaFailure(d *appsv1.Deployment) Cause {
	for _, c := range d.Status.Conditions {
		if c.Type == appsv1.DeploymentReplicaFailure && c.Status == corev1.ConditionTrue {
			return Cause{Refused, admissionError(d.Name, c.Message)}
		}
	}
	return Cause{}
}

// LastProgress is the time of the last progress of a rollout; zero if the Deployment has no such
// condition.
func LastProgress(d *appsv1.Deployment) time.Time {
	for _, c := range d.Status.Conditions {
		if c.Type == appsv1.DeploymentProgressing {
			return c.LastUpdateTime.Time
		}
	}
	return time.Time{}
}
