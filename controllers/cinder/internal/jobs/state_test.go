// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package jobs

import (
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/internal/jobstatus"
)

func TestJob_EndsOnlyWithAConditionThatIsTrue(t *testing.T) {
	t.Parallel()
	at := metav1.NewTime(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC))
	with := func(typ batchv1.JobConditionType, status corev1.ConditionStatus) *batchv1.Job {
		return &batchv1.Job{Status: batchv1.JobStatus{Conditions: []batchv1.JobCondition{{Type: typ, Status: status, LastTransitionTime: at}}}}
	}
	for name, c := range map[string]struct {
		job               *batchv1.Job
		succeeded, failed bool
	}{
		"no Job":                         {},
		"a new Job":                      {job: &batchv1.Job{}},
		"Complete is False":              {job: with(batchv1.JobComplete, corev1.ConditionFalse)},
		"its pods still terminate":       {job: with(batchv1.JobFailureTarget, corev1.ConditionTrue)},
		"its success is not counted yet": {job: with(batchv1.JobSuccessCriteriaMet, corev1.ConditionTrue)},
		"complete":                       {job: with(batchv1.JobComplete, corev1.ConditionTrue), succeeded: true},
		"failed":                         {job: with(batchv1.JobFailed, corev1.ConditionTrue), failed: true},
	} {
		ended := c.succeeded || c.failed
		if jobstatus.Succeeded(c.job) != c.succeeded || jobstatus.Failed(c.job) != c.failed || jobstatus.Ended(c.job) != ended || jobstatus.EndTime(c.job).Equal(at.Time) != ended {
			t.Errorf("%s: succeeded %t, failed %t, ended at %s", name, jobstatus.Succeeded(c.job), jobstatus.Failed(c.job), jobstatus.EndTime(c.job))
		}
	}
}
