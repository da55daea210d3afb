// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"fmt"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// eventKey identifies a warning that may last for many passes: the reason of the event, and a
// subject if a Cinder can have several such warnings.
type eventKey struct{ reason, subject string }

// eventDedup stores the last note of each warning, so that the event is not repeated in every pass.
// The message of the condition cannot replace it: another problem may hide the warning there for a
// while, and the event would be repeated afterwards.
type eventDedup struct {
	mu      sync.Mutex // guards the field below
	cinders map[types.NamespacedName]sentNotes
}

// sentNotes are the notes of one Cinder. The UID distinguishes it from a later Cinder of the same
// name.
type sentNotes struct {
	uid   types.UID
	notes map[eventKey]string
}

func newEventDedup() *eventDedup {
	return &eventDedup{cinders: map[types.NamespacedName]sentNotes{}}
}

// lastNote returns the last note of a warning, and whether there was one.
func (t *eventDedup) lastNote(cr *v1alpha1.Cinder, f eventKey) (string, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	note, ok := t.notesOf(cr)[f]
	return note, ok
}

func (t *eventDedup) markSent(cr *v1alpha1.Cinder, f eventKey, note string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	notes := t.notesOf(cr)
	if notes == nil {
		notes = map[eventKey]string{}
		t.cinders[client.ObjectKeyFromObject(cr)] = sentNotes{uid: cr.UID, notes: notes}
	}
	notes[f] = note
}

// subjects returns the subjects of all warnings with the reason.
func (t *eventDedup) subjects(cr *v1alpha1.Cinder, reason string) []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	var out []string
	for f := range t.notesOf(cr) {
		if f.reason == reason {
			out = append(out, f.subject)
		}
	}
	return out
}

// reset deletes the note of a warning that no longer applies. If the problem returns, a new event
// is recorded.
func (t *eventDedup) reset(cr *v1alpha1.Cinder, f eventKey) {
	t.mu.Lock()
	defer t.mu.Unlock()
	notes := t.notesOf(cr)
	delete(notes, f)
	if len(notes) == 0 {
		delete(t.cinders, client.ObjectKeyFromObject(cr))
	}
}

// forget deletes all notes of a Cinder.
func (t *eventDedup) forget(key types.NamespacedName) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.cinders, key)
}

// notesOf returns the notes of a Cinder. The caller holds mu.
func (t *eventDedup) notesOf(cr *v1alpha1.Cinder) map[eventKey]string {
	if was := t.cinders[client.ObjectKeyFromObject(cr)]; was.uid == cr.UID {
		return was.notes
	}
	return nil
}

// warnOnce records a warning, unless its last note is the same. After a restart, this process knows
// no note: stored then says whether the condition already has this text, which means that an
// earlier process recorded the event. related is the backend with the problem, or nil.
func (r *Reconciler) warnOnce(p *Pass, f eventKey, related *corev1.ObjectReference, note string, stored bool) {
	was, reported := r.eventDedup.lastNote(p.Cinder, f)
	switch {
	case reported && was == note:
	case !reported && stored:
		r.eventDedup.markSent(p.Cinder, f, note)
	default:
		// If the status write fails, the event is not recorded and must not be stored.
		p.events.add(bufferedEvent{corev1.EventTypeWarning, f.reason, note, related, func() { r.eventDedup.markSent(p.Cinder, f, note) }})
	}
}

// resetWarnings resets the warnings of a reason that no longer apply.
func (r *Reconciler) resetWarnings(p *Pass, reason string, stands func(subject string) bool) {
	for _, subject := range r.eventDedup.subjects(p.Cinder, reason) {
		if !stands(subject) {
			r.eventDedup.reset(p.Cinder, eventKey{reason, subject})
		}
	}
}

// withWarningReset wraps a step that warns about skipped backends. After the step, it resets the
// warnings about backends that are no longer skipped. It keeps the warning about a backend whose
// credentials could not be read.
func (r *Reconciler) withWarningReset(event string, run stepFunc, unread func(context.Context, *Pass, string) (bool, error)) stepFunc {
	return func(ctx context.Context, p *Pass) (ctrl.Result, error) {
		res, err := run(ctx, p)
		if err != nil {
			return res, err
		}
		for _, name := range r.eventDedup.subjects(p.Cinder, event) {
			f := eventKey{event, name}
			if p.skippedSatellites[f] {
				continue
			}
			switch waits, err := unread(ctx, p, name); {
			case err != nil:
				return ctrl.Result{}, err
			case !waits:
				r.eventDedup.reset(p.Cinder, f)
			}
		}
		return res, nil
	}
}

// stepFunc is the function of a step.
type stepFunc = func(context.Context, *Pass) (ctrl.Result, error)

func (r *Reconciler) backendCredentialsUnknown(ctx context.Context, p *Pass, name string) (bool, error) {
	b := &v1alpha1.CinderBackend{}
	return r.credentialsUnknown(ctx, p, v1alpha1.KindCinderBackend, name, b, &b.Status.Conditions)
}

func (r *Reconciler) backupBackendCredentialsUnknown(ctx context.Context, p *Pass, name string) (bool, error) {
	b := &v1alpha1.CinderBackupBackend{}
	return r.credentialsUnknown(ctx, p, v1alpha1.KindCinderBackupBackend, name, b, &b.Status.Conditions)
}

// credentialsUnknown reports whether a backend exists and its credentials could not be read. Its
// Cinder cannot have changed, because spec.cinderRef is immutable.
func (r *Reconciler) credentialsUnknown(ctx context.Context, p *Pass, kind, name string, obj client.Object, conds *[]metav1.Condition) (bool, error) {
	key := types.NamespacedName{Namespace: p.Cinder.Namespace, Name: name}
	if err := r.hub.Get(ctx, key, obj); err != nil {
		if apierrors.IsNotFound(err) {
			return false, nil
		}
		return false, fmt.Errorf("get %s %s: %w", kind, key, err)
	}
	state, _ := credentialStateOf(*conds)
	return obj.GetDeletionTimestamp().IsZero() && state == credentialsUnknown, nil
}
