// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder"
)

// childUpdate is one update of a child.
type childUpdate struct {
	what       string
	object     client.Object
	startsPass bool
}

// checkUpdates sends the updates one after the other, and checks which of them start a pass.
func checkUpdates(t *testing.T, now time.Time, first client.Object, updates []childUpdate) {
	t.Helper()
	if !cinder.ConcernsOwner(now, clusters.Event{Object: first}) {
		t.Error("a new child starts no pass")
	}
	old := first
	for _, u := range updates {
		if got := cinder.ConcernsOwner(now, clusters.Event{Old: old, Object: u.object}); got != u.startsPass {
			t.Errorf("%s: a pass starts: %t, want %t", u.what, got, u.startsPass)
		}
		old = u.object
	}
	if !cinder.ConcernsOwner(now, clusters.Event{Object: old, Deleted: true}) {
		t.Error("a deleted child starts no pass")
	}
}

// Kubernetes writes these statuses while the pod of a Job starts, runs and ends.
func TestJobUpdates_StartAPassWhenAConditionCanChange(t *testing.T) {
	t.Parallel()
	created := time.Now()
	job := func(s batchv1.JobStatus) *batchv1.Job {
		return &batchv1.Job{Generation: 1, CreationTimestamp: metav1.NewTime(created), Status: s}
	}
	condition := func(typ batchv1.JobConditionType) batchv1.JobCondition {
		return batchv1.JobCondition{Type: typ, Status: corev1.ConditionTrue}
	}
	criteria, complete := condition(batchv1.JobSuccessCriteriaMet), condition(batchv1.JobComplete)
	start, uncounted := new(metav1.Now()), &batchv1.UncountedTerminatedPods{}

	checkUpdates(t, created, job(batchv1.JobStatus{}), []childUpdate{
		{"its pod is created", job(batchv1.JobStatus{StartTime: start, Active: 1, Ready: new(int32(0)), UncountedTerminatedPods: uncounted}), false},
		{"its pod runs", job(batchv1.JobStatus{StartTime: start, Active: 1, Ready: new(int32(1))}), true},
		{"its pod has succeeded", job(batchv1.JobStatus{StartTime: start, Conditions: []batchv1.JobCondition{criteria}}), false},
		{"the Job is complete", job(batchv1.JobStatus{StartTime: start, Succeeded: 1, Conditions: []batchv1.JobCondition{criteria, complete}}), true},
	})
	checkUpdates(t, created.Add(time.Minute), job(batchv1.JobStatus{}), []childUpdate{
		{"its pod is created after a condition has said that it lacks one", job(batchv1.JobStatus{Active: 1}), true},
		{"its pod fails", job(batchv1.JobStatus{Failed: 1}), true},
		{"the next pod is created", job(batchv1.JobStatus{Active: 1, Failed: 1}), false},
		{"the next pod fails", job(batchv1.JobStatus{Failed: 2}), true},
		{"the Job has failed", job(batchv1.JobStatus{Failed: 2, Conditions: []batchv1.JobCondition{condition(batchv1.JobFailed)}}), true},
	})
}

// Kubernetes writes these statuses while the pods of a Deployment start.
func TestDeploymentUpdates_StartAPassWhenAConditionCanChange(t *testing.T) {
	t.Parallel()
	deployment := func(s appsv1.DeploymentStatus) *appsv1.Deployment {
		return &appsv1.Deployment{Generation: 1, Spec: appsv1.DeploymentSpec{Replicas: new(int32(2))}, Status: s}
	}
	refused := appsv1.DeploymentCondition{Type: appsv1.DeploymentReplicaFailure, Status: corev1.ConditionTrue, Message: "exceeded quota"}
	scaled := deployment(appsv1.DeploymentStatus{ObservedGeneration: 1, Replicas: 2, UpdatedReplicas: 2, AvailableReplicas: 2, TerminatingReplicas: new(int32(0))})
	scaled.Generation = 2

	checkUpdates(t, time.Now(), deployment(appsv1.DeploymentStatus{}), []childUpdate{
		{"it is observed", deployment(appsv1.DeploymentStatus{ObservedGeneration: 1}), true},
		{"a quota refuses its pods", deployment(appsv1.DeploymentStatus{ObservedGeneration: 1, Conditions: []appsv1.DeploymentCondition{refused}}), true},
		{"its pods are created", deployment(appsv1.DeploymentStatus{ObservedGeneration: 1, Replicas: 2, UpdatedReplicas: 2}), true},
		{"one pod is available", deployment(appsv1.DeploymentStatus{ObservedGeneration: 1, Replicas: 2, UpdatedReplicas: 2, AvailableReplicas: 1}), false},
		{"all are available", deployment(appsv1.DeploymentStatus{ObservedGeneration: 1, Replicas: 2, UpdatedReplicas: 2, AvailableReplicas: 2, TerminatingReplicas: new(int32(0))}), true},
		{"somebody scales it", scaled, true},
	})
}
