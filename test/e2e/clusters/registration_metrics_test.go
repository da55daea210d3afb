// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"fmt"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestMetricsAndEventsFollowARegistration(t *testing.T) {
	const writesTotal = "cinder_operator_projected_writes_total"
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "registration-metrics", edge)
	op := lab.StartOperator(t, quickProbes...)
	reg := lab.Register(t, "edge-1", edge)
	cinder := harness.Cinder(ns, "cinder", "edge-1")
	backend, backups := lab.Deploy(t, cinder)
	lab.WaitReady(t, harness.ReadyTimeout, cinder)
	lab.WaitEvent(t, 10*time.Second, reg, "ClusterConnected")

	harness.Eventually(t, 10*time.Second, "the series of a connected cluster", func(context.Context) error {
		m := op.Scrape(t)
		for _, series := range []struct {
			name   string
			labels []string
			least  float64
		}{
			{targetMetric("up"), []string{"source", "Secret"}, 1},
			{targetMetric("probe_duration_seconds_count"), nil, 2},
			{targetMetric("requests_total"), []string{"verb", "PATCH", "code", "201"}, 10},
			{targetMetric("requests_total"), []string{"verb", "WATCH", "code", "200"}, 5},
			{targetMetric("cached_objects"), []string{"kind", "Deployment"}, 4},
			{targetMetric("cached_objects"), []string{"kind", "Service"}, 1},
			{targetMetric("cached_objects"), []string{"kind", "SecretMetadata"}, 2},
			{writesTotal, []string{"kind", "Deployment", "operation", "create"}, 4},
			{writesTotal, []string{"kind", "Job", "operation", "create"}, 1},
		} {
			if got := m.Sum(series.name, append(series.labels, "cluster", "edge-1")...); got < series.least {
				return fmt.Errorf("%s%v is %v, want at least %v", series.name, series.labels, got, series.least)
			}
		}
		if n := m.Sum(targetMetric("reconnects_total"), "cluster", "edge-1"); n != 0 {
			return fmt.Errorf("%v reconnects", n)
		}
		return nil
	})

	setKubeconfig(t, reg, []byte("no: kubeconfig"))
	lab.WaitEvent(t, 10*time.Second, reg, "ClusterRefused")
	if up := op.Scrape(t).Of(targetMetric("up"), "cluster", "edge-1"); len(up) != 1 || up[0].Value != 0 {
		t.Errorf("a refused registration has %v", up)
	}

	lab.Hub.Delete(t, reg.DeepCopy())
	lab.WaitEvent(t, 10*time.Second, reg, "ClusterDisconnected")
	harness.Eventually(t, 10*time.Second, "the series disappear with the registration", func(context.Context) error {
		for _, s := range op.Scrape(t) {
			if s.Labels()["cluster"] == "edge-1" {
				return fmt.Errorf("%s%v is still there", s.Name, s.Labels())
			}
		}
		return nil
	})
	// The Cinder needs a registration to delete its children.
	lab.Register(t, "edge-1", edge)
	for _, obj := range []client.Object{backend, backups, cinder} {
		lab.Remove(t, obj)
	}
}
