// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package checks

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"

	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// annotationFindings keeps the output of a Job after a cleanup has removed its pod.
const annotationFindings = "cinder.c5c3.io/findings"

// task is a Job whose result a check needs.
type task struct {
	jobs.Result
	key string
	// render stages what the Job needs, and returns it. It returns nil if the Job cannot start yet. turn says that the Cinder's turn has come.
	render func(ctx context.Context, turn bool) (*batchv1.Job, error)
	// obsolete says that the Job of this name has checked something else. failure says why the last pass could not create the Job.
	obsolete bool
	failure  error
	// object is set for a data check. outdated says that its result does not count at the turn, and begun that the turn has passed.
	object          string
	outdated, begun bool
}

// need reads a Job, and notes it for RunJobs. key says what the Job must check. Of two checks that need one name, the first one
// wins, unless both check the same.
func (r *Run) need(ctx context.Context, name, key string, intent func(context.Context, bool) (*batchv1.Job, error)) *task {
	job, err := jobs.Get(ctx, r.p, name)
	r.failed(err)
	t := &task{key: key, render: intent, obsolete: job != nil && job.Annotations[render.AnnotationRerunKey] != key}
	if t.obsolete {
		job = nil
	}
	t.Result = jobs.ResultOf(name, job)
	if known, ok := r.failures.Get(r.p.Cinder.UID); ok && job == nil {
		t.failure = known.(map[string]error)[name]
	}
	if jobs.IsRefusal(t.failure) {
		t.Phase = jobs.Refused
	}
	if earlier := r.tasks[name]; earlier == nil || earlier.key == "" || earlier.key == key {
		r.tasks[name] = t
	}
	return t
}

// keepJob leaves a Job as it is, because this pass cannot tell whether its result is needed.
func (r *Run) keepJob(name string) {
	if r.tasks[name] == nil {
		r.tasks[name] = &task{}
	}
}

// keepResults keeps the outdated Jobs of an object from running again.
func (r *Run) keepResults(object string) {
	for _, t := range r.tasks {
		t.outdated = t.outdated && t.object != object
	}
}

// progress describes a Job that has no result. runs says that it will probably have one soon.
func (r *Run) progress(ctx context.Context, t *task, does string) (message string, runs bool) {
	r.p.PollAfter(r.p.Intervals.DatabaseWait)
	switch {
	case t.failure != nil:
		return fmt.Sprintf("Job %s cannot be created: %v", t.Name, t.failure), false
	case t.Job == nil:
		return "Job " + t.Name + " has not started yet", true
	}
	d := t.Describe(ctx, r.p, does)
	return d.Message, !d.Fault
}

func (r *Run) refusal(t *task) string {
	r.p.PollAfter(r.p.Intervals.DatabaseWait)
	return fmt.Sprintf("the cluster refuses the Job of the check: %v. Correct the operator's roles, the quota or the policy on %s", t.failure, r.p.Target)
}

// keptOutput returns the output of an ended Job, and keeps it on the Job. clean must remove what may be a credential.
func keptOutput(ctx context.Context, p *pass.Pass, job *batchv1.Job, clean func(string) (string, error)) (string, error) {
	if kept := job.Annotations[annotationFindings]; kept != "" {
		return kept, nil
	}
	output, err := jobs.Output(ctx, p, job)
	if err == nil {
		output, err = clean(output)
	}
	if err != nil {
		pass.LogUnread(ctx, err)
		return "", err
	}
	jobs.Annotate(ctx, p, job, annotationFindings, output)
	return output, nil
}

// RunJobs deletes the Jobs that no check needs, and then starts the missing ones. In this order, an obsolete Job does not fill a
// quota. turn says that the Cinder's turn has come. A Job that cannot be created is no error: the next pass shows it in its check.
func (r *Run) RunJobs(ctx context.Context, turn bool) error {
	p := r.p
	if err := deleteJobs(ctx, p, isCheck, func(name string) bool { return r.tasks[name] != nil }); err != nil {
		return err
	}
	failures := map[string]error{}
	for _, name := range slices.Sorted(maps.Keys(r.tasks)) {
		t := r.tasks[name]
		err := r.runJob(ctx, t, turn || t.begun)
		if pass.EndsPass(err) {
			return err
		}
		if err != nil {
			failures[name] = err
		}
		if (err == nil) != (t.failure == nil) {
			p.PollAfter(p.Intervals.NextPass)
		}
	}
	r.failures.Add(p.Cinder.UID, failures)
	if len(r.tasks) == 0 {
		r.startTimes.Remove(p.Cinder.UID)
	}
	return nil
}

func (r *Run) runJob(ctx context.Context, t *task, turn bool) error {
	switch {
	case t.obsolete, t.outdated && turn:
		return jobs.Delete(ctx, r.p, t.Name)
	case t.render == nil, t.Phase == jobs.Succeeded:
		return nil
	case t.Phase == jobs.Found && t.object != "":
		return nil // another run could succeed in the middle of a copy
	case t.Job == nil && !turn && !r.mayStart():
		return nil
	}
	intent, err := t.render(ctx, turn)
	if err != nil || intent == nil {
		return err
	}
	_, err = jobs.Ensure(ctx, r.p, intent)
	return err
}

// mayStart spreads the checks of a fleet. It asks for a pass at the time of this Cinder.
func (r *Run) mayStart() bool {
	p := r.p
	known, _ := r.startTimes.Get(p.Cinder.UID)
	start, ok := known.(time.Time)
	if now := p.Now(); !ok {
		start = now.Add(r.starts.ReserveN(now, 1).DelayFrom(now))
		r.startTimes.Add(p.Cinder.UID, start)
	}
	wait := start.Sub(p.Now())
	if wait > 0 {
		p.PollAfter(wait)
	}
	return wait <= 0
}

// DeleteJobs deletes the Jobs of all checks, apart from those of a takeover. The data may change during a stop, so their results must not count.
func DeleteJobs(ctx context.Context, p *pass.Pass) error {
	return deleteJobs(ctx, p, isCheck, func(string) bool { return false })
}

// isCheck reports whether a Job with these labels checks an image or data, and not a takeover.
func isCheck(labels map[string]string) bool {
	checks := labels[workload.LabelImageCheck] != "" || labels[workload.LabelDataCheck] != ""
	return checks && labels[labelTakeover] == ""
}

func deleteJobs(ctx context.Context, p *pass.Pass, match func(labels map[string]string) bool, needed func(name string) bool) error {
	names, err := jobs.Labelled(ctx, p, match)
	errs := []error{err}
	for _, name := range slices.DeleteFunc(names, needed) {
		errs = append(errs, jobs.Delete(ctx, p, name))
	}
	return errors.Join(errs...)
}
