// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// accessFiles are the manifests that "clusters register" applies, without the namespace. In the
// lab, this namespace also has the account of another operator.
var accessFiles = []string{
	"config/target-access/10-service-account.yaml", "config/target-access/20-roles.yaml", "config/target-access/30-bindings.yaml",
	"config/target-access/40-inline-nfs-policy.yaml",
}

// bare removes the objects of the command from the target when the test ends.
func bare(t *testing.T, target *harness.Cluster) {
	t.Helper()
	t.Cleanup(func() {
		lab.Run(t, "kubectl", target.Name, "--", "delete", "--ignore-not-found", "-f", strings.Join(accessFiles, ","), "-f", "config/inline-nfs")
		lab.Run(t, "kubectl", target.Name, "--", "delete", "rolebindings,clusterrolebindings", "--all-namespaces", "--field-selector=metadata.name=cinder-operator-target-children")
	})
}

// register runs "clusters register" with an administrator's kubeconfig of the target.
func register(t *testing.T, name string, target *harness.Cluster, args ...string) result {
	t.Helper()
	return run(t, append([]string{"clusters", "register", name, "--target-kubeconfig", target.Kubeconfig, "--allow-local-targets"}, args...)...)
}

// both returns the complete output of a command.
func (r result) both() string { return r.Err + r.Out }

func accountTokens(t *testing.T, target *harness.Cluster) []string {
	t.Helper()
	list := &corev1.SecretList{}
	if err := target.Client.List(t.Context(), list, client.InNamespace(harness.SystemNamespace)); err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, s := range list.Items {
		if s.Annotations[corev1.ServiceAccountNameKey] == "cinder-operator-target" {
			names = append(names, s.Name)
		}
	}
	return names
}

func TestClusters_FromNothingToAReadyCinderAndBack(t *testing.T) {
	edge := lab.Targets["edge-2"]
	bare(t, edge)
	lab.StartOperator(t, harness.QuickProbes()...)
	const ns = "plugin-new"

	got := register(t, "edge-2", edge, "--allowed-namespaces", ns, "--create-namespaces", "--labels", "stage=canary,region=eu")
	if got.Code != cli.ExitOK {
		t.Fatalf("register: %d\n%s", got.Code, got.both())
	}
	golden(t, "clusters-register.txt", got.both())
	golden(t, "clusters-check.txt", run(t, "clusters", "check", "edge-2").both())
	golden(t, "clusters-list.txt", run(t, "clusters", "list").both())
	golden(t, "clusters-list-wide.txt", run(t, "clusters", "list", "-o", "wide").both())

	harness.CredentialSecrets(t, edge, ns)
	cinder := harness.Cinder(ns, "cinder", "edge-2")
	backend, backups := lab.Deploy(t, cinder)
	lab.WaitReady(t, harness.ReadyTimeout, cinder)

	first := accountTokens(t, edge)
	// After an update of the operator, the target has the role of an older release.
	role := &rbacv1.ClusterRole{}
	if err := edge.Client.Get(t.Context(), client.ObjectKey{Name: "cinder-operator-children"}, role); err != nil {
		t.Fatal(err)
	}
	rules := role.DeepCopy().Rules
	role.Rules = role.Rules[:len(role.Rules)-1]
	if err := edge.Client.Update(t.Context(), role); err != nil {
		t.Fatal(err)
	}
	if got := register(t, "edge-2", edge, "--labels", "stage-"); got.Code != cli.ExitOK {
		t.Fatalf("register again: %d\n%s", got.Code, got.both())
	}
	if err := edge.Client.Get(t.Context(), client.ObjectKeyFromObject(role), role); err != nil || !reflect.DeepEqual(role.Rules, rules) {
		t.Errorf("error %v, and the rules\n%v\nwant\n%v", err, role.Rules, rules)
	}
	tc := &v1alpha1.TargetCluster{Namespace: harness.ClustersNamespace, Name: "edge-2"}
	err := wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, harness.ReadyTimeout, true, func(ctx context.Context) (bool, error) {
		tc.Labels = nil
		err := lab.Hub.Client.Get(ctx, client.ObjectKeyFromObject(tc), tc)
		return maps.Equal(tc.Labels, map[string]string{"region": "eu"}), err
	})
	if err != nil {
		t.Errorf("the TargetCluster has the labels %v, want region=eu: %v", tc.Labels, err)
	}
	if second := accountTokens(t, edge); len(first) != 1 || len(second) != 1 || second[0] == first[0] {
		t.Errorf("tokens %v, after a renewal %v", first, second)
	}
	lab.HoldsFor(t, 3*time.Second, cinder, harness.Want{Type: "Ready", Status: metav1.ConditionTrue})

	got = run(t, "clusters", "remove", "edge-2")
	if got.Code != cli.ExitFailed {
		t.Fatalf("a cluster in use was removed:\n%s", got.both())
	}
	golden(t, "clusters-remove-in-use.txt", got.both())
	for _, obj := range []client.Object{backend, backups, cinder} {
		lab.Remove(t, obj)
	}
	got = run(t, "clusters", "remove", "edge-2", "--target-kubeconfig", edge.Kubeconfig)
	if got.Code != cli.ExitOK {
		t.Fatalf("remove: %d\n%s", got.Code, got.both())
	}
	golden(t, "clusters-remove.txt", got.both())
	if err := edge.Client.Get(t.Context(), client.ObjectKeyFromObject(role), role); !apierrors.IsNotFound(err) {
		t.Errorf("the roles are left on the target: %v", err)
	}
	if left := accountTokens(t, edge); len(left) > 0 {
		t.Errorf("tokens are left on the target: %v", left)
	}
	golden(t, "clusters-remove-again.txt", run(t, "clusters", "remove", "edge-2").both())
}

