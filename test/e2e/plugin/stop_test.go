// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// A user restores the database as soon as the stop returns.
func TestStopAndStart_WaitForThePods(t *testing.T) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "plugin-stop", edge)
	lab.StartOperator(t, harness.QuickProbes()...)
	lab.Register(t, "edge-1", edge)
	cinder := harness.Cinder(ns, "cinder", "edge-1")
	lab.Deploy(t, cinder)
	lab.WaitReady(t, harness.ReadyTimeout, cinder)
	runningPods := func() int {
		var pods corev1.PodList
		if err := edge.Client.List(t.Context(), &pods, client.InNamespace(ns), client.MatchingFields{"status.phase": "Running"}); err != nil {
			t.Fatal(err)
		}
		return len(pods.Items)
	}
	expect(t, run(t, "start", "cinder", "-n", ns, "--accept-database"), cli.ExitFailed, "needs a stopped Cinder")

	expect(t, run(t, "stop", "cinder", "-n", ns, "--timeout", "5m"), cli.ExitOK, "is stopped")
	if n := runningPods(); n != 0 {
		t.Errorf("%d pods run after the stop", n)
	}

	expect(t, run(t, "start", "cinder", "-n", ns, "--accept-database", "--timeout", "5m"), cli.ExitOK, "is ready")
	if runningPods() == 0 {
		t.Error("no pod runs after the start")
	}
}

// The test writes the status in place of the operator.
func TestStart_EndsWhenTheUserMustChangeTheSpec(t *testing.T) {
	ns := lab.Namespace(t, "plugin-start")
	cinder := harness.Cinder(ns, "cinder", "edge-1")
	lab.Hub.Create(t, cinder)
	t.Cleanup(func() { lab.Remove(t, cinder) })
	for _, reason := range []string{
		v1alpha1.ReasonDowngradeNotSupported, v1alpha1.ReasonUpgradeTargetChanged, v1alpha1.ReasonUpgradePathInvalid, v1alpha1.ReasonVersionParseError,
	} {
		setStatus(t, cinder, func(s *v1alpha1.CinderStatus) {
			s.ObservedGeneration, s.Reason = cinder.Generation, reason
			s.Conditions = []metav1.Condition{{
				Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: reason, Message: reason,
				ObservedGeneration: cinder.Generation, LastTransitionTime: metav1.Now(),
			}}
		})
		expect(t, run(t, "start", "cinder", "-n", ns, "--timeout", "30s"), cli.ExitFailed, "is not ready: "+reason)
	}
}
