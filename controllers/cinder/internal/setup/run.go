// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"encoding/json"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

const (
	// retryInterval is the shortest time after which a failed Job runs again.
	retryInterval = 5 * time.Minute
	retryHint     = "the operator tries again later, and at once if you delete Job "
)

// result is what a Job says about one item.
type result struct {
	Value   string `json:"value"`
	Refusal string `json:"refusal"`
	// Warning says what is wrong with an applied item.
	Warning string `json:"warning"`
}

// run is the Job that has the current input of a task.
type run struct {
	// job is nil if there is none.
	job *batchv1.Job
	// results has an entry for each item, or is nil. The values are empty if the pod of the Job is gone.
	results []result
}

// rerunKey returns the input of a Job, and for a repetition the end of its predecessor. So a pass with a stale cache
// renders the same repetition again, and starts no other one.
func rerunKey(job *batchv1.Job) (input, after string) {
	if job != nil {
		input, after, _ = strings.Cut(job.Annotations[render.AnnotationRerunKey], " ")
	}
	return input, after
}

// repeats reports whether the Job is doing what an earlier one has done.
func (r run) repeats() bool {
	_, after := rerunKey(r.job)
	return after != "" && !jobs.Ended(r.job)
}

// lastRun writes nothing.
func (r *Reconciler) lastRun(ctx context.Context, p *pass.Pass, t task) (run, error) {
	if len(t.items) == 0 {
		return run{}, nil
	}
	name, job := render.SetupName(p.Cinder.Name, t.name), &batchv1.Job{}
	err := p.Scope.Get(ctx, name, job)
	if apierrors.IsNotFound(err) {
		// The cache has a gap between a Job and its repetition.
		_, err = p.GetLive(ctx, name, job)
	}
	if input, _ := rerunKey(job); err != nil || input != t.input() || p.IsLeftover(job) {
		return run{}, err
	}
	return r.runOf(ctx, p, t, job)
}

// runOf reads the pod of an ended Job once. The Job may be nil.
func (r *Reconciler) runOf(ctx context.Context, p *pass.Pass, t task, job *batchv1.Job) (run, error) {
	if !jobs.Ended(job) || jobs.Failed(job) && !workload.RefusedAnItem(job) {
		return run{job: job}, nil
	}
	cached, _ := r.results.Get(job.UID)
	if results, ok := cached.([]result); ok {
		return run{job, results}, nil
	}
	output, err := jobs.Output(ctx, p, job)
	if err != nil {
		return run{}, err
	}
	results := parse(output, len(t.items))
	if results == nil && jobs.Succeeded(job) {
		results = make([]result, len(t.items))
	}
	for i := range results {
		for _, text := range []*string{&results[i].Refusal, &results[i].Warning} {
			if *text, err = p.Redact(ctx, *text); err != nil {
				return run{}, err
			}
		}
	}
	r.results.Add(job.UID, results)
	return run{job, results}, nil
}

func parse(output string, items int) (results []result) {
	if json.Unmarshal([]byte(output), &results) != nil || len(results) != items {
		return nil
	}
	return results
}

// ensure starts, repeats or deletes the Job of a task. outdated repeats an ended Job at once.
func (r *Reconciler) ensure(ctx context.Context, p *pass.Pass, t task, last run, outdated bool) (run, error) {
	if len(t.items) == 0 {
		return run{}, p.DeleteChild(ctx, &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Name: render.SetupName(p.Cinder.Name, t.name)}})
	}
	if last.job == nil && p.Facts.SettingUp != "" {
		return run{}, nil
	}
	_, after := rerunKey(last.job)
	switch {
	case jobs.Ended(last.job) && (outdated || isDue(p, t, last.job)):
		after = jobs.EndTime(last.job).UTC().Format(time.RFC3339)
	case last.results != nil:
		// The results can change the configuration, and for that jobs.Ensure would replace a Job with a refusal.
		return last, nil
	}
	key := strings.TrimSpace(t.input() + " " + after)
	job, err := jobs.Ensure(ctx, p, workload.Setup(p.Cinder, p.Facts.Facts, t.name, t.items, key))
	if err != nil {
		return run{}, err
	}
	if job == nil && last.repeats() {
		return last, nil
	}
	return r.runOf(ctx, p, t, job)
}

// isDue reports whether it is time to repeat an ended Job. If not, it asks for a pass at that time.
func isDue(p *pass.Pass, t task, job *batchv1.Job) bool {
	interval := t.interval
	if jobs.Failed(job) {
		// The Job may have lacked the service user.
		c := meta.FindStatusCondition(*p.Conditions(), v1alpha1.ConditionRegistered)
		if c != nil && c.Status == metav1.ConditionTrue && c.LastTransitionTime.After(jobs.EndTime(job)) {
			return true
		}
		interval = retryInterval
		// The pause grows with the age of the failure, because Keystone counts refused logins.
		if c := meta.FindStatusCondition(p.Stored, t.condition); c != nil && c.Status == metav1.ConditionFalse {
			interval = min(max(interval, jobs.EndTime(job).Sub(c.LastTransitionTime.Time)), checkInterval)
		}
	}
	if interval == 0 {
		return false
	}
	wait := jobs.EndTime(job).Add(interval).Sub(p.Now())
	if wait > 0 {
		p.PollAfter(wait)
	}
	return wait <= 0
}
