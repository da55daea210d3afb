// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package inspect

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestPodTrouble(t *testing.T) {
	const password = "made-up  with-two-spaces"
	event := func(pod types.UID, second int64, reason, message string) corev1.Event {
		return corev1.Event{InvolvedObject: corev1.ObjectReference{UID: pod}, LastTimestamp: metav1.Unix(second, 0), Reason: reason, Message: message}
	}
	for _, tc := range []struct {
		name   string
		events []corev1.Event
		want   string
	}{
		{"no cause", []corev1.Event{event("other", 1, "FailedMount", "no export")}, "Pending"},
		{"a known cause", []corev1.Event{event("uid-1", 1, "FailedMount", "no export"), event("uid-1", 2, "Other", "later")}, ": no export"},
		{"the last other warning", []corev1.Event{event("uid-1", 2, "NetworkNotReady", "no\n"+password), event("uid-1", 1, "Other", "earlier")}, "Pending: NetworkNotReady: no ***"},
		{"a credential where the message is cut", []corev1.Event{event("uid-1", 1, "FailedMount", strings.Repeat("x", 385)+password)}, "xx***"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			s := &Subject{Cinder: &v1alpha1.Cinder{}, PodEvents: tc.events, credentials: []string{password}}
			pod := &corev1.Pod{UID: "uid-1", Status: corev1.PodStatus{Phase: corev1.PodPending}}
			if got := s.PodTrouble(pod); !strings.HasSuffix(got, tc.want) {
				t.Errorf("got %q, want the end %q", got, tc.want)
			}
		})
	}
}
