// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pipeline

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// testPass reconciles a PodDisruptionBudget, a built-in kind whose status has conditions.
type testPass struct {
	pdb *policyv1.PodDisruptionBudget
	mu  *sync.Mutex
	ran *[]string
	// later is the requested requeue interval.
	later time.Duration
}

func newPass() *testPass {
	return &testPass{
		pdb: &policyv1.PodDisruptionBudget{Name: "a", Namespace: "b", Generation: 7},
		mu:  &sync.Mutex{}, ran: &[]string{},
	}
}

func (p *testPass) Object() client.Object           { return p.pdb }
func (p *testPass) Conditions() *[]metav1.Condition { return &p.pdb.Status.Conditions }
func (p *testPass) RequeueAfter() time.Duration     { return p.later }
func (p *testPass) Fork() *testPass {
	return &testPass{pdb: p.pdb.DeepCopy(), mu: p.mu, ran: p.ran, later: p.later}
}

func (p *testPass) condition(typ string) metav1.Condition {
	if c := meta.FindStatusCondition(*p.Conditions(), typ); c != nil {
		return *c
	}
	return metav1.Condition{}
}

func step(name string, res ctrl.Result, err error) Step[*testPass] {
	return Step[*testPass]{Name: name, Condition: name + "Ready", Run: func(_ context.Context, p *testPass) (ctrl.Result, error) {
		p.mu.Lock()
		*p.ran = append(*p.ran, name)
		p.mu.Unlock()
		SetTrue(p.Conditions(), p.pdb.Generation, name+"Ready", "Fine", name)
		return res, err
	}}
}

func TestRun_StopsAtTheFirstRequeueAndSkipsTheGroup(t *testing.T) {
	e := Engine[*testPass]{
		Sequential: []Step[*testPass]{step("A", ctrl.Result{}, nil), step("B", ctrl.Result{RequeueAfter: time.Second}, nil), step("C", ctrl.Result{}, nil)},
		Parallel:   []Step[*testPass]{step("D", ctrl.Result{}, nil)},
	}
	p := newPass()
	res, err := e.Run(t.Context(), p)
	if err != nil || res.RequeueAfter != time.Second {
		t.Fatalf("got %v, %v", res, err)
	}
	if diff := cmp.Diff([]string{"A", "B"}, *p.ran); diff != "" {
		t.Error(diff)
	}
}

// asking returns a step that requests a requeue without ending the pass.
func asking(name string, after time.Duration) Step[*testPass] {
	s := step(name, ctrl.Result{}, nil)
	run := s.Run
	s.Run = func(ctx context.Context, p *testPass) (ctrl.Result, error) {
		p.later = after
		return run(ctx, p)
	}
	return s
}

func TestRequeueAfter_IsTheShortestRequestedInterval(t *testing.T) {
	ends := func(after time.Duration) Step[*testPass] { return step("End", ctrl.Result{RequeueAfter: after}, nil) }
	for name, c := range map[string]struct {
		sequential, parallel []Step[*testPass]
		want                 time.Duration
	}{
		"a step that does not end the pass":     {sequential: []Step[*testPass]{asking("A", time.Minute)}, want: time.Minute},
		"the one that ends it, which is sooner": {sequential: []Step[*testPass]{asking("A", time.Minute), ends(time.Second)}, want: time.Second},
		"one before the one that ends it":       {sequential: []Step[*testPass]{asking("A", time.Second), ends(time.Minute)}, want: time.Second},
		"a member of the group":                 {parallel: []Step[*testPass]{asking("A", time.Hour), asking("B", time.Minute), ends(2 * time.Minute)}, want: time.Minute},
		"a step before the group":               {sequential: []Step[*testPass]{asking("A", time.Second)}, parallel: []Step[*testPass]{asking("B", time.Minute)}, want: time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			e := Engine[*testPass]{Sequential: c.sequential, Parallel: c.parallel}
			p := newPass()
			if res, err := e.Run(t.Context(), p); err != nil || res.RequeueAfter != c.want {
				t.Errorf("got %v, %v; want %s", res, err, c.want)
			}
			if want := len(c.sequential) + len(c.parallel); len(*p.ran) != want {
				t.Errorf("ran %v, want all %d", *p.ran, want)
			}
		})
	}
}

