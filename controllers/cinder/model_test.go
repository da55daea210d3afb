// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

// The model has one Cinder, one registered name, and two clusters that may be behind this name. The
// reconciler's own code makes the decisions. The model provides the responses of the registry, the
// existing objects, and the state that the API server stores.

type place uint8

const (
	nowhere place = iota
	clusterA
	clusterB
)

func (p place) uid() types.UID { return types.UID([]string{"", "uid-a", "uid-b"}[p]) }

func placeOf(uid string) place {
	return map[string]place{"": nowhere, "uid-a": clusterA, "uid-b": clusterB}[uid]
}

// standing is the response of the registry for the cluster.
type standing uint8

const (
	answers standing = iota
	refusedNow
	unlisted
	lost
)

const (
	modelName = "edge"
	// A tick is half of the window, so the window ends after two ticks.
	window = 2 * tick
	tick   = time.Minute
	never  = -1
	ripe   = 2
)

// world is a state of the model. It is comparable, so that no state is visited twice.
type world struct {
	registered place
	standing   standing
	starting   bool // the operator's first attempt to connect has not ended
	unseen     bool // registered, and no pass has run since

	// The stored state of the Cinder.
	deleted, gone, finalizers, givenUp bool
	pinned, accepted                   place

	// children: where children exist. reported: where an event reported that they remain.
	children, reported [3]bool

	// Ages in ticks, up to ripe: of the deletion, of the missing registration as the process
	// recorded it, and of the real one since the process started.
	deletedFor, missingFor, reallyFor int8
}

func start() world { return world{missingFor: never, reallyFor: never} }

var errModelStart = &clusters.UnavailableError{Cluster: modelName, Cause: clusters.CauseNotKnownYet, Message: "starting"}

// registryOf responds as the registry would in this state.
type registryOf struct {
	Registry
	w *world
}

// modelTarget is a connected cluster.
type modelTarget struct {
	clusters.Target
	at place
}

func (m modelTarget) Name() string   { return modelName }
func (m modelTarget) UID() types.UID { return m.at.uid() }
func (m modelTarget) IsHub() bool    { return false }

func (m modelTarget) HasUID(uid types.UID) bool           { return uid == m.at.uid() }
func (m modelTarget) CheckIdentity(context.Context) error { return nil }

func (r registryOf) answer(deletion bool) (clusters.Target, error) {
	fail := func(cause clusters.UnavailableCause) (clusters.Target, error) {
		return nil, &clusters.UnavailableError{Cluster: modelName, Cause: cause, Message: fmt.Sprintf("target cluster %q: %s", modelName, cause)}
	}
	switch {
	case r.w.starting:
		return nil, errModelStart
	case r.w.registered == nowhere:
		return fail(clusters.CauseNotRegistered)
	case r.w.standing == refusedNow:
		return fail(clusters.CauseRefused)
	case r.w.standing == unlisted:
		return fail(clusters.CauseNamespaceNotServed)
	case r.w.standing == lost:
		return fail(clusters.CauseUnreachable)
	}
	return modelTarget{at: r.w.registered}, nil
}

func (r registryOf) Resolve(context.Context, *v1alpha1.Cinder) (clusters.Target, error) {
	return r.answer(false)
}

func (r registryOf) ResolveForDeletion(context.Context, *v1alpha1.TargetClusterRefSpec, string) (clusters.Target, error) {
	return r.answer(true)
}

var modelNow = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

func ago(ticks int8) time.Time { return modelNow.Add(-time.Duration(ticks) * tick) }

// cinder returns the stored Cinder of this state.
func (w *world) cinder() *v1alpha1.Cinder {
	cr := &v1alpha1.Cinder{Name: "cinder", Namespace: "openstack", Annotations: map[string]string{}}
	cr.Spec.TargetClusterRef = &v1alpha1.TargetClusterRefSpec{Name: modelName}
	if w.deleted {
		at := metav1.NewTime(ago(w.deletedFor))
		cr.DeletionTimestamp = &at
	}
	if w.givenUp {
		cr.Annotations[v1alpha1.AnnotationAbandonChildren] = "true"
	}
	if w.accepted != nowhere {
		cr.Annotations[v1alpha1.AnnotationAcceptCluster] = string(w.accepted.uid())
	}
	if w.pinned != nowhere {
		cr.Status.TargetCluster = &v1alpha1.TargetClusterStatusRef{Name: modelName, UID: string(w.pinned.uid())}
	}
	return cr
}

