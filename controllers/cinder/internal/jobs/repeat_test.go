// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package jobs

import (
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

func TestDue_AsksForAPassAtTheEndOfThePause(t *testing.T) {
	now := time.Now()
	failedAgo := func(d time.Duration) *batchv1.Job {
		failed := batchv1.JobCondition{Type: batchv1.JobFailed, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(now.Add(-d))}
		return &batchv1.Job{Status: batchv1.JobStatus{Conditions: []batchv1.JobCondition{failed}}}
	}
	for name, c := range map[string]struct {
		job  *batchv1.Job
		due  bool
		poll time.Duration
	}{
		"there is no Job":     {},
		"it runs":             {job: &batchv1.Job{}},
		"the pause lasts":     {job: failedAgo(time.Minute), poll: 4 * time.Minute},
		"the pause has ended": {job: failedAgo(5 * time.Minute), due: true},
	} {
		p := (&pass.Env{Now: func() time.Time { return now }}).NewPass(&v1alpha1.Cinder{}, nil)
		if due := Due(p, c.job, 5*time.Minute); due != c.due || p.RequeueAfter() != c.poll {
			t.Errorf("%s: due is %t, and the next pass is after %s", name, due, p.RequeueAfter())
		}
	}
}
