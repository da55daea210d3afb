// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func (f *fleet) wantVerdict(name, reason string, parts ...string) {
	f.Helper()
	v := f.verdict(name)
	for _, part := range parts {
		if v.Reason != reason || !strings.Contains(v.Message, part) {
			f.Fatalf("the verdict is %+v, want the reason %q and %q in the message", v, reason, part)
		}
	}
}

func TestVerdict(t *testing.T) {
	const resume = "kubectl cinder rollout resume production"
	tell(t, []story{
		{"a stop shows behind a closed window, and without a record", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.failCanary("a1 b1")
			f.set("b1", v1alpha1.ChangeWaitingForWindow)
			f.decide()
			f.wantVerdict("b1", v1alpha1.WaitRolloutStopped, "rollout production is stopped", "a Cinder has failed", resume)
			f.change("a1 b1", "fixed")
			f.wantVerdict("b1", v1alpha1.WaitRolloutStopped, resume)
			f.wantVerdict("a1", "", "not given its go-ahead yet")
		}},
		{"a stop has other causes", "a1", func(f *fleet, _, b *v1alpha1.RolloutWave) {
			f.change("a1", "new")
			f.decide()
			f.rollout.Status.Record = nil
			f.decide()
			f.wantVerdict("a1", v1alpha1.WaitRolloutStopped, "status was lost", resume)
			b.ClusterSelector.MatchExpressions = []metav1.LabelSelectorRequirement{{Key: "wave", Operator: "Like"}}
			f.decide()
			f.wantVerdict("a1", v1alpha1.WaitRolloutStopped, "spec is invalid")
		}},
		{"a suspension names the rollout to resume", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.annotate(v1alpha1.AnnotationSuspended, "true")
			f.change("a1", "new")
			f.wantVerdict("a1", v1alpha1.WaitRolloutSuspended, resume)
			f.updateOperator()
			f.wantVerdict("a1", v1alpha1.WaitRolloutSuspended, resume)
		}},
		{"an approval shows behind a closed window, and the window alone changes nothing", "a1", func(f *fleet, a, _ *v1alpha1.RolloutWave) {
			a.Approval = v1alpha1.ApprovalRequired
			f.change("a1", "new")
			f.set("a1", v1alpha1.ChangeWaitingForWindow)
			steady := f.verdict("a1").Message
			f.wait(settle)
			f.wantVerdict("a1", v1alpha1.WaitForApproval, "kubectl cinder rollout approve production")
			f.approve()
			f.decide()
			f.wantVerdict("a1", "", steady)
			f.wait(longestWait)
			f.wantVerdict("a1", "", steady)
		}},
	})
}
