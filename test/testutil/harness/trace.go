// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Trace records the writes and events of the operator during one test run.
type Trace struct {
	// Made is the number of creations of each object. Touched lists the successful writes to each
	// object. The keys have the form "cluster resource namespace/name".
	Made    map[string]int
	Touched map[string][]string
	// Unanswered contains the objects with a write that ended with a server error, for example
	// because the caller closed the connection. The API server may have completed such a write.
	Unanswered map[string]bool
	// Events is the number of events, by "kind name reason: note".
	Events map[string]int
}

// TraceOf returns the writes since the marks and the events about objs. It includes only writes in
// the given namespace, or in all namespaces if namespace is empty.
func (l *Lab) TraceOf(t testing.TB, namespace string, since []Mark, objs ...client.Object) Trace {
	t.Helper()
	tr := Trace{Made: map[string]int{}, Touched: map[string][]string{}, Unanswered: map[string]bool{}, Events: map[string]int{}}
	for _, m := range since {
		for _, r := range m.Writes(t) {
			if r.ObjectRef.Resource == "events" || namespace != "" && r.ObjectRef.Namespace != namespace {
				continue
			}
			what := fmt.Sprintf("%s %s %s/%s", m.cluster.Name, r.ObjectRef.Resource, r.ObjectRef.Namespace, r.ObjectRef.Name)
			if r.ResponseStatus.Code >= 300 {
				tr.Unanswered[what] = tr.Unanswered[what] || r.ResponseStatus.Code >= 500
				continue
			}
			tr.Touched[what] = append(tr.Touched[what], fmt.Sprintf("%s %s %d", r.StageTimestamp, r.Verb, r.ResponseStatus.Code))
			if r.ResponseStatus.Code == 201 {
				tr.Made[what]++
			}
		}
	}
	for _, obj := range objs {
		events, err := l.Hub.CountEvents(t.Context(), obj.GetNamespace(), obj.GetUID())
		if err != nil {
			t.Fatal(err)
		}
		for what, times := range events {
			tr.Events[fmt.Sprintf("%T %s %s", obj, obj.GetName(), what)] = times
		}
	}
	return tr
}

// Check compares the trace of a run in which the test killed the operator with the trace want of a
// run without kills.
func (tr Trace) Check(t testing.TB, want Trace) {
	t.Helper()
	for what, times := range tr.Made {
		if times > want.Made[what] {
			t.Errorf("%s was made %d times, without kills %d times; its writes: %q", what, times, want.Made[what], tr.Touched[what])
		}
	}
	for what, writes := range tr.Touched {
		// The operator writes a TargetCluster when a connection breaks or recovers. A run without
		// kills may have no such write. It writes its own CinderRollout soon after its first start.
		if want.Touched[what] == nil && !strings.Contains(what, "targetclusters") && !strings.Contains(what, "cinderrollouts") {
			t.Errorf("%s was written, without kills it was not: %q", what, writes)
		}
	}
	for what, times := range want.Made {
		// After a restart, the operator must not treat a Job as done that it only planned.
		if strings.Contains(what, " jobs ") && tr.Made[what] < times && !tr.Unanswered[what] {
			t.Errorf("%s was made %d times, without kills %d times; its writes: %q", what, tr.Made[what], times, tr.Touched[what])
		}
	}
	for what, times := range tr.Events {
		if times > max(1, want.Events[what]) {
			t.Errorf("%d events, without kills %d: %s", times, want.Events[what], what)
		}
	}
}
