// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package podstatus

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// maxPodsExplained is the number of pods of a workload whose events are read.
const maxPodsExplained = 3

// Kind classifies a Cause. It is empty if the cause is unknown.
type Kind string

// The kinds of causes.
const (
	Refused             Kind = "Refused" // by the API server
	Unschedulable       Kind = "Unschedulable"
	ImagePull           Kind = "ImagePull"
	MountFailed         Kind = "MountFailed"
	CannotStart         Kind = "CannotStart"
	Crashed             Kind = "Crashed"
	DatabaseUnreachable Kind = "DatabaseUnreachable" // a crash with this cause
	OutOfMemory         Kind = "OutOfMemory"         // a crash with this cause
	ProbeFailed         Kind = "ProbeFailed"
	NodeNotReady        Kind = "NodeNotReady"
	Terminating         Kind = "Terminating"
	Finishing           Kind = "Finishing"   // a terminating pod within its grace period
	SidecarRuns         Kind = "SidecarRuns" // after the container of a Job has ended
)

// IsFault reports whether a pod fails in a way that a change of its spec can cause, and that no normal start shows.
func (k Kind) IsFault() bool {
	return slices.Contains([]Kind{Refused, Unschedulable, ImagePull, MountFailed, CannotStart, Crashed, DatabaseUnreachable, OutOfMemory}, k)
}

// Cause says why a workload does not run. The message stays the same while the cause does.
type Cause struct {
	Kind    Kind
	Message string
}

// After returns the cause with its message after a text.
func (c Cause) After(text string) Cause {
	if c.Message != "" {
		text += ": " + c.Message
	}
	return Cause{c.Kind, text}
}

// Explain returns the cause for the newest pod that does not run. With oneAtATime, a pod starts only
// after the old one has ended, so a terminating pod is the cause. events returns the events of a pod.
// Explain calls it only if the status of the pod has no cause.
func Explain(pods []corev1.Pod, oneAtATime bool, now time.Time, events func(*corev1.Pod) []corev1.Event) Cause {
	pods = slices.SortedFunc(slices.Values(pods), newestFirst)
	stopping := TerminatingPod(pods, now)
	if oneAtATime && stopping.Kind != "" {
		return stopping
	}
	explained := 0
	for i := range pods {
		pod := &pods[i]
		if !pod.DeletionTimestamp.IsZero() || Healthy(pod) {
			continue
		}
		why := podReason(pod, now)
		if why.Kind == "" {
			if explained++; explained > maxPodsExplained {
				break
			}
			why = eventReason(pod, events(pod))
		}
		if why.Kind != "" {
			return why
		}
	}
	return stopping
}

func newestFirst(a, b corev1.Pod) int {
	return cmp.Or(b.CreationTimestamp.Compare(a.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
}
