// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"context"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	hubToken = "--authentication=HubToken"
	allowAll = "--allowed-namespaces=*"
)

// trustLab is a lab of its own, because the test changes the flags of its API servers.
type trustLab struct {
	*harness.Lab
	// suffix follows the name of a target in the name of its registration.
	suffix string
}

func (l trustLab) clusters(t *testing.T, args ...string) result {
	t.Helper()
	return runAs(t, l.Hub.Kubeconfig, append([]string{"clusters"}, args...)...)
}

func (l trustLab) register(t *testing.T, target *harness.Cluster, args ...string) result {
	t.Helper()
	return l.clusters(t, append([]string{"register", target.Name + l.suffix, "--target-kubeconfig", target.Kubeconfig, "--allow-local-targets"}, args...)...)
}

func (r result) expect(t *testing.T, code int, text string) result {
	t.Helper()
	if r.Code != code || !strings.Contains(r.both(), text) {
		t.Fatalf("want exit code %d and %q, got %d:\n%s", code, text, r.Code, r.both())
	}
	return r
}

func (l trustLab) restart(t *testing.T, c *harness.Cluster, flags ...string) {
	t.Helper()
	if err := os.WriteFile(l.Path("state", c.Name, "apiserver.flags"), []byte(strings.Join(flags, "\n")), 0o600); err != nil {
		t.Fatal(err)
	}
	l.Run(t, "kill", c.Name)
	l.Run(t, "start", c.Name)
}

// trust gives the API server of a target the configuration that the plugin prints.
func (l trustLab) trust(t *testing.T, target *harness.Cluster, args ...string) {
	t.Helper()
	printed := l.register(t, target, append(args, hubToken)...).expect(t, cli.ExitFailed, "does not accept the tokens of the hub").Out
	file := filepath.Join(l.Path("state", target.Name), "authentication.yaml")
	if err := os.WriteFile(file, []byte(printed), 0o600); err != nil {
		t.Fatal(err)
	}
	l.restart(t, target, "--authentication-config="+file)
}

func (l trustLab) registration(t *testing.T, name string) *clusters.Registration {
	t.Helper()
	reg, err := cli.ReadRegistration(t.Context(), l.Hub.Client, client.ObjectKey{Namespace: harness.ClustersNamespace, Name: name})
	if err != nil {
		t.Fatal(err)
	}
	return reg
}

// awaitOutput repeats a command until it prints the text.
func awaitOutput(t *testing.T, text string, command func() result) {
	t.Helper()
	harness.Eventually(t, harness.ReadyTimeout, text, func(context.Context) error {
		if got := command().both(); !strings.Contains(got, text) {
			return errors.New(got)
		}
		return nil
	})
}

func listSecrets(t *testing.T, on *harness.Cluster, token, namespace string) error {
	t.Helper()
	cfg := rest.AnonymousClientConfig(on.Config)
	cfg.BearerToken = token
	c, err := client.New(cfg, client.Options{Mapper: on.Client.RESTMapper()})
	if err != nil {
		t.Fatal(err)
	}
	return c.List(t.Context(), &corev1.SecretList{}, client.InNamespace(namespace))
}

// awaitAnswer waits until a cluster answers a token in the wanted way.
func awaitAnswer(t *testing.T, on *harness.Cluster, token, namespace string, wanted func(error) bool) {
	t.Helper()
	harness.Eventually(t, harness.ReadyTimeout, "the answer to a token", func(context.Context) error {
		if err := listSecrets(t, on, token, namespace); !wanted(err) {
			return errors.Join(errors.New("unwanted answer"), err)
		}
		return nil
	})
}

