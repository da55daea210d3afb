// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package jobs

import (
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
)

// The age of a result decides whether a change may begin, so it must not depend on the clock of the cluster. That clock
// can be set after the end of a Job, and the Job controller can have another one than the API server. So the operator
// notes its own time on each Job that it creates, and takes only the duration from the cluster.

// EndTimePrecision is the usual limit of the error of EndTime. The times of a Job have no fractions of a second, and a
// Job starts a moment after its creation.
const EndTimePrecision = 10 * time.Second

// EndTime returns when a Job has ended by the operator's clock, or the zero time. If the Job controller was slow to
// start the Job, the time is too early: a result may seem older than it is, but not newer.
func EndTime(p *pass.Pass, job *batchv1.Job) time.Time {
	if !jobstatus.Ended(job) {
		return time.Time{}
	}
	end, start := jobstatus.EndTime(job), job.Status.StartTime
	if wasSuspended(job) {
		start = &job.CreationTimestamp // the start time omits the wait in a queue
	}
	created, noted := createdAt(job)
	if !noted || start.IsZero() {
		return end.Add(-p.ClockOffset())
	}
	return created.Add(end.Sub(start.Time))
}

func wasSuspended(job *batchv1.Job) bool {
	return slices.ContainsFunc(job.Status.Conditions, func(c batchv1.JobCondition) bool { return c.Type == batchv1.JobSuspended })
}

// createdAt returns the time that the operator has noted on a Job. For the Job of a CronJob or of an earlier operator,
// it returns the time of the cluster.
func createdAt(job *batchv1.Job) (_ time.Time, noted bool) {
	if at, err := time.Parse(time.RFC3339, job.Annotations[render.AnnotationCreatedAt]); err == nil {
		return at, true
	}
	return job.CreationTimestamp.Time, false
}

// withCreationTime notes now on a new Job. An existing one keeps its note, or stays without one.
func withCreationTime(intent, live *batchv1.Job, now time.Time) *batchv1.Job {
	at := now.UTC().Format(time.RFC3339)
	if live != nil {
		at = live.Annotations[render.AnnotationCreatedAt]
	}
	if at == "" {
		return intent
	}
	intent = intent.DeepCopy()
	metav1.SetMetaDataAnnotation(&intent.ObjectMeta, render.AnnotationCreatedAt, at)
	return intent
}