func TestRun_StopsAtAnErrorOfAGatingStep(t *testing.T) {
	boom, late := errors.New("boom"), errors.New("late")
	for name, c := range map[string]struct {
		gates func(*testPass) bool
		ran   []string
		errs  []error
	}{
		"by default":               {nil, []string{"A"}, []error{boom}},
		"when the step says so":    {func(*testPass) bool { return true }, []string{"A"}, []error{boom}},
		"and not when it says no":  {func(*testPass) bool { return false }, []string{"A", "B", "C"}, []error{boom, late}},
		"which is asked of a pass": {func(p *testPass) bool { return p.pdb.Name != "a" }, []string{"A", "B", "C"}, []error{boom, late}},
	} {
		t.Run(name, func(t *testing.T) {
			first := step("A", ctrl.Result{}, boom)
			first.StopsOnError = c.gates
			e := Engine[*testPass]{
				Sequential: []Step[*testPass]{first, asking("B", time.Minute)},
				Parallel:   []Step[*testPass]{step("C", ctrl.Result{}, late)},
			}
			p := newPass()
			res, err := e.Run(t.Context(), p)
			if !res.IsZero() {
				t.Errorf("an error comes with the result %v", res)
			}
			for _, want := range c.errs {
				if !errors.Is(err, want) {
					t.Errorf("the error is %v and lacks %q", err, want)
				}
			}
			if diff := cmp.Diff(c.ran, *p.ran); diff != "" {
				t.Error(diff)
			}
			if got := p.condition("AReady"); got.Status != metav1.ConditionUnknown || got.Reason != ReasonReconcileError {
				t.Errorf("the condition of the step is %+v", got)
			}
		})
	}
}

func TestHandledError_EndsThePassForAnyStep(t *testing.T) {
	first := step("A", ctrl.Result{}, errors.New("lost"))
	first.StopsOnError = func(*testPass) bool { return false }
	e := Engine[*testPass]{
		Sequential: []Step[*testPass]{first, step("B", ctrl.Result{}, nil)},
		OnError:    func(*testPass, string, error) (ctrl.Result, bool) { return ctrl.Result{}, true },
	}
	p := newPass()
	if res, err := e.Run(t.Context(), p); err != nil || !res.IsZero() || len(*p.ran) != 1 {
		t.Errorf("got %v, %v after %v", res, err, *p.ran)
	}
}

func TestStepError_SetsUnknownAndIsCounted(t *testing.T) {
	m, err := NewMetrics(prometheus.NewRegistry())
	if err != nil {
		t.Fatal(err)
	}
	boom := errors.New("apply Service b/a: refused")
	e := Engine[*testPass]{Metrics: m, Sequential: []Step[*testPass]{step("A", ctrl.Result{}, boom), step("B", ctrl.Result{}, nil)}}
	p := newPass()
	if _, err := e.Run(t.Context(), p); !errors.Is(err, boom) {
		t.Fatalf("got %v", err)
	}
	want := metav1.Condition{Type: "AReady", Status: metav1.ConditionUnknown, Reason: ReasonReconcileError, Message: boom.Error(), ObservedGeneration: 7}
	if diff := cmp.Diff(want, p.condition("AReady")); diff != "" {
		t.Error(diff)
	}
	if got := testutil.ToFloat64(m.errors.WithLabelValues("A", "AReady")); got != 1 {
		t.Errorf("errors counted: %v", got)
	}
	if n := testutil.CollectAndCount(m.duration); n != 1 {
		t.Errorf("series of durations: %d, want one for the one step that ran", n)
	}
}

