// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/workload"
)

func TestHostDatabase_TooFewConnectionsAreReported(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder()
	var job batchv1.Job
	f.awaitChild(&job, "cinder-db-sync")
	pod := &corev1.Pod{
		Name: "sync", Namespace: f.ns, Labels: job.Spec.Template.Labels,
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: workload.ContainerJob, Image: "registry.example.org/cinder"}}},
	}
	f.create(f.children, pod)
	ended := &corev1.ContainerStateTerminated{Message: "max_connections=151 max_user_connections=20\n"}
	pod.Status = corev1.PodStatus{
		Phase:             corev1.PodSucceeded,
		ContainerStatuses: []corev1.ContainerStatus{{Name: workload.ContainerJob, State: corev1.ContainerState{Terminated: ended}}},
	}
	if err := f.children.Status().Update(t.Context(), pod); err != nil {
		t.Fatal(err)
	}
	f.endJob("cinder-db-sync", true)
	f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionTrue, v1alpha1.ReasonDatabaseSynced)
	f.awaitOneEvent("TooFewDatabaseConnections", corev1.EventTypeWarning, "allows 20 connections", "may open 39", "raise max_user_connections")
}