func TestClustersRegister_LimitsTheAccountAndNFSToTheOpenNamespaces(t *testing.T) {
	edge := lab.Targets["edge-2"]
	bare(t, edge)
	lab.StartOperator(t, harness.QuickProbes()...)
	key := client.ObjectKey{Namespace: harness.ClustersNamespace, Name: "edge-2"}
	t.Cleanup(func() { lab.Remove(t, &corev1.Secret{Namespace: key.Namespace, Name: key.Name}) })
	const a, b = "plugin-limit-a", "plugin-limit-b"
	expectRights := func(flags string, want ...string) {
		t.Helper()
		register(t, key.Name, edge, append(strings.Fields(flags), "--create-namespaces")...).expect(t, cli.ExitOK, "is connected")
		reg, err := cli.ReadRegistration(t.Context(), lab.Hub.Client, key)
		if err != nil {
			t.Fatal(err)
		}
		for _, namespace := range []string{a, b, metav1.NamespaceSystem} {
			wanted := apierrors.IsForbidden
			if slices.Contains(want, namespace) {
				wanted = func(err error) bool { return err == nil }
			}
			awaitAnswer(t, edge, reg.Token, namespace, wanted)
		}
	}
	user := harness.InlineNFSUser(lab.Namespace(t, "plugin-nfs-user", edge))
	edge.Create(t, user)
	defer edge.Delete(t, user)
	expectRights("--allowed-namespaces="+a, a)
	edge.ExpectInlineNFS(t, []string{a, user.Namespace}, metav1.NamespaceDefault)
	expectRights("--allowed-namespaces="+a+","+b, a, b)
	edge.ExpectInlineNFS(t, []string{a, b, user.Namespace}, metav1.NamespaceDefault)
	expectRights("--allowed-namespaces="+b, b)
	edge.ExpectInlineNFS(t, []string{b, user.Namespace}, a)
	register(t, key.Name, edge, "--allowed-namespaces=*").expect(t, cli.ExitFailed, "also give --namespaces")
	expectRights("--namespaces=*", a, b, metav1.NamespaceSystem)
	t.Log("an account without limits keeps its permissions")
	expectRights("--allowed-namespaces="+a, a, b, metav1.NamespaceSystem)
}

