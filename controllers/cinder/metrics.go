// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/state"
)

// conditionMetric exports the conditions of each Cinder.
type conditionMetric struct{ *prometheus.GaugeVec }

func newConditionMetric() conditionMetric {
	return conditionMetric{prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "cinder_operator_cinder_condition",
		Help: "Conditions of a Cinder: 1 True, 0 False, -1 Unknown.",
	}, []string{"cinder", "namespace", "target_cluster", "type"})}
}

var conditionValues = map[metav1.ConditionStatus]float64{metav1.ConditionTrue: 1, metav1.ConditionFalse: 0, metav1.ConditionUnknown: -1}

// observe exports the conditions of a Cinder after the status was stored.
func (m conditionMetric) observe(cr *v1alpha1.Cinder) {
	for _, c := range cr.Status.Conditions {
		m.WithLabelValues(cr.Name, cr.Namespace, pass.ClusterName(cr), c.Type).Set(conditionValues[c.Status])
	}
	for _, typ := range append(v1alpha1.CinderOptionalConditions(), state.Conditions...) {
		if meta.FindStatusCondition(cr.Status.Conditions, typ) == nil {
			m.DeleteLabelValues(cr.Name, cr.Namespace, pass.ClusterName(cr), typ)
		}
	}
}

func (m conditionMetric) forget(key types.NamespacedName) {
	m.DeletePartialMatch(prometheus.Labels{"cinder": key.Name, "namespace": key.Namespace})
}