func TestHandledError_KeepsTheConditionsOfItsStep(t *testing.T) {
	lost := errors.New("lost")
	e := Engine[*testPass]{
		Sequential: []Step[*testPass]{{Name: "A", Condition: "AReady", Run: func(context.Context, *testPass) (ctrl.Result, error) { return ctrl.Result{}, lost }}},
		OnError: func(p *testPass, name string, err error) (ctrl.Result, bool) {
			SetFalse(p.Conditions(), 7, "Reachable", "No", name+": "+err.Error())
			return ctrl.Result{RequeueAfter: 15 * time.Second}, errors.Is(err, lost)
		},
	}
	p := newPass()
	SetTrue(p.Conditions(), 6, "AReady", "Fine", "as last seen")
	res, err := e.Run(t.Context(), p)
	if err != nil || res.RequeueAfter != 15*time.Second {
		t.Fatalf("got %v, %v", res, err)
	}
	if c := p.condition("AReady"); c.Status != metav1.ConditionTrue || c.ObservedGeneration != 6 {
		t.Errorf("the step's condition moved: %+v", c)
	}
	if c := p.condition("Reachable"); c.Message != "A: lost" {
		t.Errorf("got %+v", c)
	}
}

func TestGroup_RunsEveryMemberWithItsOwnCondition(t *testing.T) {
	boom := errors.New("boom")
	meddler := step("B", ctrl.Result{RequeueAfter: time.Minute}, nil)
	run := meddler.Run
	meddler.Run = func(ctx context.Context, p *testPass) (ctrl.Result, error) {
		SetFalse(p.Conditions(), 7, "AReady", "Meddled", "")
		p.pdb.Status.CurrentHealthy = 99
		return run(ctx, p)
	}
	e := Engine[*testPass]{Parallel: []Step[*testPass]{
		step("A", ctrl.Result{RequeueAfter: time.Hour}, nil), meddler, step("C", ctrl.Result{}, boom),
	}}
	p := newPass()
	res, err := e.Run(t.Context(), p)
	if !errors.Is(err, boom) || !res.IsZero() {
		t.Fatalf("got %v, %v; want the error alone", res, err)
	}
	if len(*p.ran) != 3 {
		t.Errorf("ran %v", *p.ran)
	}
	if p.condition("AReady").Reason != "Fine" || p.pdb.Status.CurrentHealthy != 0 {
		t.Errorf("one member wrote what belongs to another: %+v", p.pdb.Status)
	}
	if c := p.condition("CReady"); c.Reason != ReasonReconcileError || c.Message != "boom" {
		t.Errorf("got %+v", c)
	}
}

func TestGroup_RequeuesAtTheEarliestRequest(t *testing.T) {
	for _, after := range [][3]time.Duration{{time.Hour, time.Minute, 0}, {time.Minute, 0, time.Hour}, {0, time.Hour, time.Minute}} {
		e := Engine[*testPass]{}
		for i, d := range after {
			e.Parallel = append(e.Parallel, step(string(rune('A'+i)), ctrl.Result{RequeueAfter: d}, nil))
		}
		if res, err := e.Run(t.Context(), newPass()); err != nil || res.RequeueAfter != time.Minute {
			t.Errorf("requeues %v make %v, %v; want a minute", after, res, err)
		}
	}
}

func TestGroup_ReportsAPanicAsAnErrorOfItsMember(t *testing.T) {
	e := Engine[*testPass]{Parallel: []Step[*testPass]{
		{Name: "A", Condition: "AReady", Run: func(context.Context, *testPass) (ctrl.Result, error) { panic("nil map") }},
		step("B", ctrl.Result{}, nil),
	}}
	p := newPass()
	_, err := e.Run(t.Context(), p)
	if err == nil || !strings.Contains(err.Error(), "nil map") {
		t.Fatalf("got %v", err)
	}
	if c := p.condition("AReady"); c.Status != metav1.ConditionUnknown {
		t.Errorf("got %+v", c)
	}
	if p.condition("BReady").Status != metav1.ConditionTrue {
		t.Error("the other member did not finish")
	}
}

