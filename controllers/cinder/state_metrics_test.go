// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// state returns the state metrics of the test's Cinder, backends and cluster.
func (f *fixture) state() []string {
	f.Helper()
	families, err := suite.metrics.Gather()
	if err != nil {
		f.Fatal(err)
	}
	var out []string
	for _, family := range families {
		name, isState := strings.CutSuffix(strings.TrimPrefix(family.GetName(), "cinder_operator_"), "_timestamp_seconds")
		if !isState || name == "report" {
			continue
		}
		for _, m := range family.GetMetric() {
			ours, text := false, name
			for _, l := range m.GetLabel() {
				text += fmt.Sprintf(" %s=%s", l.GetName(), l.GetValue())
				ours = ours || l.GetValue() == f.ns || f.target != "" && l.GetValue() == f.target
			}
			if ours {
				out = append(out, fmt.Sprintf("%s: %.0f", text, m.GetGauge().GetValue()))
			}
		}
	}
	slices.Sort(out)
	return out
}

func TestStateMetrics_ReportReasonAndTimeUntilTheObjectIsGone(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	registration := f.register("edge", func(s *corev1.Secret) { s.Data[v1alpha1.RegistrationKeyKubeconfig] = []byte("no kubeconfig") })
	f.cinder()
	b := f.heldBackend("nfs-a")
	f.deleteInUse(b)
	f.awaitCondition(v1alpha1.ConditionSecretsReady, metav1.ConditionFalse, v1alpha1.ReasonTargetClusterUnavailable)

	testenv.Eventually(f, "the series say what the statuses say", func(ctx context.Context) error {
		cr, tc := f.get(), &v1alpha1.TargetCluster{}
		if err := suite.hub.Get(ctx, client.ObjectKey{Namespace: clustersNamespace, Name: f.target}, tc); err != nil {
			return err
		}
		if err := suite.hub.Get(ctx, client.ObjectKeyFromObject(b), b); err != nil {
			return err
		}
		refused := meta.FindStatusCondition(tc.Status.Conditions, v1alpha1.ConditionAccepted)
		if refused == nil || refused.Reason != v1alpha1.ReasonKubeconfigInvalid {
			return fmt.Errorf("the TargetCluster has the conditions %s", conditionsText(tc.Status.Conditions))
		}
		var want []string
		for _, c := range cr.Status.Conditions {
			reason := c.Reason
			if c.Type == v1alpha1.ConditionReady {
				reason = v1alpha1.ReasonTargetClusterUnavailable
			}
			want = append(want, fmt.Sprintf("cinder_unmet_condition cinder=cinder namespace=%s reason=%s target_cluster=%s type=%s: %d",
				f.ns, reason, f.target, c.Type, c.LastTransitionTime.Unix()))
		}
		for _, c := range tc.Status.Conditions {
			want = append(want, fmt.Sprintf("target_cluster_unmet_condition cluster=%s reason=%s type=%s: %d", f.target, c.Reason, c.Type, c.LastTransitionTime.Unix()))
		}
		want = append(want, fmt.Sprintf("deletion cinder=cinder kind=CinderBackend name=nfs-a namespace=%s target_cluster=%s: %d", f.ns, f.target, b.DeletionTimestamp.Unix()))
		slices.Sort(want)
		if got := f.state(); !slices.Equal(got, want) {
			return fmt.Errorf("\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
		return nil
	})

	f.removeCinder()
	f.removeBackend(b)
	if err := suite.hub.Delete(t.Context(), registration); err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(f, "no series of what is gone", func(context.Context) error {
		if left := f.state(); len(left) > 0 {
			return errors.New(strings.Join(left, "\n"))
		}
		return nil
	})
}

func TestStateMetrics_AreAbsentForAReadyCinder(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.report()
	f.install()
	testenv.Eventually(f, "no series", func(context.Context) error {
		if left := f.state(); len(left) > 0 {
			return errors.New(strings.Join(left, "\n"))
		}
		return nil
	})
}

func TestStateMetrics_AreExportedByTheLeaderOnly(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	f.cinder()
	f.awaitCondition(v1alpha1.ConditionSecretsReady, metav1.ConditionFalse, v1alpha1.ReasonTargetClusterUnavailable)
	registry, elected := prometheus.NewRegistry(), make(chan struct{})
	if err := cinder.RegisterStateMetrics(registry, suite.hub, elected, true); err != nil {
		t.Fatal(err)
	}
	if families, err := registry.Gather(); err != nil || len(families) > 0 {
		t.Errorf("it exports %v, %v", families, err)
	}
	close(elected)
	if families, err := registry.Gather(); err != nil || len(families) == 0 {
		t.Errorf("the elected one exports %v, %v", families, err)
	}
}
