// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"regexp"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// AllowClustersIn creates namespaces on the hub for Clusters that lead to the targets of the lab. It
// applies the roles of the chart for them, and returns the flags that the chart gives the operator.
func (l *Lab) AllowClustersIn(t testing.TB, namespaces ...string) (flags []string) {
	t.Helper()
	for _, namespace := range namespaces {
		l.Namespace(t, namespace)
	}
	var servers []string
	for _, target := range l.Targets {
		servers = append(servers, strings.TrimSuffix(strings.TrimPrefix(target.Config.Host, "https://"), "/"))
	}
	values := "--set=clusters.clusterAPI.namespaces={" + strings.Join(namespaces, ",") + "},clusters.clusterAPI.servers={" + strings.Join(servers, ",") + "}"
	if err := l.Hub.applyAccount(t.Context(), "cinder-operator", values); err != nil {
		t.Fatal(err)
	}
	deployment := l.Hub.Helm(t, "template", l.Chart("cinder-operator"), "--show-only=templates/deployment.yaml", values)
	return regexp.MustCompile(`--cluster-api-[^\s"]+`).FindAllString(deployment, -1)
}

// CreateCluster stands in for Cluster API. It creates a labelled, initialized Cluster with the kubeconfig of a target.
// The Cluster admits all namespaces.
func (l *Lab) CreateCluster(t testing.TB, namespace string, target *Cluster) {
	t.Helper()
	cluster := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "spec": map[string]any{"paused": false},
		"metadata": map[string]any{
			"namespace": namespace, "name": target.Name, "labels": map[string]any{v1alpha1.LabelTarget: "true"},
			"annotations": map[string]any{v1alpha1.AnnotationAllowedNamespaces: v1alpha1.AdmitsAll},
		},
	}}
	l.Hub.Create(t, cluster)
	l.Hub.Create(t, &corev1.Secret{
		Namespace: namespace, Name: target.Name + "-kubeconfig", Labels: map[string]string{"cluster.x-k8s.io/cluster-name": target.Name},
		StringData: map[string]string{"value": l.Run(t, "kubectl", target.Name, "--", "config", "view", "--flatten")},
	})
	cluster.Object["status"] = map[string]any{"initialization": map[string]any{"controlPlaneInitialized": true}}
	if err := l.Hub.Client.Status().Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
}
