// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The account of this operator has only Roles. It may therefore not read objects of the whole hub.
func (l chartLab) testOneNamespace(t *testing.T) {
	l.install(t)
	// Only one operator may serve a namespace.
	helm(t, l.Hub, "uninstall", release, "--wait", "--timeout", "2m")
	target := l.Targets[edge]
	ns := l.Namespace(t, "team", l.Hub, target)
	l.Hub.Helm(t, "install", "team", l.Chart("cinder-operator"), "--namespace", "team-system", "--create-namespace",
		"--set", "watchNamespace=team,clusters.namespace=team-clusters,webhooks.enabled=false,metrics.secure=false", "--wait", "--timeout", "2m")
	helm(t, target, "upgrade", "target-cluster-access", l.Chart("target-cluster-access"), "--set", "namespaces={team}")

	account := l.Path("team.kubeconfig")
	l.Run(t, "account", harness.HubName, "--namespace", "team-system", "--service-account", "team-cinder-operator", "--out", account)
	operator := l.StartOperator(t, append(l.flags(t, "team-system", "team-cinder-operator"), "--kubeconfig", account)...)
	l.Register(t, edge, target, func(s *corev1.Secret) {
		s.Namespace = "team-clusters"
		s.Data[v1alpha1.RegistrationKeyNamespaces] = []byte(ns)
	})
	for name, c := range map[string]*harness.Cluster{"": l.Hub, edge: target} {
		cinder := harness.Cinder(ns, "cinder-"+c.Name, name)
		backend, backup := l.Deploy(t, cinder)
		l.waitReady(t, cinder, backend, backup)
	}
	// Without a namespace for registrations, the account has no permissions for TargetClusters.
	operator.Stop(t)
	l.Hub.Helm(t, "upgrade", "team", l.Chart("cinder-operator"), "--namespace", "team-system", "--reset-then-reuse-values",
		"--set", "clusters.namespace=", "--wait", "--timeout", "2m")
	operator = l.StartOperator(t, append(l.flags(t, "team-system", "team-cinder-operator"), "--kubeconfig", account)...)
	alone := harness.Cinder(ns, "cinder-alone", "")
	l.Deploy(t, alone)
	l.waitReady(t, alone)
	if log := operator.Log(t); strings.Contains(log, "is forbidden") {
		t.Errorf("the operator sent requests that its permissions do not allow:\n%s", log)
	}
}