// pass runs one pass of the reconciler. A killed pass ends before it stores the status. The first
// result is the message of SecretsReady.
func (w *world) pass(killed bool) (reportedMessage string, broken error) {
	if w.gone {
		return "", nil
	}
	cr := w.cinder()
	r := &Reconciler{
		Registry: registryOf{w: w}, AbandonAfter: window, env: &pass.Env{Now: func() time.Time { return modelNow }},
		backupTargets: func(context.Context, *v1alpha1.Cinder) []string { return nil },
	}
	if w.missingFor != never {
		r.unregistered.add(modelName, ago(w.missingFor))
	}
	if w.unseen = false; w.registered != nowhere {
		w.reallyFor = never
	}
	target, err := r.resolveTarget(context.Background(), cr)
	w.missingFor = never
	if _, ok := r.unregistered.since.Load(modelName); ok {
		w.missingFor = int8(r.unregistered.age(modelName, modelNow) / tick)
	}
	if isNotKnownYet(err) {
		return "", nil
	}
	p := (&pass.Env{}).NewPass(cr, target)
	if w.deleted {
		return w.deletion(r, p, err, killed)
	}
	if err != nil {
		u, ok := clusters.AsUnavailable(err)
		if !ok || !strings.HasPrefix(u.Message, `target cluster "edge"`) {
			return "", fmt.Errorf("a living Cinder that is not served says: %w", err)
		}
		return u.Message, nil
	}
	if !w.finalizers {
		w.finalizers = true // a write of its own, before the pass ends
		return "", nil
	}
	if r.acceptCluster(context.Background(), p) || p.SetCluster() {
		if !killed {
			w.store(p)
		}
		return "", nil
	}
	here := target.(modelTarget).at //nolint:forcetypeassert // the model makes no other
	w.children[here], w.reported[here] = true, false
	return "", nil
}

// store writes the status at the end of a pass, and then sends the events.
func (w *world) store(p *pass.Pass) {
	recorder := events.NewFakeRecorder(1)
	p.Recorder = recorder
	if p.FlushEvents(true); len(recorder.Events) > 0 {
		w.reported[w.pinned] = true
	}
	w.pinned = placeOf(p.Cinder.Status.TargetCluster.UID)
	w.reported[w.pinned] = false
}

func (w *world) deletion(r *Reconciler, p *pass.Pass, err error, killed bool) (reportedMessage string, broken error) {
	before := *w
	if err == nil {
		w.children[w.registered] = false
		if killed {
			return "", nil // between the sweep and the finalizers
		}
	}
	v := decideDeletion(r.deletionInput(p, err))
	if !v.release {
		if err == nil || !strings.Contains(v.message, err.Error()) || !strings.Contains(v.message, v1alpha1.AnnotationAbandonChildren+"=true") {
			return "", fmt.Errorf("a deleted Cinder that is held says %q of: %w", v.message, err)
		}
		return v.message, nil
	}
	byPolicy := before.registered == nowhere && before.deletedFor >= ripe && before.reallyFor >= ripe
	byAccept := err == nil && before.accepted == before.registered
	if v.abandonedOn != "" && !byPolicy && !byAccept && !before.givenUp {
		return "", fmt.Errorf("children are given up on %s without a reason", v.abandonedOn)
	}
	if v.abandonedOn == "" && err != nil {
		return "", fmt.Errorf("released without a sweep and without a report: %w", err)
	}
	w.gone, w.finalizers = true, false
	if v.abandonedOn != "" && w.pinned != nowhere {
		w.reported[w.pinned] = true
	}
	return "", nil
}

// check verifies what must be true in every state.
func (w *world) check() error {
	for _, at := range []place{clusterA, clusterB} {
		switch {
		case !w.children[at]:
		case w.gone && !w.reported[at]:
			return fmt.Errorf("the Cinder is gone, and its children on %s were not reported", at.uid())
		case w.pinned != at && !w.reported[at]:
			return fmt.Errorf("the Cinder lost track of its children on %s without a report", at.uid())
		case !w.gone && !w.finalizers:
			return fmt.Errorf("nothing holds the Cinder although it has children on %s", at.uid())
		}
	}
	return nil
}
