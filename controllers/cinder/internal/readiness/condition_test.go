// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package readiness

import (
	"context"
	"errors"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

func TestReport_HoldsTheLaterServicesOnlyDuringAnUpgrade(t *testing.T) {
	const polling = 10 * time.Second
	condition := Condition{Type: "Works", Ready: "Yes", Waiting: "NotYet", Message: "it works"}
	for name, c := range map[string]struct {
		phase         v1alpha1.UpgradePhase
		missing, want string
		waits         bool
		pollAfter     time.Duration
	}{
		"nothing is missing":             {want: "Yes: it works; a note"},
		"a pod is missing":               {missing: "no pod", want: "NotYet: no pod; a note", pollAfter: polling},
		"a pod is missing in an upgrade": {phase: v1alpha1.UpgradePhaseRollingUpdate, missing: "no pod", want: "NotYet: no pod; a note", waits: true, pollAfter: polling},
	} {
		env := &pass.Env{Intervals: pass.Intervals{DeploymentPolling: polling}}
		p := env.NewPass(&v1alpha1.Cinder{Status: v1alpha1.CinderStatus{UpgradePhase: c.phase}}, nil)
		condition.Report(p, c.missing, "a note")
		set := (*p.Conditions())[0]
		if got := set.Reason + ": " + set.Message; got != c.want || p.Facts.Waits != c.waits || p.RequeueAfter() != c.pollAfter {
			t.Errorf("%s: the condition is %q, the later services wait: %v, and the next pass is after %s", name, got, p.Facts.Waits, p.RequeueAfter())
		}
	}
}

func TestObserve_ChangesOnlyWhatTheChildrenCanTell(t *testing.T) {
	condition := Condition{Type: "Works", Ready: "Yes", Waiting: "NotYet", Message: "it works"}
	for name, c := range map[string]struct {
		status          metav1.ConditionStatus
		reason, missing string
		readErr         error
		want            string
	}{
		"a good message keeps its notes": {status: metav1.ConditionTrue, reason: "Yes", want: "Yes: of the step"},
		"a pod is lost":                  {status: metav1.ConditionTrue, reason: "Yes", missing: "no pod", want: "NotYet: no pod"},
		"the pod is back":                {status: metav1.ConditionFalse, reason: "NotYet", want: "Yes: it works"},
		"only the step knows the reason": {status: metav1.ConditionFalse, reason: "Invalid", want: "Invalid: of the step"},
		"the read fails":                 {status: metav1.ConditionFalse, reason: "NotYet", readErr: errors.New("timeout"), want: "NotYet: of the step"},
	} {
		cr := &v1alpha1.Cinder{Generation: 2}
		cr.Status.Conditions = []metav1.Condition{{Type: "Works", Status: c.status, Reason: c.reason, Message: "of the step", ObservedGeneration: 1}}
		observer := condition.Observer(func(context.Context, *Children) (string, error) { return c.missing, c.readErr })
		err := Observe(t.Context(), (&pass.Env{}).NewPass(cr, nil), []Observer{observer})
		set := cr.Status.Conditions[0]
		if got := set.Reason + ": " + set.Message; got != c.want || set.ObservedGeneration != 1 || !errors.Is(err, c.readErr) {
			t.Errorf("%s: the condition is %q for generation %d, and the error is %v", name, got, set.ObservedGeneration, err)
		}
	}
}
