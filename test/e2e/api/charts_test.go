// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	release = "cinder-operator"
	edge    = "edge-1"
	// namespace is the one that the chart target-cluster-access has by default.
	namespace = "openstack"
)

// chartLab is the lab of TestCharts. Helm installs the charts there, so the clusters start without
// the objects that the harness creates in other labs.
type chartLab struct{ *harness.Lab }

func TestCharts(t *testing.T) {
	l := chartLab{harness.Start(t, harness.Options{Targets: 1, Bare: true})}
	t.Run("Kustomizations", l.testKustomizations) // needs clusters on which nothing is installed
	t.Run("RenderValidManifests", l.testSchemas)
	t.Run("AcceptKubernetesVersions", l.testKubernetesVersions)
	t.Run("InstallUpgradeUninstall", l.testInstallUpgradeUninstall)
	t.Run("NotesRegisterTheTarget", l.testNotes)
	t.Run("KindScript", l.testKindScript)
	t.Run("LimitNamespaces", l.testLimits)
	t.Run("ReserveInlineNFSVolumes", l.testInlineNFSPolicy)
	t.Run("WarnOfMisspelledRegistrations", l.testRegistrationWarnings)
	t.Run("PrometheusReadsProtectedMetrics", l.testMetrics)
	t.Run("ServeOneNamespace", l.testOneNamespace)
	t.Run("GrantTheUsedPermissions", l.testPermissions)
	t.Run("RunNothingOnTheHub", l.testTargetsOnly)
}

func (l chartLab) testInstallUpgradeUninstall(t *testing.T) {
	l.install(t)
	target := l.Targets[edge]
	// Another hub gets its own account for the same namespace.
	target.Helm(t, "install", "target-cluster-access", l.Chart("target-cluster-access"), "--namespace", "other-hub", "--create-namespace")
	revoked := &corev1.Secret{Namespace: "other-hub", Name: "cinder-operator-token"}
	target.Get(t, client.ObjectKeyFromObject(revoked), revoked)
	target.Delete(t, revoked)
	target.Helm(t, "upgrade", "target-cluster-access", l.Chart("target-cluster-access"), "--namespace", "other-hub")
	if err := target.Client.Get(t.Context(), client.ObjectKeyFromObject(revoked), revoked); !apierrors.IsNotFound(err) {
		t.Errorf("an upgrade brings the Secret of a revoked token back (%v)", err)
	}
	target.Helm(t, "uninstall", "target-cluster-access", "--namespace", "other-hub")
	l.Namespace(t, namespace, target)
	operator := l.start(t)
	l.Register(t, edge, target, func(s *corev1.Secret) { s.Data[v1alpha1.RegistrationKeyNamespaces] = []byte(namespace) })
	cinder := harness.Cinder(namespace, "cinder", edge)
	backend, backup := l.Deploy(t, cinder)
	all := []client.Object{cinder, backend, backup}
	l.waitReady(t, all...)
	before, err := target.Dump(t.Context(), cinder)
	if err != nil {
		t.Fatal(err)
	}

	// An upgrade keeps the CA certificate that the operator wrote into the webhook configurations.
	helm(t, l.Hub, "upgrade", release, l.Chart("cinder-operator"), "--set", "logLevel=debug", "--wait", "--timeout", "2m")
	l.WebhooksAnswer(t, harness.ReadyTimeout)
	operator.Stop(t)

	helm(t, l.Hub, "uninstall", release, "--wait", "--timeout", "2m")
	// The webhooks have no server. This change fails if their configurations still exist.
	harness.Change(t, l.Hub, cinder, func(c *v1alpha1.Cinder) { c.Labels = map[string]string{"changed": "while-uninstalled"} })
	if err := l.AreReady(t.Context(), all...); err != nil {
		t.Errorf("after the uninstallation: %v", err)
	}
	l.expectDeletionProtection(t, cinder, backend)

	l.install(t)
	l.start(t)
	l.waitReady(t, all...)
	after, err := target.Dump(t.Context(), cinder)
	if err != nil {
		t.Fatal(err)
	}
	if err := harness.Differ(after, before); err != nil {
		t.Errorf("a child changed while the operator was uninstalled and installed again: %v", err)
	}
}

// The test pastes the indented lines of the notes into a shell whose current context is the hub.
func (l chartLab) testNotes(t *testing.T) {
	l.install(t)
	l.start(t)
	registration := &corev1.Secret{Namespace: harness.ClustersNamespace, Name: edge}
	t.Cleanup(func() { l.Remove(t, registration) })
	script := "(set -e\n"
	for line := range strings.Lines(l.Targets[edge].Helm(t, "get", "notes", "target-cluster-access", "--namespace", harness.SystemNamespace)) {
		if strings.HasPrefix(line, "   ") {
			script += line
		}
	}
	runPageOn(t, l.Lab, clone(t), []command{{at: "the notes", text: script + ")", prints: []string{"targetcluster.../edge-1 condition met"}}})
}

// install installs both charts with their default values, or resets their values: the operator on
// the hub and the account on the target. The operator's namespace admits only pods that meet the
// Pod Security Standard restricted.
func (l chartLab) install(t *testing.T) {
	t.Helper()
	l.Hub.Ensure(t, &corev1.Namespace{
		Name: harness.SystemNamespace, Labels: map[string]string{"pod-security.kubernetes.io/enforce": "restricted"}})
	helm(t, l.Hub, "upgrade", "--install", release, l.Chart("cinder-operator"), "--reset-values", "--wait", "--timeout", "2m")
	helm(t, l.Targets[edge], "upgrade", "--install", "target-cluster-access", l.Chart("target-cluster-access"), "--reset-values", "--create-namespace")
	for _, c := range []*harness.Cluster{l.Hub, l.Targets[edge]} {
		if err := c.MakeAccount(); err != nil {
			t.Fatal(err)
		}
	}
	l.PoliciesAnswer(t)
}

func helm(t *testing.T, c *harness.Cluster, args ...string) {
	t.Helper()
	c.Helm(t, append(args, "--namespace", harness.SystemNamespace)...)
}

func (l chartLab) waitReady(t *testing.T, objs ...client.Object) {
	t.Helper()
	for _, obj := range objs {
		l.WaitReady(t, harness.ReadyTimeout, obj)
	}
}

// start runs the operator with the flags and the account of the installed Deployment, and waits for
// its webhooks.
func (l chartLab) start(t *testing.T) *harness.Operator {
	t.Helper()
	operator := l.StartBehindService(t, l.flags(t, harness.SystemNamespace, release)...)
	l.WebhooksAnswer(t, harness.ReadyTimeout)
	return operator
}

// flags returns the flags of an installed Deployment without the addresses. The tests run the
// operator as a process outside the cluster, which needs other addresses.
func (l chartLab) flags(t *testing.T, namespace, name string) []string {
	t.Helper()
	deployment := &appsv1.Deployment{}
	l.Hub.Get(t, client.ObjectKey{Namespace: namespace, Name: name}, deployment)
	args := slices.DeleteFunc(slices.Clone(deployment.Spec.Template.Spec.Containers[0].Args), func(arg string) bool {
		return strings.Contains(arg, "-bind-address=")
	})
	return append(args, "--leader-election-namespace", namespace)
}