func TestReady_NeedsEveryRequiredConditionAndNamesTheFirstCause(t *testing.T) {
	const all = "every condition that counts for Ready is True"
	for name, tc := range map[string]struct {
		have            map[string]metav1.ConditionStatus
		status          metav1.ConditionStatus
		reason, message string
	}{
		"all True":                         {map[string]metav1.ConditionStatus{"A": "True", "B": "True"}, "True", "", all},
		"one False":                        {map[string]metav1.ConditionStatus{"A": "True", "B": "False"}, "False", "ReasonOfB", "B says why"},
		"one Unknown":                      {map[string]metav1.ConditionStatus{"A": "Unknown", "B": "True"}, "False", "ReasonOfA", "A says why"},
		"one missing":                      {map[string]metav1.ConditionStatus{"B": "True"}, "False", ReasonPending, "A is not reconciled yet"},
		"one missing before a cause":       {map[string]metav1.ConditionStatus{"B": "False"}, "False", "ReasonOfB", "B says why"},
		"another type outside the set":     {map[string]metav1.ConditionStatus{"A": "True", "B": "True", "Extra": "False"}, "True", "", all},
		"several, in the order of the set": {map[string]metav1.ConditionStatus{"B": "False", "A": "False"}, "False", "ReasonOfA", "A says why"},
	} {
		t.Run(name, func(t *testing.T) {
			var conds []metav1.Condition
			for typ, st := range tc.have {
				SetCondition(&conds, 3, typ, st, "ReasonOf"+typ, typ+" says why")
			}
			reason := Aggregate(&conds, 3, "Ready", []string{"A", "B"}, "AllReady", "NotAllReady")
			got := meta.FindStatusCondition(conds, "Ready")
			if got.Status != tc.status || got.Message != tc.message || got.ObservedGeneration != 3 {
				t.Errorf("got %+v", got)
			}
			if reason != tc.reason {
				t.Errorf("the reason is %q, want %q", reason, tc.reason)
			}
		})
	}
}

func TestReady_WaitsForConditionsOfTheCurrentGeneration(t *testing.T) {
	var conds []metav1.Condition
	SetTrue(&conds, 3, "A", "R", "")
	SetTrue(&conds, 2, "B", "R", "")
	for _, want := range []metav1.ConditionStatus{metav1.ConditionFalse, metav1.ConditionTrue} {
		Aggregate(&conds, 3, "Ready", []string{"A", "B"}, "AllReady", "NotAllReady")
		if got := meta.FindStatusCondition(conds, "Ready"); got.Status != want || (want == metav1.ConditionFalse) != strings.Contains(got.Message, "B is not reconciled since the last change of the spec") {
			t.Errorf("got %+v, want %s", got, want)
		}
		SetTrue(&conds, 3, "B", "R", "")
	}
}

func TestPending_KeepsObservedConditions(t *testing.T) {
	var conds []metav1.Condition
	SetFalse(&conds, 1, "A", "Broken", "as last seen")
	AddMissing(&conds, 2, "A", "B")
	if conds[0].Reason != "Broken" || conds[1].Reason != ReasonPending || conds[1].Status != metav1.ConditionUnknown {
		t.Errorf("got %+v", conds)
	}
}

func TestRun_LogsWhyThePassEndsEarly(t *testing.T) {
	waits := step("Waits", ctrl.Result{RequeueAfter: time.Second}, nil)
	waits.Run = func(_ context.Context, p *testPass) (ctrl.Result, error) {
		SetFalse(p.Conditions(), p.pdb.Generation, waits.Condition, "NotReady", "the database starts")
		return ctrl.Result{RequeueAfter: time.Second}, nil
	}
	for cause, s := range map[string]Step[*testPass]{
		"NotReady: the database starts": waits,
		"no answer":                     step("Fails", ctrl.Result{}, errors.New("no answer")),
	} {
		var lines []string
		logger := funcr.New(func(_, args string) { lines = append(lines, args) }, funcr.Options{Verbosity: 1})
		e := Engine[*testPass]{Sequential: []Step[*testPass]{s, step("Later", ctrl.Result{}, nil)}}
		_, _ = e.Run(log.IntoContext(t.Context(), logger), newPass())
		want := fmt.Sprintf(`"msg"="The pass ends early" "step"=%q "cause"=%q`, s.Name, cause)
		if len(lines) != 1 || !strings.HasSuffix(lines[0], want) {
			t.Errorf("the log is %q, want %q", lines, want)
		}
	}
}