// A regional hub can also be a target. Its operator has an account in the same namespace.
func TestClusters_LeaveTheOperatorOfTheTargetAlone(t *testing.T) {
	edge := lab.Targets["edge-2"]
	bare(t, edge)
	own := []string{"kubectl", edge.Name, "--", "apply", "--server-side", "--force-conflicts", "-f", "config/rbac,config/target-access/20-roles.yaml"}
	lab.Run(t, own...)
	t.Cleanup(func() {
		lab.Run(t, "kubectl", edge.Name, "--", "delete", "--ignore-not-found", "-f", "config/rbac/bindings.yaml,config/rbac/hub-workloads.yaml,config/rbac/role.yaml")
	})
	rights := func() map[string]string {
		t.Helper()
		out := map[string]string{}
		for _, obj := range []client.Object{
			&corev1.ServiceAccount{Namespace: harness.SystemNamespace, Name: "cinder-operator"},
			&rbacv1.ClusterRole{Name: "cinder-operator-children"},
			&rbacv1.ClusterRole{Name: "cinder-operator-cluster"},
			&rbacv1.ClusterRoleBinding{Name: "cinder-operator-children"},
			&rbacv1.ClusterRoleBinding{Name: "cinder-operator-cluster"},
		} {
			if err := edge.Client.Get(t.Context(), client.ObjectKeyFromObject(obj), obj); err != nil {
				t.Error(err)
			}
			subjects := ""
			if b, ok := obj.(*rbacv1.ClusterRoleBinding); ok {
				subjects = fmt.Sprint(b.Subjects)
			}
			out[fmt.Sprintf("%T %s", obj, obj.GetName())] = string(obj.GetUID()) + subjects
		}
		return out
	}
	before := rights()
	lab.StartOperator(t, harness.QuickProbes()...)

	if got := register(t, "edge-2", edge, "--namespaces", "default"); got.Code != cli.ExitOK {
		t.Fatalf("register: %d\n%s", got.Code, got.both())
	}
	reg, err := cli.ReadRegistration(t.Context(), lab.Hub.Client,
		client.ObjectKey{Namespace: harness.ClustersNamespace, Name: "edge-2"})
	if err != nil || reg.Insecure {
		t.Fatalf("want a registration that verifies the server, got error %v", err)
	}
	hub, err := client.New(cli.RESTConfig(reg), client.Options{Scheme: cli.Scheme})
	if err != nil {
		t.Fatal(err)
	}
	if err := hub.List(t.Context(), &corev1.SecretList{}, client.InNamespace(harness.SystemNamespace)); !apierrors.IsForbidden(err) {
		t.Errorf("the hub may read the Secrets of the target's operator (%v)", err)
	}
	if got := run(t, "clusters", "remove", "edge-2", "--target-kubeconfig", edge.Kubeconfig); got.Code != cli.ExitOK {
		t.Fatalf("remove: %d\n%s", got.Code, got.both())
	}
	if after := rights(); !maps.Equal(after, before) {
		t.Errorf("the target's own operator had\n%v\nand has\n%v", before, after)
	}
}

func TestClustersRegister_DryRunShowsEverythingButTheToken(t *testing.T) {
	edge := lab.Targets["edge-2"]
	before := accountTokens(t, edge)
	got := register(t, "edge-2", edge, "--namespaces", "plugin-dry", "--create-namespaces", "--dry-run")
	if got.Code != cli.ExitOK {
		t.Fatalf("got %d\n%s", got.Code, got.both())
	}
	golden(t, "clusters-register-dry-run.yaml", regexp.MustCompile(`certificate-authority-data: \S+`).ReplaceAllString(got.Out, "certificate-authority-data: ..."))
	for _, written := range []client.Object{
		&corev1.Secret{Namespace: harness.ClustersNamespace, Name: "edge-2"},
		&corev1.Namespace{Name: "plugin-dry"},
	} {
		if exists(t, lab.Hub, written) || exists(t, edge, written) {
			t.Errorf("a dry run made %T %s", written, written.GetName())
		}
	}
	if after := accountTokens(t, edge); !slices.Equal(after, before) {
		t.Errorf("tokens %v became %v", before, after)
	}
}

func TestClustersRegister_RefusesAndSaysWhatToDo(t *testing.T) {
	one, two := lab.Targets["edge-1"], lab.Targets["edge-2"]
	lab.Register(t, "edge-1", one)
	for _, tc := range []struct {
		name, want string
		run        func() result
	}{
		{"the hub itself", "the target is the hub itself", func() result { return register(t, "edge-9", lab.Hub) }},
		{"a local address", "LocalAddressRefused", func() result {
			return run(t, "clusters", "register", "edge-9", "--target-kubeconfig", two.Kubeconfig)
		}},
		{"another cluster of that name", "registers another cluster", func() result { return register(t, "edge-1", two) }},
		{"a name that is not in the certificate", "the server's certificate is valid for ", func() result {
			return register(t, "edge-9", two, "--server", "https://edge-9.invalid:6443")
		}},
		{"a namespace that is missing", "missing on target cluster \"edge-9\": namespace absent. Create it there, or add --create-namespaces", func() result {
			return register(t, "edge-9", two, "--namespaces", "absent")
		}},
		{"no namespaces", "would admit no Cinder", func() result { return register(t, "edge-9", two) }},
		{"a label without a value", "write KEY=VALUE", func() result { return register(t, "edge-9", two, "--labels", "canary") }},
		{"an invalid label", `--labels "stage=a b" is not valid`, func() result { return register(t, "edge-9", two, "--labels", "stage=a b") }},
		{"no target", "select the target cluster with --target-context", func() result { return run(t, "clusters", "register", "edge-9") }},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if got := tc.run(); got.Code != cli.ExitFailed || !strings.Contains(got.Err, tc.want) {
				t.Errorf("got %d:\n%s\nwant %s", got.Code, got.both(), tc.want)
			}
		})
	}
	err := lab.Hub.Client.Get(t.Context(), client.ObjectKey{Namespace: harness.ClustersNamespace, Name: "edge-9"}, &corev1.Secret{})
	if !apierrors.IsNotFound(err) {
		t.Errorf("a refused command wrote a registration (%v)", err)
	}
}
