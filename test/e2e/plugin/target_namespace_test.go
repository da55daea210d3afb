// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"path/filepath"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestTargetNamespace_HoldsAllChildrenOfOneCinder(t *testing.T) {
	edge := lab.Targets["edge-1"]
	there := lab.Namespace(t, "plugin-openstack", edge)
	lab.Register(t, "edge-1", edge, harness.AllowTargetNamespace(there))
	lab.StartOperator(t)
	mark := edge.Mark(t)
	cinderIn := func(namespace string) *v1alpha1.Cinder {
		c := harness.Cinder(lab.Namespace(t, namespace), "cinder", "edge-1")
		c.Spec.TargetNamespace = there
		return c
	}
	first := cinderIn("plugin-region-1")
	ns := first.Namespace
	backend, _ := lab.Deploy(t, first)
	lab.WaitReady(t, harness.ReadyTimeout, backend)
	lab.WaitReady(t, harness.ReadyTimeout, first)
	lab.WaitReported(t, first)

	t.Run("the plugin finds the children", func(t *testing.T) {
		expect(t, run(t, "status", "cinder", "-n", ns), cli.ExitOK, "namespace "+there)
		expect(t, run(t, "restart", "cinder", "scheduler", "-n", ns), cli.ExitOK, "has restarted")
		expect(t, run(t, "report", "-n", ns, "--file", filepath.Join(t.TempDir(), "report.tar.gz")), cli.ExitOK, "Wrote")
		expect(t, run(t, "stop", "cinder", "-n", ns, "--timeout", "2m"), cli.ExitOK, "is stopped")
		expect(t, run(t, "start", "cinder", "-n", ns, "--timeout", "2m"), cli.ExitOK, "is ready")
	})

	t.Run("an event of a Secret reaches the Cinder", func(t *testing.T) {
		edge.Delete(t, &corev1.Secret{Namespace: there, Name: first.Spec.Database.SecretRef.Name})
		lab.WaitFor(t, harness.ReadyTimeout, first, harness.Want{Type: v1alpha1.ConditionSecretsReady, Status: metav1.ConditionFalse, Message: there + "/"})
		harness.CredentialSecrets(t, edge, there)
		lab.WaitReady(t, harness.ReadyTimeout, first)
	})

	t.Run("a Cinder of the same name gets no child, and deletes none", func(t *testing.T) {
		before := edge.ServicePods(t, &corev1.Service{Namespace: there, Name: first.Name})
		if len(before) == 0 {
			t.Fatal("the first Cinder has no pods")
		}
		second := cinderIn("plugin-region-2")
		// With Keystone, it needs a Secret that the first one does not have.
		second.Spec.KeystoneEndpoint = "https://keystone.example.org/v3"
		second.Spec.ServiceUser = &v1alpha1.ServiceUserSpec{Username: "cinder", SecretRef: v1alpha1.SecretRefSpec{Name: first.Spec.Database.SecretRef.Name, Key: "password"}}
		lab.Hub.Create(t, second)
		t.Cleanup(func() { lab.Remove(t, second) })
		lab.WaitFor(t, harness.ReadyTimeout, second, harness.Want{Type: v1alpha1.ConditionReady, Message: "use another name, cluster or target namespace"})
		if children, err := edge.Children(t.Context(), second); err != nil || len(children) > 0 {
			t.Errorf("the second Cinder has the children %v (%v)", children, err)
		}
		lab.Hub.Delete(t, second)
		lab.Hub.WaitGone(t, harness.ReadyTimeout, second)
		for uid, pod := range before {
			if edge.Get(t, client.ObjectKeyFromObject(pod), pod); pod.UID != uid || pod.DeletionTimestamp != nil {
				t.Errorf("pod %s was deleted", pod.Name)
			}
		}
	})

	lab.Hub.Delete(t, first)
	edge.WaitNoChildren(t, harness.ReadyTimeout, first)

	t.Run("a child that stays is an orphan", func(t *testing.T) {
		left := childOf(ns, "gone", lab.Hub.UID(t))
		left.Namespace, left.Labels[projection.LabelTargetNamespace] = there, there
		edge.Create(t, &corev1.ConfigMap{ObjectMeta: left})
		expect(t, run(t, "orphans", "delete", "edge-1", "-n", there, "--yes"), cli.ExitOK, ns+"/gone")
	})

	for _, r := range mark.Requests(t) {
		if r.ObjectRef.Namespace == ns {
			t.Errorf("%s %s on the target names the namespace of the hub", r.Verb, r.ObjectRef.Resource)
		}
	}
}
