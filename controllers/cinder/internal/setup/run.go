// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/livepods"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// retryInterval is the shortest time after which a failed Job runs again.
const retryInterval = 5 * time.Minute

// result is what a Job says about one item.
type result struct {
	Value   string `json:"value"`
	Refusal string `json:"refusal"`
	// Warning says what is wrong with an applied item.
	Warning string `json:"warning"`
	// LoginRefused says that Keystone has refused the password of the administrator.
	LoginRefused bool `json:"loginRefused"`
}

// run is the Job that has the current input of a task.
type run struct {
	// job is nil if there is none.
	job *batchv1.Job
	// results has an entry for each item, or is nil. The values are empty if the pod of the Job is gone.
	results []result
}

// rerunKey returns the input of a Job, and for a repetition its jobs.RepetitionKey.
func rerunKey(job *batchv1.Job) (input, after string) {
	if job != nil {
		input, after, _ = strings.Cut(job.Annotations[render.AnnotationRerunKey], " ")
	}
	return input, after
}

// repeats reports whether the Job is doing what an earlier one has done.
func (r run) repeats() bool {
	_, after := rerunKey(r.job)
	return after != "" && !jobstatus.Ended(r.job)
}

// mayLockAdmin reports whether a repetition with the same Secret may be another refused login. Keystone can lock a
// user after a few of them. A result that is lost with its pod counts too.
func (r run) mayLockAdmin(t task) bool {
	if t.adminSecret == "" || r.job == nil || !workload.RefusedAnItem(r.job) {
		return false
	}
	return len(r.results) == 0 || r.results[0].LoginRefused
}

// retryHint says when a failed Job runs again.
func (r run) retryHint(t task) string {
	if r.mayLockAdmin(t) {
		return fmt.Sprintf("so that Keystone does not lock this user, the operator tries again only if you change Secret %s or delete %s", t.adminSecret, jobs.Handle(r.job))
	}
	return "the operator tries again later, and at once if you delete " + jobs.Handle(r.job)
}

// adminSecretVersion changes with the Secret of a task. It reads only the metadata: the hub must not get that password.
// The Secret has no watch, so the next periodic pass notices a change.
func adminSecretVersion(ctx context.Context, p *pass.Pass, t task) (string, error) {
	secret := &metav1.PartialObjectMetadata{APIVersion: "v1", Kind: "Secret"}
	_, err := p.GetLive(ctx, t.adminSecret, secret)
	return secret.ResourceVersion, err
}

// lastRun writes nothing.
func (r *Reconciler) lastRun(ctx context.Context, p *pass.Pass, t task) (run, error) {
	if len(t.items) == 0 {
		return run{}, nil
	}
	name := render.SetupName(p.Cinder.Name, t.name)
	job, err := jobs.Get(ctx, p, name)
	if err == nil && job == nil {
		// The cache has a gap between a Job and its repetition.
		job = &batchv1.Job{}
		_, err = p.GetLiveChild(ctx, name, job)
	}
	if input, _ := rerunKey(job); err != nil || input != t.input() || p.IsLeftover(job) {
		return run{}, err
	}
	return r.runOf(ctx, p, t, job)
}

// runOf reads the pod of an ended Job once. The Job may be nil.
func (r *Reconciler) runOf(ctx context.Context, p *pass.Pass, t task, job *batchv1.Job) (run, error) {
	crashed := jobstatus.Failed(job) && !workload.RefusedAnItem(job)
	if !jobstatus.Ended(job) || crashed {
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
	if results == nil && jobstatus.Succeeded(job) {
		results = make([]result, len(t.items))
	}
	for i := range results {
		for _, text := range []*string{&results[i].Refusal, &results[i].Warning} {
			if *text, err = livepods.Redact(ctx, p, *text); err != nil {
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
		return run{}, jobs.Delete(ctx, p, render.SetupName(p.Cinder.Name, t.name))
	}
	if last.job == nil && p.Facts.SettingUp != "" {
		return run{}, nil
	}
	_, after := rerunKey(last.job)
	ended := jobstatus.Ended(last.job)
	var due bool
	if ended && !last.mayLockAdmin(t) {
		due = outdated || isDue(p, t, last.job)
	}
	var version string
	if last.job != nil {
		version = last.job.Annotations[render.AnnotationAdminSecretVersion]
	}
	mayStartJob := last.job == nil || due || jobstatus.Failed(last.job)
	if t.adminSecret != "" && mayStartJob {
		now, err := adminSecretVersion(ctx, p, t)
		if err != nil {
			return run{}, err
		}
		endedWithOldSecret := ended && now != version
		due = due || endedWithOldSecret
		version = now
	}
	switch {
	case due:
		after = jobs.RepetitionKey(last.job)
	case last.results != nil, last.mayLockAdmin(t):
		// The results can change the configuration, and for that jobs.Ensure would replace a Job with a refusal.
		return last, nil
	}
	key := strings.TrimSpace(t.input() + " " + after)
	job, err := jobs.Ensure(ctx, p, workload.Setup(p.Cinder, p.Facts.Facts, t.name, t.items, key, version))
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
	if jobstatus.Failed(job) {
		// The Job may have lacked the service user.
		c := meta.FindStatusCondition(*p.Conditions(), v1alpha1.ConditionRegistered)
		if c != nil && c.Status == metav1.ConditionTrue && c.LastTransitionTime.After(jobs.EndTime(p, job)) {
			return true
		}
		interval = retryInterval
		// The pause grows with the age of the failure, because Keystone counts refused logins.
		if c := meta.FindStatusCondition(p.Stored, t.condition); c != nil && c.Status == metav1.ConditionFalse {
			interval = min(max(interval, jobs.EndTime(p, job).Sub(c.LastTransitionTime.Time)), checkInterval)
		}
	}
	return interval > 0 && jobs.Due(p, job, interval)
}
