// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"testing"
	"time"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestRestart_WritesNothingInAHealthyFleet(t *testing.T) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "restart", edge)
	lab.Register(t, "edge-1", edge)
	op := lab.StartOperator(t)
	cinder := deploy(t, lab, harness.Cinder(ns, "cinder", "edge-1"))
	current := func(t *testing.T) map[string]string {
		out := versions(t, lab.Hub, ns, &v1alpha1.CinderList{}, &v1alpha1.CinderBackendList{}, &v1alpha1.CinderBackupBackendList{})
		maps.Copy(out, versions(t, lab.Hub, "", &v1alpha1.TargetClusterList{}))
		maps.Copy(out, versions(t, edge, ns, harness.ChildLists()...))
		if len(out) < 15 {
			t.Fatalf("too few objects to compare: %v", out)
		}
		return out
	}
	parent := t // the operator must outlive the subtest that starts it
	for _, how := range []struct {
		name string
		end  func()
	}{
		{"stopped", func() { op.Stop(t) }},
		{"killed", func() { op.Kill() }},
	} {
		t.Run(how.name, func(t *testing.T) {
			how.end()
			before, seen := current(t), conditionsExcept(cinder)
			hub := lab.Hub.Mark(t)
			op = lab.StartOperator(parent)
			lab.HoldsFor(t, 15*time.Second, cinder, isReady)
			// A request may change nothing, so the test compares the objects on the target.
			if after := current(t); !maps.Equal(after, before) {
				t.Errorf("a restart changed objects:\n%v\nare now\n%v", before, after)
			}
			for _, r := range hub.Writes(t) {
				t.Errorf("a restart wrote on the hub: %s %s; conditions were\n%sare\n%s", r.Verb, r.RequestURI, seen, conditionsExcept(cinder))
			}
		})
	}
}

func TestRestart_WritesNothingForAClusterThatIsDown(t *testing.T) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "restart-down", edge)
	proxy := edge.Proxy(t)
	op := lab.StartOperator(t, quickProbes...)
	lab.Register(t, "down", edge, harness.With(proxy.Kubeconfig(t)))
	lab.Register(t, "refused", edge, harness.With([]byte("none")))
	cinder := deploy(t, lab, harness.Cinder(ns, "cinder", "down"))
	proxy.Override(func(w http.ResponseWriter, _ *http.Request) bool {
		http.Error(w, "starting", http.StatusServiceUnavailable)
		return true
	})
	defer proxy.Override(func(http.ResponseWriter, *http.Request) bool { return false })
	unavailable := harness.Want{Type: v1alpha1.ConditionSecretsReady, Reason: v1alpha1.ReasonTargetClusterUnavailable}
	lab.WaitFor(t, time.Minute, cinder, unavailable)
	harness.Eventually(t, time.Minute, "the operator has reported the outage", func(context.Context) error {
		since := lab.Hub.Mark(t)
		if lab.HoldsFor(t, 3*time.Second, cinder, unavailable); len(since.Writes(t)) > 0 {
			return errors.New("it still writes")
		}
		return nil
	})
	op.Stop(t)

	since, seen := lab.Hub.Mark(t), conditionsExcept(cinder)
	lab.StartOperator(t, quickProbes...)
	lab.HoldsFor(t, 8*time.Second, cinder, unavailable)
	for _, r := range since.Writes(t) {
		t.Errorf("a restart wrote on the hub: %s %s; conditions were\n%sare\n%s", r.Verb, r.RequestURI, seen, conditionsExcept(cinder))
	}
}