func TestClustersRegister_WithoutAStoredCredential(t *testing.T) {
	l := trustLab{Lab: harness.Start(t, harness.Options{Targets: 2})}
	one, two := l.Targets["edge-1"], l.Targets["edge-2"]
	l.Run(t, "crds", l.Hub.Name, "cluster-api")
	l.register(t, one, hubToken, allowAll).expect(t, cli.ExitFailed, "Give the hub's API server --service-account-issuer")
	l.restart(t, l.Hub, "--service-account-issuer="+l.Hub.Config.Host)
	const publish = "create clusterrolebinding issuer-discovery --clusterrole=system:service-account-issuer-discovery --group=system:unauthenticated"
	l.register(t, one, hubToken, allowAll).expect(t, cli.ExitFailed, publish)
	l.Run(t, append([]string{"kubectl", l.Hub.Name, "--"}, strings.Fields(publish)...)...)
	l.trust(t, one, allowAll)
	operator := l.StartOperator(t, harness.QuickProbes()...)

	ns := l.Namespace(t, "keyless", one)
	l.register(t, one, allowAll).expect(t, cli.ExitOK, "is connected")
	l.clusters(t, "check", one.Name).expect(t, cli.ExitOK, "the hub stores a token of the cluster that never expires")
	stored := l.registration(t, one.Name).Token
	cinder := harness.Cinder(ns, "cinder", one.Name)
	backend, backups := l.Deploy(t, cinder)
	for _, obj := range []client.Object{backend, backups, cinder} {
		l.WaitReady(t, harness.ReadyTimeout, obj)
	}
	t.Run("Cluster API", func(t *testing.T) { l.testClusterAPI(t, two, ns) })
	pods := slices.Sorted(maps.Keys(one.ServicePods(t, cinder)))

	dry := l.register(t, one, hubToken, "--dry-run").expect(t, cli.ExitOK, "do not revoke the previous credential")
	dry.expect(t, cli.ExitOK, "reads the hub's issuer and its keys")
	if strings.Contains(dry.Out, "token:") || !strings.Contains(dry.Out, "name: "+l.Hub.Config.Host+"#system:serviceaccount:") {
		t.Errorf("want manifests that bind the hub's user and have no token, got:\n%s", dry.Out)
	}

	t.Log("a change that the operator does not confirm is undone")
	operator.Stop(t)
	awaitOutput(t, "The previous registration is restored", func() result { return l.register(t, one, hubToken, "--timeout=1s") })
	if l.registration(t, one.Name).Token != stored || listSecrets(t, one, stored, ns) != nil {
		t.Fatal("the hub has lost its token")
	}
	operator = l.StartOperator(t, harness.QuickProbes()...)

	t.Log("the registration moves, and its token is revoked")
	l.register(t, one, hubToken).expect(t, cli.ExitOK, "Revoked the previous token")
	l.register(t, one, "--namespaces", ns).expect(t, cli.ExitOK, "The target accepts the tokens of the hub")
	reg := l.registration(t, one.Name)
	if reg.Token != "" || len(reg.Key) > 0 {
		t.Error("the hub still stores a credential")
	}
	awaitAnswer(t, one, stored, ns, apierrors.IsUnauthorized)

	t.Log("a token works only on its target, and only in the listed namespaces")
	token, err := clusters.RequestHubToken(t.Context(), l.Hub.Client, harness.ClustersNamespace, reg.Audience)
	if err := errors.Join(err, listSecrets(t, one, token, ns)); err != nil {
		t.Fatal(err)
	}
	awaitAnswer(t, one, token, metav1.NamespaceSystem, apierrors.IsForbidden)
	tokenOf := func(namespace, account, duration string) string {
		return strings.TrimSpace(l.Run(t, "kubectl", l.Hub.Name, "--", "create", "token", account, "-n", namespace, "--audience", reg.Audience, "--duration", duration))
	}
	for name, err := range map[string]error{
		"another target":             listSecrets(t, two, token, ns),
		"the hub":                    listSecrets(t, l.Hub, token, ns),
		"another account of the hub": listSecrets(t, one, tokenOf(harness.SystemNamespace, "cinder-operator", "15m"), ns),
		"a longer token":             listSecrets(t, one, tokenOf(harness.ClustersNamespace, v1alpha1.HubServiceAccount, "16m"), ns),
	} {
		if !apierrors.IsUnauthorized(err) {
			t.Errorf("%s: got %v, want 401", name, err)
		}
	}
	runAs(t, l.Hub.Kubeconfig, "orphans", "list", one.Name).expect(t, cli.ExitOK, "")

	t.Log("the hub returns after the target has restarted without it")
	operator.Stop(t)
	l.Run(t, "kill", l.Hub.Name)
	l.Run(t, "kill", one.Name)
	l.Run(t, "start", one.Name)
	l.Run(t, "start", l.Hub.Name)
	service := &corev1.Service{Namespace: ns, Name: cinder.Name}
	one.Get(t, client.ObjectKeyFromObject(service), service)
	one.Delete(t, service)
	l.StartOperator(t, harness.QuickProbes()...)
	harness.Eventually(t, harness.ReadyTimeout, "the operator repairs a child", func(ctx context.Context) error {
		return one.Client.Get(ctx, client.ObjectKeyFromObject(service), service)
	})
	l.WaitReady(t, harness.ReadyTimeout, cinder)
	if now := slices.Sorted(maps.Keys(one.ServicePods(t, cinder))); !slices.Equal(now, pods) {
		t.Errorf("the pods %v have become %v", pods, now)
	}

	for _, obj := range []client.Object{backend, backups, cinder} {
		l.Remove(t, obj)
	}
	l.clusters(t, "remove", one.Name, "--target-kubeconfig", one.Kubeconfig).expect(t, cli.ExitOK, "Deleted the role bindings")
	awaitAnswer(t, one, token, ns, apierrors.IsForbidden)
}

func (l trustLab) testClusterAPI(t *testing.T, target *harness.Cluster, ns string) {
	l.CreateCluster(t, harness.ClustersNamespace, target)
	check := func() result { return l.clusters(t, "check", target.Name) }
	awaitOutput(t, "the operator is an administrator of the cluster", check)

	l.clusters(t, "register", target.Name, "--target-kubeconfig", l.Targets["edge-1"].Kubeconfig, hubToken).expect(t, cli.ExitFailed, "is another cluster than the target")
	l.register(t, target, "--authentication=Impersonation").expect(t, cli.ExitOK, "is connected")
	check().expect(t, cli.ExitOK, "Impersonation, expires")
	t.Run("the roles are enough for a Cinder", func(t *testing.T) {
		cinder := harness.Cinder(l.Namespace(t, ns+"-capi", target), "cinder", target.Name)
		l.Deploy(t, cinder)
		l.WaitReady(t, harness.ReadyTimeout, cinder)
	})

	l.trust(t, target)
	awaitOutput(t, "is connected", func() result { return l.register(t, target, hubToken) })
	check().expect(t, cli.ExitOK, "HubToken\n")
	bindings := &rbacv1.ClusterRoleBindingList{}
	if err := target.Client.List(t.Context(), bindings); err != nil {
		t.Fatal(err)
	}
	for _, b := range bindings.Items {
		if slices.ContainsFunc(b.Subjects, func(s rbacv1.Subject) bool { return s.Name == v1alpha1.ImpersonatedUser }) {
			t.Errorf("the binding %s of the previous user stays", b.Name)
		}
	}
}
