// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The test writes the status in place of the operator. TestWayBack in test/e2e/real has the operator.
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
