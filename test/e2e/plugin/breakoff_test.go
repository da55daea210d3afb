// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// adminThrough writes the kubeconfig of an administrator who connects through a proxy. The proxy
// forwards tokens but no client certificates.
func adminThrough(t *testing.T, c *harness.Cluster, proxy *harness.Proxy, namespace string) string {
	t.Helper()
	binding := &rbacv1.ClusterRoleBinding{
		Name:     namespace + "-admin",
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "cluster-admin"},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: namespace, Name: "default"}},
	}
	c.Create(t, binding)
	t.Cleanup(func() { lab.Run(t, "kubectl", c.Name, "--", "delete", "clusterrolebinding", binding.Name) })
	direct, through := filepath.Join(t.TempDir(), "direct"), filepath.Join(t.TempDir(), "through")
	lab.Run(t, "account", c.Name, "--namespace", namespace, "--service-account", "default", "--out", direct)
	admin, err := clientcmd.LoadFromFile(direct)
	if err != nil {
		t.Fatal(err)
	}
	cfg, err := clientcmd.Load(proxy.Kubeconfig(t))
	if err != nil {
		t.Fatal(err)
	}
	cfg.AuthInfos[cfg.Contexts[cfg.CurrentContext].AuthInfo] = admin.AuthInfos[admin.Contexts[admin.CurrentContext].AuthInfo]
	text, err := clientcmd.Write(*cfg)
	if err == nil {
		err = os.WriteFile(through, text, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	return through
}

// The command is interrupted at its first write, then at its second, and so on, until it completes.
// Nothing is cleaned up in between.
func TestClustersRegister_CanBreakOffAtEveryWrite(t *testing.T) {
	edge := lab.Targets["edge-2"]
	ns := lab.Namespace(t, "plugin-break", edge)
	bare(t, edge)
	lab.StartOperator(t, harness.QuickProbes()...)
	hubProxy, edgeProxy := lab.Hub.Proxy(t), edge.Proxy(t)
	hubAdmin, edgeAdmin := adminThrough(t, lab.Hub, hubProxy, ns), adminThrough(t, edge, edgeProxy, ns)
	key := client.ObjectKey{Namespace: harness.ClustersNamespace, Name: "edge-2"}
	t.Cleanup(func() {
		lab.Remove(t, &corev1.Secret{Namespace: key.Namespace, Name: key.Name})
	})

	for n := 1; ; n++ {
		trigger := &harness.Trigger{N: n, Before: n%2 == 0, Do: func() {}}
		hubProxy.Set(trigger)
		edgeProxy.Set(trigger)
		got := runAs(t, hubAdmin, "clusters", "register", "edge-2", "--target-kubeconfig", edgeAdmin,
			"--server", edge.Config.Host, "--allow-local-targets", "--namespaces", ns)
		if (got.Code == cli.ExitOK) != (trigger.Fired() == "") {
			t.Fatalf("write %d, %q: the command ends with %d\n%s", n, trigger.Fired(), got.Code, got.both())
		}
		registeredTokenWorks(t, key)
		if got.Code == cli.ExitOK {
			t.Logf("%d writes: %v", len(trigger.Seen()), trigger.Seen())
			break
		}
	}

	if tokens := accountTokens(t, edge); len(tokens) != 1 {
		t.Errorf("tokens %v, want one", tokens)
	}
	everywhere := &rbacv1.ClusterRoleBinding{Name: "cinder-operator-target-children"}
	if err := edge.Client.Get(t.Context(), client.ObjectKeyFromObject(everywhere), everywhere); !apierrors.IsNotFound(err) {
		t.Errorf("the account is limited to %s and has rights in all namespaces (%v)", ns, err)
	}
	// The command waits for the permissions, which the operator checks after it has connected.
	tc := &v1alpha1.TargetCluster{Namespace: key.Namespace, Name: key.Name}
	lab.WaitFor(t, 30*time.Second, tc, harness.Want{Type: v1alpha1.ConditionPermitted, Status: metav1.ConditionTrue})
}

// registeredTokenWorks fails if the target refuses the token of a registration. The operator would
// lose the cluster.
func registeredTokenWorks(t *testing.T, key client.ObjectKey) {
	t.Helper()
	reg, err := cli.ReadRegistration(t.Context(), lab.Hub.Client, key)
	if apierrors.IsNotFound(err) {
		return
	}
	if err != nil || reg.Insecure {
		t.Fatalf("want a registration that verifies the server, got error %v", err)
	}
	c, err := client.New(cli.RESTConfig(reg), client.Options{Scheme: cli.Scheme})
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Get(t.Context(), client.ObjectKey{Name: metav1.NamespaceSystem}, &corev1.Namespace{}); err != nil {
		t.Errorf("the target refuses the registered token: %v", err)
	}
}
