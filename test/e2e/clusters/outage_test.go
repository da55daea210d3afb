// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	// probeInterval is the default of --probe-interval.
	probeInterval = 10 * time.Second
	// healTimeout is the longest time that a Cinder may take to become Ready after an outage.
	healTimeout = 15 * time.Second
)

func TestOutage_TheTargetStopsAndReturns(t *testing.T) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "outage", edge)
	op := lab.StartOperator(t) // with the default probes
	reg := lab.Register(t, "edge-1", edge)
	cinder := deploy(t, lab, harness.Cinder(ns, "cinder", "edge-1"))
	before := children(t, edge, cinder)
	changing := append([]string{v1alpha1.ConditionSecretsReady, v1alpha1.ConditionReady}, harness.ReportConditions...)
	seen := conditionsExcept(cinder, changing...)

	mark, logged := edge.Mark(t), len(op.Log(t))
	start := interrupt(t, "edge-1", "start", "kill")
	lab.WaitFor(t, 90*time.Second, cinder,
		unavailable(`target cluster "edge-1" is unreachable since `),
		harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse},
		harness.Want{Type: v1alpha1.ConditionServicesUp, Status: metav1.ConditionUnknown, Reason: v1alpha1.ReasonTargetClusterUnavailable},
	)
	if now := conditionsExcept(cinder, changing...); now != seen {
		t.Errorf("the outage changed the last known state:\n%s\nwas\n%s", now, seen)
	}
	// The Cinder reports the first failed call. The TargetCluster may follow one probe later.
	lab.WaitFor(t, probeInterval, targetCluster("edge-1"), harness.Want{Type: v1alpha1.ConditionConnected, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonUnreachable})
	lab.WaitEvent(t, 10*time.Second, reg, "ClusterUnreachable")
	lost := op.Scrape(t)
	if up := lost.Of(targetMetric("up"), "cluster", "edge-1", "source", "Secret"); len(up) != 1 || up[0].Value != 0 {
		t.Errorf("/metrics does not show that edge-1 is down: %v", up)
	}
	if cached := lost.Of(targetMetric("cached_objects"), "cluster", "edge-1"); len(cached) > 0 {
		t.Errorf("the operator still caches objects of the lost cluster: %v", cached)
	}
	if lost.Sum(targetMetric("requests_total"), "cluster", "edge-1", "code", "error") == 0 {
		t.Error("/metrics counts no failed request")
	}

	start()
	lab.WaitReady(t, healTimeout, cinder)
	lab.WaitReported(t, cinder)
	outage := strings.Split(strings.TrimSpace(op.Log(t)[logged:]), "\n")
	if len(outage) != 2 || !strings.Contains(outage[0], `"Not connected"`) || !strings.Contains(outage[1], `"Connected"`) {
		t.Errorf("the log has %d lines about the outage, want one at its start and one at its end:\n%s", len(outage), strings.Join(outage, "\n"))
	}
	healed := op.Scrape(t)
	if healed.Sum(targetMetric("up"), "cluster", "edge-1") != 1 || healed.Sum(targetMetric("reconnects_total"), "cluster", "edge-1", "reason", "Unreachable") != 1 {
		t.Errorf("/metrics does not show one reconnect: %v", healed.Of(targetMetric("reconnects_total")))
	}
	expectChildren(t, edge, cinder, before)
	expectNoWrites(t, mark)
	expectRepair(t, edge, cinder, 5*time.Second)
}

func TestOutage_ABlackHoleIsNoticedAndHeals(t *testing.T) {
	edge := lab.Targets["edge-2"]
	ns := lab.Namespace(t, "hang", edge)
	lab.StartOperator(t, quickProbes...)
	lab.Register(t, "edge-2", edge)
	cinder := deploy(t, lab, harness.Cinder(ns, "cinder", "edge-2"))
	resume := interrupt(t, "edge-2", "resume", "pause")
	lab.WaitFor(t, 60*time.Second, cinder, unavailable(`target cluster "edge-2" is unreachable since `))
	resume()
	lab.WaitReady(t, healTimeout, cinder)
}

func TestOutage_ADeletionWaitsForTheTarget(t *testing.T) {
	edge := lab.Targets["edge-2"]
	ns := lab.Namespace(t, "deletion", edge)
	lab.StartOperator(t, quickProbes...)
	lab.Register(t, "edge-2", edge)
	cinder := deploy(t, lab, harness.Cinder(ns, "cinder", "edge-2"))
	start := interrupt(t, "edge-2", "start", "kill")
	lab.WaitFor(t, 60*time.Second, cinder, unavailable("unreachable"))
	lab.Hub.Delete(t, cinder.DeepCopy())
	harness.Consistently(t, 5*time.Second, "the Cinder waits for its target", func(ctx context.Context) error {
		if err := lab.Hub.Client.Get(ctx, keyOf(cinder), cinder); err != nil {
			return err
		}
		c := meta.FindStatusCondition(cinder.Status.Conditions, v1alpha1.ConditionSecretsReady)
		if c.Reason != v1alpha1.ReasonTargetClusterUnavailable {
			return fmt.Errorf("SecretsReady has the reason %s: %s", c.Reason, c.Message)
		}
		return nil
	})
	start()
	lab.Hub.WaitGone(t, 30*time.Second, cinder)
	edge.WaitNoChildren(t, 30*time.Second, cinder)
}

// conditionsExcept returns the conditions of a Cinder as text, without those of the given types.
func conditionsExcept(c *v1alpha1.Cinder, types ...string) string {
	out := ""
	for _, cond := range c.Status.Conditions {
		if !slices.Contains(types, cond.Type) {
			out += fmt.Sprintf("%s=%s %s %s %s\n", cond.Type, cond.Status, cond.Reason, cond.LastTransitionTime.UTC().Format(time.RFC3339), cond.Message)
		}
	}
	return out
}
