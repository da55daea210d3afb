// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificates

import "github.com/prometheus/client_golang/prometheus"

var expiry = prometheus.NewDesc("cinder_operator_webhook_certificate_expiry_timestamp_seconds",
	"Expiry time, in Unix seconds, of the webhook certificate of this replica. There is no series without a certificate.", nil, nil)

var _ prometheus.Collector = (*Certificate)(nil)

// Describe implements prometheus.Collector.
func (c *Certificate) Describe(to chan<- *prometheus.Desc) { to <- expiry }

// Collect implements prometheus.Collector.
func (c *Certificate) Collect(to chan<- prometheus.Metric) {
	if current := c.current(); current != nil {
		to <- prometheus.MustNewConstMetric(expiry, prometheus.GaugeValue, float64(current.Leaf.NotAfter.Unix()))
	}
}
