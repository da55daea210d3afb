// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package podstatus

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func attempt(name string, minute int, phase corev1.PodPhase, message string) corev1.Pod {
	pod := corev1.Pod{
		Name: name, CreationTimestamp: metav1.NewTime(time.Date(2026, 1, 1, 0, minute, 0, 0, time.UTC))}
	pod.Status.Phase = phase
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{
		{Name: "injected", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: "bye"}}},
		{Name: "cinder-manage", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: message}}},
	}
	return pod
}

func TestTerminationMessage_ReadsTheSucceededAttempt(t *testing.T) {
	t.Parallel()
	failed := func(name string, minute int) corev1.Pod { return attempt(name, minute, corev1.PodFailed, name) }
	done := func(name string, minute int) corev1.Pod { return attempt(name, minute, corev1.PodSucceeded, name) }
	for name, c := range map[string]struct {
		pods []corev1.Pod
		want string
	}{
		"no pod is left":                      {nil, ""},
		"the only one":                        {[]corev1.Pod{done("a", 1)}, "a"},
		"beside failed attempts":              {[]corev1.Pod{failed("a", 1), failed("b", 2), done("c", 3)}, "c"},
		"before a younger attempt":            {[]corev1.Pod{done("a", 1), failed("b", 2)}, "a"},
		"without a success the newest":        {[]corev1.Pod{failed("b", 2), failed("c", 3), failed("a", 1)}, "c"},
		"order in the list does not count":    {[]corev1.Pod{done("c", 3), failed("a", 1)}, "c"},
		"one that runs is no success of this": {[]corev1.Pod{attempt("a", 1, corev1.PodRunning, ""), done("b", 0)}, "b"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := TerminationMessage(c.pods)
			if got != c.want {
				t.Errorf("read %v, want %q", got, c.want)
			}
		})
	}
}
