// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"bytes"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestClusters_OfFurtherNamespacesWithEachAuthentication(t *testing.T) {
	l := trustLab{Lab: harness.Start(t, harness.Options{Targets: 1}), suffix: ".region-1"}
	target := l.Targets["edge-1"]
	kubectl := func(args string) { l.Run(t, append([]string{"kubectl", l.Hub.Name, "--"}, strings.Fields(args)...)...) }
	check := func(name string) func() result { return func() result { return l.clusters(t, "check", name) } }
	l.Run(t, "crds", l.Hub.Name, "cluster-api")
	l.restart(t, l.Hub, "--service-account-issuer="+l.Hub.Config.Host)
	kubectl("create clusterrolebinding issuer-discovery --clusterrole=system:service-account-issuer-discovery --group=system:unauthenticated")
	l.StartOperator(t, append(harness.QuickProbes(), l.AllowClustersIn(t, "region-1", "region-2")...)...)
	for _, namespace := range []string{"region-1", "region-2", "unlisted"} {
		l.CreateCluster(t, l.Namespace(t, namespace), target)
	}

	const ignored = "Add unlisted to clusters.clusterAPI.namespaces"
	l.clusters(t, "list").expect(t, cli.ExitOK, ignored)
	l.clusters(t, "check", "edge-1.unlisted").expect(t, cli.ExitFailed, ignored)
	l.clusters(t, "check", "edge-1").expect(t, cli.ExitFailed, "such as edge-1.region-1")
	awaitOutput(t, "Cluster unlisted/edge-1", func() result { return runAs(t, l.Hub.Kubeconfig, "health") })

	cinder := harness.Cinder("region-1", "cinder", target.Name)
	cinder.Spec.TargetClusterRef.Namespaced, cinder.Spec.TargetNamespace = true, l.Namespace(t, "openstack", target)
	l.Deploy(t, cinder)
	const allow = "annotate --overwrite clusters.cluster.x-k8s.io edge-1 -n region-1 cinder.openstack.c5c3.io/allowed-target-namespaces=region-1=openstack"
	awaitOutput(t, allow, check("edge-1.region-1"))
	kubectl(allow)
	l.register(t, target, "--authentication=Impersonation").expect(t, cli.ExitOK, "is connected").expect(t, cli.ExitOK, "cinder.openstack.c5c3.io/namespaces=openstack\n")
	l.Run(t, "kubectl", target.Name, "--", "auth", "can-i", "list", "secrets", "-n", "openstack", "--as", v1alpha1.ImpersonatedUser)
	if bound := l.Run(t, "kubectl", target.Name, "--", "get", "clusterrolebindings", "-o", "name"); strings.Contains(bound, "cinder-operator-target-children") {
		t.Error("the user has permissions in all namespaces")
	}
	target.ExpectInlineNFS(t, []string{"openstack"}, "default")
	l.WaitReady(t, harness.ReadyTimeout, cinder)

	l.trust(t, target)
	awaitOutput(t, "is connected", func() result { return l.register(t, target, hubToken) })
	awaitOutput(t, "OK: the hub can use the cluster", check("edge-1.region-1"))
	runAs(t, l.Hub.Kubeconfig, "orphans", "list", "edge-1.region-1").expect(t, cli.ExitOK, "")

	t.Log("the target does not accept the tokens for an equal Cluster of another namespace")
	kubectl("annotate cluster edge-1 -n region-2 cinder.openstack.c5c3.io/authentication=HubToken")
	awaitOutput(t, "must trust the hub's issuer for the audience cinder-operator:region-2/edge-1:", check("edge-1.region-2"))
	l.clusters(t, "remove", "edge-1.region-2").expect(t, cli.ExitFailed, "clusters.cluster.x-k8s.io edge-1 -n region-2 ")

	t.Log("the plugin uses no proxy that a tenant has named")
	kubeconfig := &corev1.Secret{Namespace: "region-2", Name: "edge-1-kubeconfig"}
	harness.Change(t, l.Hub, kubeconfig, func(s *corev1.Secret) {
		s.Data["value"] = bytes.Replace(s.Data["value"], []byte("    server:"), []byte("    proxy-url: "+target.Config.Host+"\n    server:"), 1)
	})
	awaitOutput(t, "uses no proxy", func() result { return runAs(t, l.Hub.Kubeconfig, "orphans", "list", "edge-1.region-2") })

	t.Log("a Secret gets its target namespaces from a flag")
	l.suffix = ""
	l.register(t, target, "--allowed-namespaces=region-2", "--allowed-target-namespaces=region-2=storage", "--create-namespaces").expect(t, cli.ExitOK, "Created namespace storage")
	shared := harness.Cinder("region-2", "cinder", target.Name)
	shared.Spec.TargetNamespace = "storage"
	l.Deploy(t, shared)
	l.register(t, target, "--allowed-target-namespaces=").expect(t, cli.ExitFailed, "leaves out the target namespaces of these Cinders: region-2/cinder")
}
