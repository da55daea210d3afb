// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"path/filepath"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The kustomizations install an operator that serves a Cinder on a target. kubectl applies them
// client-side, which limits the size of the CRDs.
func (l chartLab) testKustomizations(t *testing.T) {
	target := l.Targets[edge]
	l.Namespace(t, namespace, target)
	for c, folder := range map[*harness.Cluster]string{l.Hub: "config", target: "config/target-access"} {
		l.kubectl(t, c, "apply", "-k", folder)
		t.Cleanup(func() { l.kubectl(t, c, "delete", "--ignore-not-found", "-k", folder) })
	}
	l.expectEveryManifestApplied(t, l.Hub, "crd", "deletion-protection", "inline-nfs", "manager", "rbac", "registration-warnings", "webhook")
	l.expectEveryManifestApplied(t, target, "target-access")
	target.ExpectInlineNFS(t, []string{namespace}, "default")

	if err := l.Hub.MakeAccount(); err != nil {
		t.Fatal(err)
	}
	l.Run(t, "account", edge, "--namespace", harness.SystemNamespace, "--service-account", "cinder-operator-target", "--out", target.AccountKubeconfig())
	l.start(t)
	l.Register(t, edge, target, func(s *corev1.Secret) { s.Data[v1alpha1.RegistrationKeyNamespaces] = []byte(namespace) })
	cinder := harness.Cinder(namespace, "kustomize", edge)
	backend, backup := l.Deploy(t, cinder)
	l.waitReady(t, cinder, backend, backup)
	l.PoliciesAnswer(t)
	l.expectDeletionProtection(t, cinder, backend)
}

// expectEveryManifestApplied checks that the cluster has the objects of these folders of config. It
// also fails if a folder has a kustomization.yaml, because kubectl -f cannot read such a folder.
func (l chartLab) expectEveryManifestApplied(t *testing.T, c *harness.Cluster, folders ...string) {
	t.Helper()
	args := []string{"get", "--output", "name"}
	for _, folder := range folders {
		args = append(args, "-f", filepath.Join("config", folder))
	}
	l.kubectl(t, c, args...)
}

func (l chartLab) kubectl(t *testing.T, c *harness.Cluster, args ...string) {
	t.Helper()
	l.Run(t, append([]string{"kubectl", c.Name, "--"}, args...)...)
}
