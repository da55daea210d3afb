// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestCollect_HasTheTestOfEachBackupTarget(t *testing.T) {
	c := &v1alpha1.Cinder{Status: v1alpha1.CinderStatus{BackupTests: []v1alpha1.BackupTestStatus{
		{Name: "new"}, {Name: "broken", Result: v1alpha1.BackupTestFailed, LastRestoreTime: new(metav1.Unix(7, 0))},
	}}}
	registry := prometheus.NewRegistry()
	registry.MustRegister(prometheus.CollectorFunc(func(to chan<- prometheus.Metric) { Collect(to, c, nil, time.Now()) }))
	families, err := registry.Gather()
	got := map[string]float64{}
	for _, family := range families {
		for _, m := range family.GetMetric() {
			got[m.GetLabel()[0].GetValue()+" "+strings.TrimPrefix(family.GetName(), "cinder_operator_backup_test_")] = m.GetGauge().GetValue()
		}
	}
	if want := map[string]float64{"new failed": 0, "broken failed": 1, "broken last_restore_timestamp_seconds": 7}; err != nil || !maps.Equal(got, want) {
		t.Errorf("got %v and the error %v", got, err)
	}
}
