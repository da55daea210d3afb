// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package jobs

import (
	"time"

	batchv1 "k8s.io/api/batch/v1"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
)

// Due reports whether a Job has ended at least pause ago, and so may run again. If the pause still lasts, it asks for a
// pass at its end.
func Due(p *pass.Pass, job *batchv1.Job, pause time.Duration) bool {
	if !jobstatus.Ended(job) {
		return false
	}
	wait := EndTime(p, job).Add(pause).Sub(p.Now())
	if wait > 0 {
		p.PollAfter(wait)
	}
	return wait <= 0
}

// RepetitionKey tells the repetition of an ended Job from that Job. Render the repetition with it, and give it to Ensure.
// A pass with a stale cache then renders the same repetition, and starts no other one.
func RepetitionKey(ended *batchv1.Job) string {
	return jobstatus.EndTime(ended).UTC().Format(time.RFC3339)
}
