// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

const (
	eventProgressed = "RolloutProgressed"
	eventStopped    = "RolloutStopped"
)

// announce records an event when the rollout reaches another wave, needs an administrator, or has ended.
func (c *controller) announce(old *v1alpha1.CinderRolloutStatus, r *v1alpha1.CinderRollout) {
	s := &r.Status
	ready := meta.FindStatusCondition(s.Conditions, v1alpha1.ConditionReady)
	// These two phases take turns for each Cinder of a wave.
	busy := func(p v1alpha1.RolloutPhase) bool {
		return p == v1alpha1.RolloutProgressing || p == v1alpha1.RolloutSoaking
	}
	samePhase := old.Phase == s.Phase || busy(old.Phase) && busy(s.Phase) || old.Phase == "" && s.Phase == v1alpha1.RolloutIdle
	if ready == nil || samePhase && old.Wave == s.Wave && old.StopID == s.StopID {
		return
	}
	kind, reason := corev1.EventTypeNormal, eventProgressed
	if s.Phase == v1alpha1.RolloutStopped {
		kind, reason = corev1.EventTypeWarning, eventStopped
	}
	c.Recorder.Eventf(r, nil, kind, reason, "Release", "%s", ready.Message)
	c.log.Info("the rollout has another phase or wave", "rollout", r.Name, "phase", s.Phase, "wave", s.Wave, "message", ready.Message)
}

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
