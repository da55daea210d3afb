// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestPauseAndResume_AnnotateTheCinder(t *testing.T) {
	ns := lab.Namespace(t, "plugin-pause")
	cinder := harness.Cinder(ns, "cinder", "edge-1")
	lab.Hub.Create(t, cinder)
	t.Cleanup(func() { lab.Remove(t, cinder) })
	if got := run(t, "pause", "cinder", "-n", ns, "--timeout", "1s"); got.Code != cli.ExitFailed || !strings.Contains(got.Err, "Check that it runs") {
		t.Errorf("nobody acts on the pause: %d\n%s", got.Code, got.both())
	}
	lab.StartOperator(t)
	for _, tc := range []struct {
		args                []string
		out, paused, reason string
	}{
		{[]string{"pause", "cinder", "--reason", "storage is moved"}, "Cinder plugin-pause/cinder is paused. ", "true", "storage is moved"},
		{[]string{"pause", "cinder"}, "Cinder plugin-pause/cinder is paused. ", "true", "storage is moved"},
		{[]string{"resume", "cinder"}, "Cinder plugin-pause/cinder is resumed\n", "", ""},
		{[]string{"resume", "cinder"}, "Cinder plugin-pause/cinder is resumed\n", "", ""},
	} {
		got := run(t, append(tc.args, "-n", ns)...)
		if got.Code != cli.ExitOK || !strings.HasPrefix(got.Out, tc.out) {
			t.Fatalf("%v: %d\n%s", tc.args, got.Code, got.both())
		}
		if err := lab.Hub.Client.Get(t.Context(), client.ObjectKeyFromObject(cinder), cinder); err != nil {
			t.Fatal(err)
		}
		if a := cinder.Annotations; a[v1alpha1.AnnotationPaused] != tc.paused || a[v1alpha1.AnnotationPausedReason] != tc.reason {
			t.Errorf("after %v: annotations %v", tc.args, a)
		}
	}

	harness.Change(t, lab.Hub, cinder, func(c *v1alpha1.Cinder) { c.Spec.Suspend = new(true) })
	lab.WaitFor(t, harness.ReadyTimeout, cinder, harness.Want{Type: v1alpha1.ConditionReady, Reason: v1alpha1.ReasonPaused, Message: "remove spec.suspend"})
	if got := run(t, "resume", "cinder", "-n", ns); got.Code != cli.ExitOK {
		t.Errorf("resume a Cinder with spec.suspend: %d\n%s", got.Code, got.both())
	}
}

func TestPauseAndResume_SelectByLabel(t *testing.T) {
	one, two := lab.Namespace(t, "pause-one"), lab.Namespace(t, "pause-two")
	cinders := []*v1alpha1.Cinder{harness.Cinder(one, "west", "edge-1"), harness.Cinder(one, "east", "edge-1"), harness.Cinder(two, "west", "edge-1")}
	for _, c := range cinders {
		c.Labels = map[string]string{"side": c.Name}
		lab.Hub.Create(t, c)
		t.Cleanup(func() { lab.Remove(t, c) })
	}
	lab.StartOperator(t)
	for _, tc := range []struct {
		args   []string
		code   int
		text   string
		paused [3]bool
	}{
		{[]string{"pause", "-A", "-l", " "}, cli.ExitFailed, "give the name of a Cinder", [3]bool{}},
		{[]string{"pause", "west", "-l", "side"}, cli.ExitFailed, "cannot be used with the name", [3]bool{}},
		{[]string{"pause", "-l", "side=north"}, cli.ExitFailed, "no Cinder in namespace pause-one matches", [3]bool{}},
		{[]string{"pause", "-A", "-l", "side=west"}, cli.ExitOK, "Cinder pause-two/west is paused", [3]bool{true, false, true}},
		{[]string{"resume", "-l", "side"}, cli.ExitOK, "Cinder pause-one/west is resumed", [3]bool{false, false, true}},
		{[]string{"resume", "-A", "-l", "side"}, cli.ExitOK, "Cinder pause-two/west is resumed", [3]bool{}},
	} {
		expect(t, run(t, append(tc.args, "-n", one)...), tc.code, tc.text)
		for i, c := range cinders {
			if lab.Hub.Get(t, client.ObjectKeyFromObject(c), c); c.Paused() != tc.paused[i] || c.Status.Paused != tc.paused[i] {
				t.Errorf("after %v, Cinder %s/%s has %v, and status.paused is %t", tc.args, c.Namespace, c.Name, c.Annotations, c.Status.Paused)
			}
		}
	}
}

// No operator runs, so the status still has the report of the last pause.
func TestPauseAndResume_TakeNoOldReportForANewOne(t *testing.T) {
	ns := lab.Namespace(t, "plugin-pause-old")
	cinder := harness.Cinder(ns, "cinder", "edge-1")
	lab.Hub.Create(t, cinder)
	t.Cleanup(func() { lab.Remove(t, cinder) })
	cinder.Status.Conditions = []metav1.Condition{{
		Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue, Reason: v1alpha1.ReasonPaused, LastTransitionTime: metav1.Now(),
	}}
	if err := lab.Hub.Client.Status().Update(t.Context(), cinder); err != nil {
		t.Fatal(err)
	}
	for _, command := range []string{"pause", "resume"} {
		got := run(t, command, "cinder", "-n", ns, "--timeout", "1s")
		if got.Code != cli.ExitFailed || !strings.Contains(got.Err, "the operator has not confirmed the end of the pause") {
			t.Errorf("%s: %d\n%s", command, got.Code, got.both())
		}
	}
}

func TestCompletion_NamesCindersAndClusters(t *testing.T) {
	ns := lab.Namespace(t, "plugin-completion")
	lab.Register(t, "edge-1", lab.Targets["edge-1"])
	targetCluster := &v1alpha1.TargetCluster{}
	targetCluster.Namespace, targetCluster.Name = harness.ClustersNamespace, "edge-1"
	cinder := harness.Cinder(ns, "cinder-a", "")
	for _, obj := range []client.Object{targetCluster, cinder} {
		lab.Hub.Create(t, obj)
		t.Cleanup(func() { lab.Remove(t, obj) })
	}
	for _, tc := range []struct {
		want string
		args []string
	}{
		{"edge-1\n:4\n", []string{"clusters", "check", "ed"}},
		{"edge-1\n:4\n", []string{"orphans", "delete", ""}},
		{"cinder-a\n:4\n", []string{"pause", "-n", ns, "cin"}},
		{":4\n", []string{"pause", "-n", ns, "other"}},
	} {
		if got := run(t, append([]string{"__complete"}, tc.args...)...); got.Out != tc.want {
			t.Errorf("%v completes to %q, want %q", tc.args, got.Out, tc.want)
		}
	}
}
