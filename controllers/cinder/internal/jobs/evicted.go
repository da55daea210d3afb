// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package jobs

import (
	"context"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/controllers/cinder/internal/livepods"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/podstatus"
)

// renewalAge is the age from which a Job is created anew after an eviction. Kubernetes doubles its pause after each
// eviction, up to ten minutes, and that time counts for the deadline of the Job. A new Job starts both again.
const renewalAge = time.Minute

// needsRenewal reports whether a Job should be replaced by an equal one.
func needsRenewal(ctx context.Context, p *pass.Pass, job *batchv1.Job) bool {
	return hasNoResult(job) && p.TargetNow().Sub(job.Status.StartTime.Time) >= renewalAge && wasEvicted(ctx, p, job)
}

// hasNoResult reports whether a Job has started, has no pod, and has counted none.
func hasNoResult(job *batchv1.Job) bool {
	s := job.Status
	uncounted := ptr.Deref(s.UncountedTerminatedPods, batchv1.UncountedTerminatedPods{})
	ended := int(s.Succeeded+s.Failed) + len(uncounted.Succeeded) + len(uncounted.Failed)
	return s.StartTime != nil && !hasPod(job) && ended == 0 && len(s.Conditions) == 0
}

// wasEvicted reports whether a Job without a result has had pods, and has lost all of them to evictions.
func wasEvicted(ctx context.Context, p *pass.Pass, job *batchv1.Job) bool {
	pods, err := livepods.ListRaw(ctx, p, podLabels(job))
	if err != nil || len(slices.DeleteFunc(pods, podstatus.Evicted)) > 0 {
		pass.LogUnread(ctx, err)
		return false
	}
	// An evicted pod is usually gone.
	events, err := livepods.Events(ctx, p, job.UID)
	pass.LogUnread(ctx, err)
	hadPod := slices.ContainsFunc(events, func(e corev1.Event) bool { return e.Reason == "SuccessfulCreate" })
	return hadPod && podstatus.Refusal(job.Name, events).Kind == ""
}
