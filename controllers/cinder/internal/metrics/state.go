// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package metrics

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/probes"
	"c5c3.io/cinder-operator/controllers/cinder/internal/state"
	"c5c3.io/cinder-operator/internal/render"
)

// stateReadTimeout is the deadline for the reads of one scrape. The cache answers at once, except
// during the start.
const stateReadTimeout = 2 * time.Second

// stateCollector exports which conditions are not True, why and since when. It reads the hub's
// cache at each scrape. So the series match the output of kubectl, survive a restart of the
// operator, and end with the object.
type stateCollector struct {
	hub     client.Reader
	reports *probes.Reports
	// elected is closed when this process becomes the leader. The other replicas export nothing, to
	// avoid duplicate series.
	elected <-chan struct{}
	// targetClusters says that the hub has TargetClusters.
	targetClusters bool

	cinder, cluster, deletion, shared, waiting *prometheus.Desc
}

// RegisterState registers the collector. The fields of stateCollector describe the arguments.
func RegisterState(to prometheus.Registerer, hub client.Reader, reports *probes.Reports, elected <-chan struct{}, targetClusters bool) error {
	desc := func(name, help string, labels ...string) *prometheus.Desc {
		return prometheus.NewDesc("cinder_operator_"+name+"_timestamp_seconds", help, labels, nil)
	}
	collector := &stateCollector{
		hub: hub, reports: reports, elected: elected, targetClusters: targetClusters,
		cinder: desc("cinder_unmet_condition",
			"Unix time since when a condition of a Cinder is not True. A condition that is True has no series. The reason of Ready is that of the first condition that keeps the Cinder from being ready.",
			"cinder", "namespace", "target_cluster", "type", "reason"),
		cluster: desc("target_cluster_unmet_condition",
			"Unix time since when a condition of a TargetCluster is not True. A condition that is True has no series.",
			"cluster", "type", "reason"),
		deletion: desc("deletion",
			"Deletion time, in Unix seconds, of a Cinder or CinderBackend that still has finalizers.",
			"kind", "name", "namespace", "cinder", "target_cluster"),
		shared: prometheus.NewDesc("cinder_operator_cinder_shared_connection",
			"Always 1, while another Cinder of the hub uses the same database, virtual host or NFS export for volumes. The kind is database, vhost or export.",
			[]string{"cinder", "namespace", "target_cluster", "kind"}, nil),
		waiting: prometheus.NewDesc("cinder_operator_waiting_change",
			"Always 1, for each change that has not begun. The kind is spec or operator. The other labels are state, rollout.name and rollout.state of status.change or status.operatorUpdate.",
			[]string{"cinder", "namespace", "target_cluster", "kind", "state", "rollout", "rollout_state"}, nil),
	}
	if err := to.Register(collector); err != nil {
		return fmt.Errorf("register the metrics of what is wrong: %w", err)
	}
	return nil
}

// Describe implements prometheus.Collector.
func (s *stateCollector) Describe(to chan<- *prometheus.Desc) {
	to <- s.cinder
	to <- s.cluster
	to <- s.deletion
	to <- s.shared
	to <- s.waiting
	state.Describe(to)
}

// Collect implements prometheus.Collector. Objects that cannot be read have no series.
func (s *stateCollector) Collect(to chan<- prometheus.Metric) {
	select {
	case <-s.elected:
	default:
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), stateReadTimeout)
	defer cancel()
	since := func(desc *prometheus.Desc, at metav1.Time, labels ...string) {
		to <- prometheus.MustNewConstMetric(desc, prometheus.GaugeValue, float64(at.Unix()), labels...)
	}

	var cinders v1alpha1.CinderList
	if err := s.hub.List(ctx, &cinders, client.UnsafeDisableDeepCopy); err != nil {
		return
	}
	clusterOf := map[types.NamespacedName]string{}
	for i := range cinders.Items {
		c := &cinders.Items[i]
		target := c.TargetClusterName()
		clusterOf[client.ObjectKeyFromObject(c)] = target
		state.Collect(to, c, s.reports.Last(c), time.Now())
		s.collectWaiting(to, c, "spec", c.Status.Change)
		s.collectWaiting(to, c, "operator", c.Status.OperatorUpdate)
		for _, cond := range c.Status.Conditions {
			if cond.Status == metav1.ConditionTrue {
				continue
			}
			reason := cond.Reason
			if cond.Type == v1alpha1.ConditionReady {
				reason = cmp.Or(c.Status.Reason, reason)
			}
			since(s.cinder, cond.LastTransitionTime, c.Name, c.Namespace, target, cond.Type, reason)
		}
		if at := c.DeletionTimestamp; at != nil {
			since(s.deletion, *at, v1alpha1.KindCinder, c.Name, c.Namespace, c.Name, target)
		}
	}
	s.collectShared(to, cinders.Items)

	var backends v1alpha1.CinderBackendList
	if err := s.hub.List(ctx, &backends, client.UnsafeDisableDeepCopy); err == nil {
		for i := range backends.Items {
			if b := &backends.Items[i]; b.DeletionTimestamp != nil {
				parent := types.NamespacedName{Namespace: b.Namespace, Name: b.Spec.CinderRef.Name}
				since(s.deletion, *b.DeletionTimestamp, v1alpha1.KindCinderBackend, b.Name, b.Namespace, parent.Name, clusterOf[parent])
			}
		}
	}

	if !s.targetClusters {
		return
	}
	var clusters v1alpha1.TargetClusterList
	if err := s.hub.List(ctx, &clusters, client.UnsafeDisableDeepCopy); err == nil {
		for i := range clusters.Items {
			for _, cond := range clusters.Items[i].Status.Conditions {
				if cond.Status != metav1.ConditionTrue {
					since(s.cluster, cond.LastTransitionTime, clusters.Items[i].Name, cond.Type, cond.Reason)
				}
			}
		}
	}
}

func (s *stateCollector) collectWaiting(to chan<- prometheus.Metric, c *v1alpha1.Cinder, kind string, change *v1alpha1.ChangeStatus) {
	if !change.Waits() {
		return
	}
	rollout := ptr.Deref(change.Rollout, v1alpha1.ChangeRollout{})
	to <- prometheus.MustNewConstMetric(s.waiting, prometheus.GaugeValue, 1,
		c.Name, c.Namespace, c.TargetClusterName(), kind, string(change.State), rollout.Name, string(rollout.State))
}

// collectShared exports one series for each Cinder and kind, also if the Cinder is in several groups.
func (s *stateCollector) collectShared(to chan<- prometheus.Metric, cinders []v1alpha1.Cinder) {
	series := map[[4]string]bool{}
	for _, group := range render.SharedConnections(cinders) {
		for _, c := range group.Cinders {
			series[[4]string{c.Name, c.Namespace, c.TargetClusterName(), string(group.Kind)}] = true
		}
	}
	for labels := range series {
		to <- prometheus.MustNewConstMetric(s.shared, prometheus.GaugeValue, 1, labels[:]...)
	}
}
