// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestForeignObject_IsReportedAndNotChanged(t *testing.T) {
	edge := lab.Targets["edge-2"]
	lab.Register(t, "edge-2", edge)
	const ns = "foreign"
	createNamespace(t, ns, edge)
	foreign := &corev1.Service{
		Name: "cinder", Namespace: ns,
		Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 80}}, Selector: map[string]string{"app": "other"}},
	}
	edge.Create(t, foreign)
	f := &fixture{T: t, edge: edge, operator: lab.StartOperator(t), cinder: harness.Cinder(ns, "cinder", "edge-2")}
	cinder := f.cinder
	lab.Deploy(t, cinder)
	lab.WaitFor(t, harness.ReadyTimeout, cinder,
		harness.Want{Type: v1alpha1.ConditionDeploymentReady, Status: metav1.ConditionUnknown, Reason: v1alpha1.ReasonReconcileError, Message: "Service foreign/cinder"},
		harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse},
	)
	// This Cinder has conditions with each of the three statuses.
	f.expectConditionMetrics()
	for typ, want := range map[string]float64{v1alpha1.ConditionSecretsReady: 1, v1alpha1.ConditionReady: 0, v1alpha1.ConditionDeploymentReady: -1} {
		if got := f.operator.Scrape(t).OfCinder(cinder).Of("cinder_operator_cinder_condition", "type", typ, "target_cluster", "edge-2"); len(got) != 1 || got[0].Value != want {
			t.Errorf("the series of %s is %v, want %v", typ, got, want)
		}
	}
	live := &corev1.Service{}
	edge.Get(t, client.ObjectKeyFromObject(foreign), live)
	if live.ResourceVersion != foreign.ResourceVersion {
		t.Errorf("the operator changed the foreign Service: %+v", live)
	}

	edge.Delete(t, live)
	lab.WaitReady(t, harness.ReadyTimeout, cinder)

	t.Run("is not deleted with the Cinder", func(t *testing.T) {
		kept := &corev1.ConfigMap{Name: "cinder-config-notes", Namespace: ns}
		edge.Create(t, kept)
		lab.Hub.Delete(t, cinder)
		lab.Hub.WaitGone(t, harness.ReadyTimeout, cinder)
		edge.WaitNoChildren(t, harness.ReadyTimeout, cinder)
		edge.Get(t, client.ObjectKeyFromObject(kept), kept)
	})
}
