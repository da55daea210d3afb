// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package jobstatus

import (
	"cmp"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
)

func condition(job *batchv1.Job, typ batchv1.JobConditionType) *batchv1.JobCondition {
	if job == nil {
		return nil
	}
	for i, c := range job.Status.Conditions {
		if c.Type == typ && c.Status == corev1.ConditionTrue {
			return &job.Status.Conditions[i]
		}
	}
	return nil
}

// Succeeded reports whether a Job exists and has succeeded.
func Succeeded(job *batchv1.Job) bool { return condition(job, batchv1.JobComplete) != nil }

// Failed reports whether a Job exists and has failed.
func Failed(job *batchv1.Job) bool { return Failure(job) != nil }

// Failure returns the condition of a Job that has failed, and nil for any other one.
func Failure(job *batchv1.Job) *batchv1.JobCondition { return condition(job, batchv1.JobFailed) }

// Succeeding reports whether a Job has done its work. Kubernetes counts its pod, and completes it, only later.
func Succeeding(job *batchv1.Job) bool { return condition(job, batchv1.JobSuccessCriteriaMet) != nil }

// Ended reports whether a Job exists and has ended.
func Ended(job *batchv1.Job) bool { return Succeeded(job) || Failed(job) }

// EndTime returns when a Job has ended by the clock of its cluster, or the zero time.
func EndTime(job *batchv1.Job) time.Time {
	if Succeeded(job) && job.Status.CompletionTime != nil {
		return job.Status.CompletionTime.Time
	}
	if c := cmp.Or(condition(job, batchv1.JobComplete), Failure(job)); c != nil {
		return c.LastTransitionTime.Time
	}
	return time.Time{}
}
