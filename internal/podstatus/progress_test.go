// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package podstatus

import (
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// progressed returns the condition of a rollout whose last progress was ago.
func progressed(now time.Time, ago time.Duration) []appsv1.DeploymentCondition {
	return []appsv1.DeploymentCondition{
		{Type: appsv1.DeploymentAvailable, Status: corev1.ConditionTrue, LastUpdateTime: metav1.NewTime(now)},
		{Type: appsv1.DeploymentProgressing, Status: corev1.ConditionTrue, LastUpdateTime: metav1.NewTime(now.Add(-ago))},
	}
}

func TestProgressOf(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		status              appsv1.DeploymentStatus
		available, complete bool
		says                string
	}{
		"not observed yet":     {appsv1.DeploymentStatus{ObservedGeneration: 1, UpdatedReplicas: 3, AvailableReplicas: 3, Replicas: 3}, false, false, "has not started"},
		"nothing there":        {appsv1.DeploymentStatus{ObservedGeneration: 2}, false, false, "available yet"},
		"one pod short":        {appsv1.DeploymentStatus{ObservedGeneration: 2, UpdatedReplicas: 3, AvailableReplicas: 2, Replicas: 3}, false, false, "available yet"},
		"old pods still serve": {appsv1.DeploymentStatus{ObservedGeneration: 2, UpdatedReplicas: 1, AvailableReplicas: 3, Replicas: 4}, false, false, "available yet"},
		"a new pod crashes":    {appsv1.DeploymentStatus{ObservedGeneration: 2, UpdatedReplicas: 3, AvailableReplicas: 3, Replicas: 4}, false, false, "available yet"},
		"old pods are left":    {appsv1.DeploymentStatus{ObservedGeneration: 2, UpdatedReplicas: 3, AvailableReplicas: 4, Replicas: 4}, true, false, ""},
		"an old pod is going":  {appsv1.DeploymentStatus{ObservedGeneration: 2, UpdatedReplicas: 3, AvailableReplicas: 3, Replicas: 3, TerminatingReplicas: new(int32(1))}, true, false, ""},
		"all is rolled":        {appsv1.DeploymentStatus{ObservedGeneration: 2, UpdatedReplicas: 3, AvailableReplicas: 3, Replicas: 3}, true, true, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := &appsv1.Deployment{
				Name: "d", Generation: 2, Spec: appsv1.DeploymentSpec{Replicas: new(int32(3))}, Status: c.status,
			}
			got := ProgressOf(d, now)
			if got.Available != c.available || got.Complete != c.complete || !strings.Contains(got.Message, c.says) || (got.Message == "") != c.complete {
				t.Errorf("rollout is %+v", got)
			}
		})
	}
}

func TestProgressOf_NamesAPauseThatHoldsTheRollout(t *testing.T) {
	t.Parallel()
	d := &appsv1.Deployment{
		Name: "d", Namespace: "n", Spec: appsv1.DeploymentSpec{Paused: true},
		Status: appsv1.DeploymentStatus{Replicas: 1, AvailableReplicas: 1},
	}
	if got := ProgressOf(d, time.Now()); got.Complete || !strings.Contains(got.Message, "kubectl rollout resume deployment/d -n n") {
		t.Errorf("with an old pod, the rollout is %+v", got)
	}
	d.Status.UpdatedReplicas = 1
	if got := ProgressOf(d, time.Now()); !got.Complete {
		t.Errorf("with the current pod, the rollout is %+v", got)
	}
}

// Kubernetes before 1.35 does not report the number of terminating pods.
func TestProgress_WaitsForTerminatingPodsForALimitedTime(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		conditions  []appsv1.DeploymentCondition
		grace       *int64
		terminating *int32
		strategy    appsv1.DeploymentStrategyType
		complete    bool
	}{
		"the last pod began to terminate just now": {progressed(now, 0), nil, nil, "", false},
		"they may still take as long as any":       {progressed(now, 30*time.Second), nil, nil, "", false},
		"they have had as long as any":             {progressed(now, 31*time.Second), nil, nil, "", true},
		"they may take longer":                     {progressed(now, 31*time.Second), new(int64(60)), nil, "", false},
		"they have had longer":                     {progressed(now, 61*time.Second), new(int64(60)), nil, "", true},
		"they are counted, and none is left":       {progressed(now, 0), nil, new(int32(0)), "", true},
		"they are counted, and one takes too long": {progressed(now, time.Hour), nil, new(int32(1)), "", false},
		"the time of the last progress is unknown": {nil, nil, nil, "", true},
		"the new one started when they were gone":  {progressed(now, 0), new(int64(3600)), nil, appsv1.RecreateDeploymentStrategyType, true},
		"a drained pod is counted all the same":    {progressed(now, 0), new(int64(3600)), new(int32(1)), appsv1.RecreateDeploymentStrategyType, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := &appsv1.Deployment{Name: "d"}
			d.Spec.Strategy.Type = c.strategy
			d.Spec.Template.Spec.TerminationGracePeriodSeconds = c.grace
			d.Status = appsv1.DeploymentStatus{Replicas: 1, UpdatedReplicas: 1, AvailableReplicas: 1, TerminatingReplicas: c.terminating, Conditions: c.conditions}
			got := ProgressOf(d, now)
			if !got.Available || got.Complete != c.complete || (got.Message == "") != c.complete {
				t.Errorf("rollout is %+v", got)
			}
		})
	}
}
