// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"

	"github.com/prometheus/client_golang/prometheus"
)

var (
	phaseMetric = prometheus.NewDesc("cinder_operator_rollout_phase",
		"The current phase and wave of each CinderRollout; always 1.", []string{"rollout", "phase", "wave"}, nil)
	cindersMetric = prometheus.NewDesc("cinder_operator_rollout_cinders",
		"Cinders with a change in each wave of a CinderRollout, by state: waiting, updating, updated, failed or skipped. position is the place of the wave, from 01.",
		[]string{"rollout", "wave", "position", "state"}, nil)
)

// collector exports the stored statuses. Only the leader has a snapshot.
type collector struct{ *controller }

// Describe implements prometheus.Collector.
func (collector) Describe(to chan<- *prometheus.Desc) {
	to <- phaseMetric
	to <- cindersMetric
}

// Collect implements prometheus.Collector.
func (c collector) Collect(to chan<- prometheus.Metric) {
	s := c.snapshot.Load()
	if s == nil {
		return
	}
	for _, r := range s.sorted {
		if r.Status.Phase != "" {
			to <- prometheus.MustNewConstMetric(phaseMetric, prometheus.GaugeValue, 1, r.Name, string(r.Status.Phase), r.Status.Wave)
		}
		for i, w := range r.Status.Waves {
			for state, n := range map[string]int32{"waiting": w.Waiting, "updating": w.Updating, "updated": w.Updated, "failed": w.Failed, "skipped": w.Skipped} {
				to <- prometheus.MustNewConstMetric(cindersMetric, prometheus.GaugeValue, float64(n), r.Name, w.Name, fmt.Sprintf("%02d", i+1), state)
			}
		}
	}
}
