// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"testing"
	"time"

	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestBackupCorpus_IsRejected(t *testing.T) {
	// The operator serves another namespace, so it does not change the objects of this test.
	lab.StartWithWebhooks(t, "--namespace", "nowhere")
	lab.Hub.Apply(t, "config", "webhook", "manifests.yaml")
	lab.WebhooksAnswer(t, time.Minute)
	lab.Chainsaw(t, "invalid-cinderbackupbackend-cr")
}

func TestRBDBackupBackend_IsValidatedRenderedAndRotated(t *testing.T) {
	edge := lab.Targets["edge-1"]
	namespace := lab.Namespace(t, "backup-rbd", edge)
	publishAPIServer(t, edge)
	lab.StartWithWebhooks(t, "--namespace", namespace)
	lab.Hub.Apply(t, "config", "webhook", "manifests.yaml")
	lab.WebhooksAnswer(t, time.Minute)
	lab.Register(t, edge.Name, edge)
	lab.Chainsaw(t, "backup-rbd", "--cluster", edge.Name+"="+edge.Kubeconfig)
}

// publishAPIServer creates the EndpointSlice with the address of the API server. An API server on a
// loopback address, as in the lab, does not create it. The operator reads it for the NetworkPolicy
// of a Cinder.
func publishAPIServer(t *testing.T, c *harness.Cluster) {
	t.Helper()
	c.Ensure(t, &discoveryv1.EndpointSlice{
		Namespace: metav1.NamespaceDefault, Name: "kubernetes", Labels: map[string]string{discoveryv1.LabelServiceName: "kubernetes"},
		AddressType: discoveryv1.AddressTypeIPv4,
		Endpoints:   []discoveryv1.Endpoint{{Addresses: []string{"192.0.2.1"}}},
		Ports:       []discoveryv1.EndpointPort{{Name: new("https"), Port: new(int32(6443))}},
	})
}
