// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// holdFor is long enough for several passes and probes.
const holdFor = 4 * time.Second

var (
	// quickProbes makes the operator detect an outage within seconds.
	quickProbes = harness.QuickProbes()
	// quickStart also shortens the time after the start in which the operator reports nothing about
	// a cluster that it has not reached yet.
	quickStart = append(harness.QuickProbes(), "--connect-grace=3s")

	isReady = harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue}
)

func keyOf(obj client.Object) client.ObjectKey { return client.ObjectKeyFromObject(obj) }

// unavailable is the condition of a Cinder whose target cluster the operator cannot use.
func unavailable(message string) harness.Want {
	return harness.Want{Type: v1alpha1.ConditionSecretsReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonTargetClusterUnavailable, Message: message}
}

// targetCluster returns the key of the TargetCluster that describes a registration.
func targetCluster(name string) *v1alpha1.TargetCluster {
	return &v1alpha1.TargetCluster{Name: name, Namespace: harness.ClustersNamespace}
}

// targetMetric returns the full name of a metric about target clusters.
func targetMetric(name string) string { return "cinder_operator_target_cluster_" + name }

// cinderPasses returns how often the operator has reconciled a Cinder since its start.
func cinderPasses(t *testing.T, op *harness.Operator) float64 {
	t.Helper()
	return op.Scrape(t).Sum("controller_runtime_reconcile_total", "controller", "cinder")
}

// deploy creates a Cinder with its backends on a hub and waits until it is Ready and shows its report.
func deploy(t *testing.T, hub *harness.Lab, cr *v1alpha1.Cinder) *v1alpha1.Cinder {
	t.Helper()
	hub.Deploy(t, cr)
	hub.WaitReady(t, 2*harness.ReadyTimeout, cr)
	hub.WaitReported(t, cr)
	return cr
}

// annotate sets an annotation of a Cinder on a hub.
func annotate(t *testing.T, hub *harness.Cluster, cr *v1alpha1.Cinder, key, value string) {
	t.Helper()
	harness.Change(t, hub, cr, func(c *v1alpha1.Cinder) {
		if c.Annotations == nil {
			c.Annotations = map[string]string{}
		}
		c.Annotations[key] = value
	})
}

// setKubeconfig replaces the kubeconfig of a registration.
func setKubeconfig(t *testing.T, registration *corev1.Secret, kubeconfig []byte) {
	t.Helper()
	harness.Change(t, lab.Hub, registration, harness.With(kubeconfig))
}

// interrupt runs a command of the lab that interrupts a cluster. The returned function runs the
// command undo. The end of the test also does this, if the test has not.
func interrupt(t *testing.T, cluster, undo string, command ...string) (restore func()) {
	t.Helper()
	lab.Run(t, append([]string{command[0], cluster}, command[1:]...)...)
	restored := false
	restore = func() {
		if !restored {
			lab.Run(t, undo, cluster)
			restored = true
		}
	}
	t.Cleanup(restore)
	return restore
}

// deleteNamespaceAtEnd is for tests that leave children on a cluster. Without the deletion, the
// operators of later tests would find them as orphans.
func deleteNamespaceAtEnd(t *testing.T, name string, c *harness.Cluster) {
	t.Helper()
	t.Cleanup(func() {
		ns := &corev1.Namespace{Name: name}
		if err := c.Client.Delete(context.WithoutCancel(t.Context()), ns); client.IgnoreNotFound(err) != nil {
			t.Errorf("delete namespace %s on %s: %v", name, c.Name, err)
		}
	})
}

// children returns the UIDs of a Cinder's children on a cluster, by kind and name.
func children(t *testing.T, c *harness.Cluster, cr *v1alpha1.Cinder) map[string]types.UID {
	t.Helper()
	have, err := c.ChildUIDs(t.Context(), keyOf(cr))
	if err != nil {
		t.Fatal(err)
	}
	return have
}

// expectChildren fails the test if a child was created, deleted or replaced.
func expectChildren(t *testing.T, c *harness.Cluster, cr *v1alpha1.Cinder, want map[string]types.UID) {
	t.Helper()
	if now := children(t, c, cr); !maps.Equal(now, want) {
		t.Errorf("the children on %s were %v, are %v", c.Name, want, now)
	}
}

// expectNoWrites fails the test for each write of the operator since the marks.
func expectNoWrites(t *testing.T, marks ...harness.Mark) {
	t.Helper()
	for _, m := range marks {
		for _, r := range m.Writes(t) {
			t.Errorf("the operator sent a write: %s %s", r.Verb, r.RequestURI)
		}
	}
}

// expectRepair deletes the Service of a Cinder and returns the new one that the operator creates.
func expectRepair(t *testing.T, c *harness.Cluster, cr *v1alpha1.Cinder, within time.Duration) *corev1.Service {
	t.Helper()
	s := &corev1.Service{Namespace: cr.TargetNamespace(), Name: cr.Name}
	c.Delete(t, s.DeepCopy())
	harness.Eventually(t, within, fmt.Sprintf("the operator creates the deleted Service %s on %s again", keyOf(s), c.Name), func(ctx context.Context) error {
		return c.Client.Get(ctx, keyOf(s), s)
	})
	return s
}

// versions returns the resourceVersions of the objects of some kinds on a cluster. Without a
// namespace, it includes the objects of all namespaces.
func versions(t *testing.T, c *harness.Cluster, namespace string, kinds ...client.ObjectList) map[string]string {
	t.Helper()
	out := map[string]string{}
	for _, list := range kinds {
		if err := c.Client.List(t.Context(), list, client.InNamespace(namespace)); err != nil {
			t.Fatal(err)
		}
		if err := meta.EachListItem(list, func(o runtime.Object) error {
			obj := o.(client.Object)
			out[fmt.Sprintf("%s: %T %s", c.Name, obj, keyOf(obj))] = obj.GetResourceVersion()
			return nil
		}); err != nil {
			t.Fatal(err)
		}
	}
	return out
}

func isWatch(r *http.Request) bool { return r.URL.Query().Get("watch") != "" }
