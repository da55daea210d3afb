// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pass

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// Warning is a problem that can last for many passes.
type Warning struct {
	// Reason is the reason of the event. Subject distinguishes warnings with the same reason.
	Reason, Subject string
	// Note is the text of the event. An empty note ends the warning.
	Note string
	// Identity decides when the event is repeated. Defaults to Note.
	Identity string
	// Related is the object with the problem, or nil. Without it, the events API merges the events of
	// one reason and keeps the first note.
	Related runtime.Object
}

// Warn lists a warning in status.warnings, and queues its event if it is new or has changed. So no
// pass and no restart of the operator repeats the event. Only sequential steps may call it.
func (p *Pass) Warn(w Warning) {
	list := &p.Cinder.Status.Warnings
	entry := v1alpha1.WarningStatus{Reason: w.Reason, Subject: w.Subject, Hash: render.Digest(cmp.Or(w.Identity, w.Note))[:16]}
	if w.Note != "" && slices.Contains(*list, entry) {
		return
	}
	p.KeepWarnings(w.Reason, func(subject string) bool { return subject != w.Subject })
	if w.Note != "" {
		*list = append(*list, entry)
		p.events.add(event{corev1.EventTypeWarning, w.Reason, w.Note, w.Related, true})
	}
}

// KeepWarnings ends the warnings of a reason, except those for whose subject keep returns true. If the
// problem returns, it gets a new event.
func (p *Pass) KeepWarnings(reason string, keep func(subject string) bool) {
	status := &p.Cinder.Status
	status.Warnings = slices.DeleteFunc(status.Warnings, func(w v1alpha1.WarningStatus) bool { return w.Reason == reason && !keep(w.Subject) })
}

// BackendRef returns a reference to a backend of the Cinder, for Warning.Related.
func (p *Pass) BackendRef(kind, name string) runtime.Object {
	return &corev1.ObjectReference{APIVersion: v1alpha1.GroupVersion.String(), Kind: kind, Namespace: p.Cinder.Namespace, Name: name}
}
