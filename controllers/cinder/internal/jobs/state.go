// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package jobs

import (
	"context"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/livepods"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
)

// State is all that conditions say about a Job.
type State struct {
	succeeded, failed bool
	failedPods        int32
	// works says that no pod has failed, and that one runs or has succeeded.
	works bool
	// lacksPod says that the Job has had no pod for longer than PodReadDelay.
	lacksPod bool
	// podStops says that a pod is terminating.
	podStops bool
}

// StateOf returns the state of a Job.
func StateOf(e *pass.Env, job *batchv1.Job) State {
	s := job.Status
	works := s.Succeeded > 0 || ptr.Deref(s.Ready, 0) > 0 || jobstatus.Succeeding(job)
	gotPod := hasPod(job) || s.Failed > 0 || works
	return State{
		succeeded: jobstatus.Succeeded(job), failed: jobstatus.Failed(job), failedPods: s.Failed,
		works:    works && s.Failed == 0,
		podStops: ptr.Deref(s.Terminating, 0) > 0,
		lacksPod: !gotPod && !isNew(e, job),
	}
}

// hasPod reports whether a pod of a Job has not ended. A terminating one can still run, for example on a lost node.
func hasPod(job *batchv1.Job) bool {
	return job.Status.Active > 0 || ptr.Deref(job.Status.Terminating, 0) > 0
}

// isNew reports whether a Job is so new that it may lack a pod.
func isNew(e *pass.Env, job *batchv1.Job) bool {
	created, _ := createdAt(job)
	return e.Now().Before(created.Add(e.Intervals.PodReadDelay))
}

// Description is a text about a Job, and its cause for the status.
type Description struct {
	Message string
	Cause   v1alpha1.Cause
	// Fault says that the Job has failed, or that its pod cannot run.
	Fault bool
}

// Within returns the description with its message between two texts.
func (d Description) Within(before, after string) Description {
	d.Message = before + d.Message + after
	return d
}

func describe(c podstatus.Cause) Description {
	d := Description{Message: c.Message, Fault: c.Kind.IsFault()}
	if c.Kind == podstatus.DatabaseUnreachable {
		d.Cause = v1alpha1.CauseDatabaseUnreachable
	}
	return d
}

// Progress describes a Job that has not ended, and why it has no running pod. A quota or a missing
// PriorityClass can prevent the pod permanently.
func Progress(ctx context.Context, p *pass.Pass, job *batchv1.Job, does string) Description {
	state := StateOf(p.Env, job)
	if state.works {
		return Description{Message: fmt.Sprintf("Job %s %s", job.Name, does)}
	}
	text := "waits for its pod"
	why, sidecar := problem(ctx, p, job)
	switch {
	case sidecar:
		text = "does not end"
	case state.lacksPod && hasNoResult(job) && wasEvicted(ctx, p, job):
		text = "has lost its pod to an eviction, and gets another one after a pause"
	case state.lacksPod && why.Kind == "":
		text = fmt.Sprintf("has no pod yet; its events on %s say why", p.Target)
	case state.lacksPod:
		text = "has no pod yet"
	case state.failedPods > 0:
		text = does + " after a failed attempt"
	}
	return describe(why.After("Job " + job.Name + " " + text))
}

// Failure describes a failed Job, with the error of its last pod.
func Failure(ctx context.Context, p *pass.Pass, job *batchv1.Job) Description {
	if isCopy(job) {
		return copiedFailure(job)
	}
	known, _ := p.JobFailures.Get(job.UID)
	why, ok := known.(podstatus.Cause)
	if !ok {
		if why, _ = problem(ctx, p, job); why.Kind != "" {
			p.JobFailures.Add(job.UID, why)
		}
	}
	c := jobstatus.Failure(job)
	why.Message = pass.WithNote(c.Reason+": "+c.Message, why.Message)
	failure := describe(why)
	failure.Fault = true
	return failure
}

// problem says why a Job has no running pod, or that only a sidecar keeps it running.
func problem(ctx context.Context, p *pass.Pass, job *batchv1.Job) (why podstatus.Cause, sidecar bool) {
	if isNew(p.Env, job) {
		return why, false
	}
	pods, err := livepods.List(ctx, p, podLabels(job))
	pods = slices.DeleteFunc(pods, podstatus.Evicted) // the Job does not count them either
	if err == nil && len(pods) == 0 {
		events, err := livepods.Events(ctx, p, job.UID)
		pass.LogUnread(ctx, err)
		return podstatus.Refusal(job.Name, events), false
	}
	pass.LogUnread(ctx, err)
	if why := rememberSidecar(p, job, podstatus.Sidecar(pods, time.Time{})); why.Kind != "" {
		return why, true
	}
	why = livepods.Explain(ctx, p, pods, false)
	if crashed := why.Kind == podstatus.Crashed || why.Kind == podstatus.DatabaseUnreachable; crashed && metav1.HasAnnotation(job.ObjectMeta, render.AnnotationCopiedFrom) {
		// The operator does not know the credentials of this pod, so it cannot hide them in its message.
		why = podstatus.Cause{Kind: podstatus.Crashed, Message: "a pod has failed, and its log says why"}
	}
	return why, false
}

// StuckSidecar says that only a sidecar has kept a Job running for longer than grace; else it returns
// an empty string.
func StuckSidecar(ctx context.Context, p *pass.Pass, job *batchv1.Job, grace time.Duration) (string, error) {
	if jobstatus.Ended(job) || StateOf(p.Env, job).works || job.Status.Active == 0 {
		return "", nil
	}
	pods, err := livepods.List(ctx, p, podLabels(job))
	return rememberSidecar(p, job, podstatus.Sidecar(pods, p.TargetNow().Add(-grace))).Message, err
}

// rememberSidecar keeps a cause for Failure: at its deadline, the Job deletes the pod.
func rememberSidecar(p *pass.Pass, job *batchv1.Job, why podstatus.Cause) podstatus.Cause {
	if why.Kind != "" {
		p.JobFailures.Add(job.UID, why)
	}
	return why
}

// Output returns the termination message of an ended Job; empty if the pod is gone. It can contain
// credentials: see livepods.Redact.
func Output(ctx context.Context, p *pass.Pass, job *batchv1.Job) (string, error) {
	if isCopy(job) {
		return job.Annotations[annotationOutput], nil
	}
	pods, err := livepods.ListRaw(ctx, p, podLabels(job))
	return podstatus.TerminationMessage(pods), err
}
