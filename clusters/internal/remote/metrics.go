// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package remote

import (
	"errors"
	"fmt"
	"net/http"
	"strconv"

	"github.com/prometheus/client_golang/prometheus"
)

// Metrics holds the metrics of target clusters. When a cluster is deregistered, Forget deletes its
// series.
type Metrics struct {
	up         *prometheus.GaugeVec
	probes     *prometheus.HistogramVec
	reconnects *prometheus.CounterVec
	requests   *prometheus.CounterVec
	cached     *prometheus.GaugeVec
}

// NewMetrics registers the metrics.
func NewMetrics(to prometheus.Registerer) (*Metrics, error) {
	m := &Metrics{
		up: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "cinder_operator_target_cluster_up",
			Help: "Whether the registered cluster is connected.",
		}, []string{"cluster", "source"}),
		probes: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "cinder_operator_target_cluster_probe_duration_seconds",
			Help:    "How long probes of the cluster's API server took.",
			Buckets: []float64{.005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5},
		}, []string{"cluster"}),
		reconnects: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "cinder_operator_target_cluster_reconnects_total",
			Help: "Reconnections to the cluster, by reason.",
		}, []string{"cluster", "reason"}),
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "cinder_operator_target_cluster_requests_total",
			Help: "Requests to the cluster's API server, by HTTP method or WATCH, and by status code or error.",
		}, []string{"cluster", "verb", "code"}),
		cached: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "cinder_operator_target_cluster_cached_objects",
			Help: "Objects of the cluster in memory, as of the last successful probe, by kind; kinds cached only as metadata have the suffix Metadata, such as SecretMetadata.",
		}, []string{"cluster", "kind"}),
	}
	if to == nil {
		return m, nil
	}
	if err := errors.Join(to.Register(m.up), to.Register(m.probes), to.Register(m.reconnects), to.Register(m.requests), to.Register(m.cached)); err != nil {
		return nil, fmt.Errorf("register the metrics of target clusters: %w", err)
	}
	return m, nil
}

// SetUp records whether a cluster is connected.
func (m *Metrics) SetUp(old, now *Status) {
	if old.Registration.Source != now.Registration.Source {
		m.up.DeleteLabelValues(now.name, string(old.Registration.Source))
	}
	value := 0.0
	if now.Conn != nil {
		value = 1
	}
	m.up.WithLabelValues(now.name, string(now.Registration.Source)).Set(value)
}

// codeLabel gives all unknown status codes one label, which limits the number of series.
func codeLabel(code int) string {
	switch {
	case code == 0:
		return "error"
	case http.StatusText(code) == "":
		return "other"
	}
	return strconv.Itoa(code)
}

// setCached records the objects in the caches of conn, which may be nil. old is the last result.
func (m *Metrics) setCached(cluster string, conn *Connection, old map[string]int) (counts map[string]int) {
	if conn != nil {
		counts = conn.ObjectCounts()
	}
	for kind := range old {
		if _, ok := counts[kind]; !ok {
			m.cached.DeleteLabelValues(cluster, kind)
		}
	}
	for kind, n := range counts {
		m.cached.WithLabelValues(cluster, kind).Set(float64(n))
	}
	return counts
}

// Forget deletes all series of a cluster.
func (m *Metrics) Forget(cluster string) {
	for _, vec := range []*prometheus.MetricVec{m.up.MetricVec, m.probes.MetricVec, m.reconnects.MetricVec, m.requests.MetricVec, m.cached.MetricVec} {
		vec.DeletePartialMatch(prometheus.Labels{"cluster": cluster})
	}
}
