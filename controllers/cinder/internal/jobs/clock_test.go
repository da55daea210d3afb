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
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

type withClock struct {
	clusters.Target
	offset time.Duration
}

func (c withClock) ClockOffset() time.Duration { return c.offset }

func TestEndTime_IsByTheClockOfTheOperator(t *testing.T) {
	const skew, duration = 7 * time.Minute, time.Minute
	created := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		// server and controller are the offsets of these clocks while the Job ran, and today is that of the server now.
		server, controller, today time.Duration
		queued                    time.Duration
		noNote                    bool
	}{
		"the clocks agree":             {},
		"a late cluster":               {server: -skew, controller: -skew, today: -skew},
		"an early cluster":             {server: skew, controller: skew, today: skew},
		"an early clock has been set":  {server: skew, controller: skew},
		"a late Job controller":        {controller: -skew},
		"an early Job controller":      {controller: skew},
		"a queue on a late cluster":    {server: -skew, controller: -skew, today: -skew, queued: time.Hour},
		"no note, on a late cluster":   {server: -skew, controller: -skew, today: -skew, noNote: true},
		"no note, on an early cluster": {server: skew, controller: skew, today: skew, noNote: true},
	} {
		job := &batchv1.Job{CreationTimestamp: metav1.NewTime(created.Add(c.server))}
		if !c.noNote {
			job = withCreationTime(job, nil, created)
		}
		job = withCreationTime(job, job, created.Add(time.Hour)) // a later apply
		start := created.Add(c.controller + c.queued)
		job.Status.StartTime, job.Status.CompletionTime = new(metav1.NewTime(start)), new(metav1.NewTime(start.Add(duration)))
		job.Status.Conditions = []batchv1.JobCondition{{Type: batchv1.JobComplete, Status: corev1.ConditionTrue}}
		if c.queued > 0 {
			job.Status.Conditions = append(job.Status.Conditions, batchv1.JobCondition{Type: batchv1.JobSuspended, Status: corev1.ConditionFalse})
		}
		p := (&pass.Env{}).NewPass(&v1alpha1.Cinder{}, withClock{offset: c.today})
		if got, want := EndTime(p, job), created.Add(c.queued+duration); !got.Equal(want) {
			t.Errorf("%s: the Job has ended at %s, want %s", name, got, want)
		}
	}
}
