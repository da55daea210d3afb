// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pass

import (
	"testing"

	"k8s.io/client-go/tools/events"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestFork_CopiesEverythingThatAStepMayChange(t *testing.T) {
	t.Parallel()
	p := (&Env{}).NewPass(&v1alpha1.Cinder{}, nil)
	p.SetTrue(v1alpha1.ConditionHPAReady, v1alpha1.ReasonHPAReady, "before")
	fork := p.Fork()
	fork.SetFalse(v1alpha1.ConditionHPAReady, v1alpha1.ReasonReconcileError, "after")
	fork.Cinder.Status.Endpoint = "changed"
	if got := (*p.Conditions())[0].Reason; got != v1alpha1.ReasonHPAReady || p.Cinder.Status.Endpoint != "" {
		t.Errorf("the fork changed the pass: %s, %q", got, p.Cinder.Status.Endpoint)
	}
}

func TestWarn_RecordsOneEventForEachProblem(t *testing.T) {
	t.Parallel()
	const reason = v1alpha1.EventCinderBackendSkipped
	type step struct {
		note, identity string
		statusRefused  bool
		wantEvent      bool
	}
	for name, steps := range map[string][]step{
		"a problem that stays":          {{note: "a", wantEvent: true}, {note: "a"}},
		"a refused status write":        {{note: "a", statusRefused: true}, {note: "a", wantEvent: true}, {note: "a"}},
		"a changed note":                {{note: "a", wantEvent: true}, {note: "b", wantEvent: true}, {note: "a", wantEvent: true}},
		"a changed note, same identity": {{note: "a", identity: "x", wantEvent: true}, {note: "b", identity: "x"}},
		"a problem that comes back":     {{note: "a", wantEvent: true}, {}, {note: "a", wantEvent: true}},
	} {
		other := v1alpha1.WarningStatus{Reason: reason, Subject: "rbd-b"}
		stored := &v1alpha1.Cinder{Status: v1alpha1.CinderStatus{Warnings: []v1alpha1.WarningStatus{other}}}
		for i, s := range steps {
			// Each pass runs in a new process.
			recorder := events.NewFakeRecorder(2)
			p := (&Env{Recorder: recorder}).NewPass(stored.DeepCopy(), nil)
			p.Warn(Warning{Reason: reason, Subject: "rbd-a", Note: s.note, Identity: s.identity})
			if p.FlushEvents(!s.statusRefused); !s.statusRefused {
				stored = p.Cinder
			}
			if got := len(recorder.Events) == 1; got != s.wantEvent {
				t.Errorf("%s: pass %d records an event: %t", name, i+1, got)
			}
		}
		if len(stored.Status.Warnings) != 2 || stored.Status.Warnings[0] != other {
			t.Errorf("%s: the warnings are %v", name, stored.Status.Warnings)
		}
	}
}

func TestUpdateCauses_KeepsACauseOnlyWithItsMessage(t *testing.T) {
	t.Parallel()
	const typ, reason, unreachable = v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDBSyncFailed, v1alpha1.CauseDatabaseUnreachable
	first := (&Env{}).NewPass(&v1alpha1.Cinder{}, nil)
	first.SetFalse(typ, reason, "no route")
	first.SetCause(typ, unreachable)
	first.UpdateCauses()
	for name, c := range map[string]struct {
		step func(*Pass)
		want v1alpha1.Cause
	}{
		"the step does not run":      {func(*Pass) {}, unreachable},
		"the step finds no cause":    {func(p *Pass) { p.SetFalse(typ, reason, "access denied") }, ""},
		"the step fails":             {func(p *Pass) { p.SetUnknown(typ, v1alpha1.ReasonReconcileError, "timeout") }, ""},
		"the condition becomes True": {func(p *Pass) { p.SetCause(typ, unreachable); p.SetTrue(typ, reason, "") }, ""},
	} {
		p := (&Env{}).NewPass(first.Cinder.DeepCopy(), nil)
		c.step(p)
		p.UpdateCauses()
		if got := p.Cinder.Status.CauseOf(typ); got != c.want {
			t.Errorf("%s: the cause is %q, want %q", name, got, c.want)
		}
	}
}
