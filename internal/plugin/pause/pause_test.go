// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pause

import (
	"strconv"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestUnconfirmed(t *testing.T) {
	for _, tc := range []struct {
		name             string
		pause, annotated bool
		reason           string
		waits, fails     bool
	}{
		{name: "pause, not confirmed", pause: true, annotated: true, reason: v1alpha1.ReasonAllReady, waits: true},
		{name: "pause, confirmed", pause: true, annotated: true, reason: v1alpha1.ReasonPaused},
		{name: "pause, confirmed but resumed by another client", pause: true, reason: v1alpha1.ReasonPaused, fails: true},
		{name: "resume, not confirmed", reason: v1alpha1.ReasonPaused, waits: true},
		{name: "resume, confirmed", reason: v1alpha1.ReasonNotAllReady},
		{name: "resume, paused by another client", annotated: true, reason: v1alpha1.ReasonAllReady, fails: true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			cinder := &v1alpha1.Cinder{}
			cinder.Annotations = map[string]string{v1alpha1.AnnotationPaused: strconv.FormatBool(tc.annotated)}
			cinder.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Reason: tc.reason}}
			if missing, err := unconfirmed(cinder, tc.pause); (missing != "") != tc.waits || (err != nil) != tc.fails {
				t.Errorf("got %q, %v", missing, err)
			}
		})
	}
}
