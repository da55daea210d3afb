// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

func TestIsDue_WaitsLongerAfterALongFailure(t *testing.T) {
	end := time.Now()
	job := &batchv1.Job{Status: batchv1.JobStatus{Conditions: []batchv1.JobCondition{
		{Type: batchv1.JobFailed, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(end)},
	}}}
	types := task{condition: v1alpha1.ConditionVolumeTypesReady}
	for failsFor, want := range map[time.Duration]time.Duration{0: retryInterval, 20 * time.Minute: 20 * time.Minute, 24 * time.Hour: checkInterval} {
		cr := &v1alpha1.Cinder{}
		cr.Status.Conditions = []metav1.Condition{{Type: types.condition, Status: metav1.ConditionFalse, LastTransitionTime: metav1.NewTime(end.Add(-failsFor))}}
		p := (&pass.Env{Now: func() time.Time { return end }}).NewPass(cr, nil)
		if due := isDue(p, types, job); due || p.RequeueAfter() != want {
			t.Errorf("after failures for %s, due is %t and the pause is %s, want %s", failsFor, due, p.RequeueAfter(), want)
		}
	}
}
