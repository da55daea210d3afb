// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"fmt"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func needs() []Permission {
	list := []Permission{
		{Verb: "get", Resource: "namespaces", Name: "kube-system"},
		{Verb: "get", Resource: "services/proxy"},
		{Verb: "get", Group: "discovery.k8s.io", Resource: "endpointslices", Name: "kubernetes", Namespace: "default"},
	}
	for _, verb := range []string{"get", "list", "watch", "create", "patch", "delete"} {
		list = append(list, Permission{Verb: verb, Resource: "secrets"}, Permission{Verb: verb, Resource: "configmaps"},
			Permission{Verb: verb, Group: "apps", Resource: "deployments"}, Permission{Verb: verb, Group: widget.Group, Resource: "widgets"})
	}
	return list
}

func withPermissions(o *Options) { o.Permissions = needs() }

var childRules = []rbacv1.PolicyRule{
	{APIGroups: []string{""}, Resources: []string{"configmaps", "secrets"}, Verbs: []string{"get", "list", "watch", "create", "patch", "delete"}},
	{APIGroups: []string{""}, Resources: []string{"services/proxy"}, Verbs: []string{"get"}},
	{APIGroups: []string{"apps"}, Resources: []string{"deployments"}, Verbs: []string{"get", "list", "watch", "create", "delete"}},
}

// limited creates a service account on the target. It has the rules in the given namespaces, or in
// all.
func limited(t *testing.T, rules []rbacv1.PolicyRule, namespaces ...string) (*corev1.ServiceAccount, *rbacv1.ClusterRole) {
	t.Helper()
	ns := newNamespace(t, targetAdmin)
	role := &rbacv1.ClusterRole{Name: "limited-" + ns, Rules: rules}
	sa := &corev1.ServiceAccount{Namespace: ns, Name: "limited"}
	ref := rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role.Name}
	subjects := []rbacv1.Subject{{Kind: "ServiceAccount", Namespace: ns, Name: sa.Name}}
	objects := []client.Object{role, sa}
	for _, in := range namespaces {
		objects = append(objects, &rbacv1.RoleBinding{Namespace: in, Name: role.Name, RoleRef: ref, Subjects: subjects})
	}
	if len(namespaces) == 0 {
		objects = append(objects, &rbacv1.ClusterRoleBinding{Name: role.Name, RoleRef: ref, Subjects: subjects})
	}
	for _, obj := range objects {
		if err := targetAdmin.Create(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	return sa, role
}

// lacks waits until the TargetCluster lists exactly these as missing, each as "verb group/resource
// [namespace]".
func (f *fleet) lacks(name string, want ...string) *v1alpha1.TargetCluster {
	f.t.Helper()
	slices.Sort(want)
	var tc *v1alpha1.TargetCluster
	testenv.Within(f.t, soon, "the missing permissions in the status of "+name, func(ctx context.Context) error {
		var err error
		if tc, err = f.targetCluster(name); err != nil {
			return err
		}
		var got []string
		for _, p := range tc.Status.MissingPermissions {
			got = append(got, fmt.Sprintf("%s %s/%s [%s]", p.Verb, p.Group, p.Resource, p.Namespace))
		}
		slices.Sort(got)
		reason := v1alpha1.ReasonPermitted
		if len(want) > 0 {
			reason = v1alpha1.ReasonPermissionsMissing
		}
		c := meta.FindStatusCondition(tc.Status.Conditions, v1alpha1.ConditionPermitted)
		if !slices.Equal(got, want) || c == nil || c.Reason != reason {
			return fmt.Errorf("missing %v, condition %+v", got, c)
		}
		return nil
	})
	return tc
}

func TestPermissions_MissingOnesAreListedWithoutBlocking(t *testing.T) {
	f := newFleet(t, longTimeouts, withPermissions)
	sa, role := limited(t, childRules)
	f.register("edge", kubeconfig(t, targetConfig, "", withToken(tokenOf(t, sa))))
	target := f.connected("edge")
	// Permissions for a kind that is not served are not reported as missing.
	tc := f.lacks("edge", "patch apps/deployments []", "get /namespaces []", "get discovery.k8s.io/endpointslices [default]")
	if !meta.IsStatusConditionTrue(tc.Status.Conditions, v1alpha1.ConditionReady) || !meta.IsStatusConditionTrue(tc.Status.Conditions, v1alpha1.ConditionConnected) {
		t.Errorf("conditions %+v", tc.Status.Conditions)
	}

	before := f.changed("edge")
	role.Rules = append(slices.Clone(childRules), rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"deployments"}, Verbs: []string{"patch"}},
		rbacv1.PolicyRule{APIGroups: []string{"discovery.k8s.io"}, Resources: []string{"endpointslices"}, ResourceNames: []string{"kubernetes"}, Verbs: []string{"get"}})
	if err := targetAdmin.Update(t.Context(), role); err != nil {
		t.Fatal(err)
	}
	f.lacks("edge", "get /namespaces []")
	if f.connected("edge") != target {
		t.Error("a right that was given made a new connection")
	}
	f.awaitChanged("edge", before)

	role.Rules = append(role.Rules, rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"namespaces"}, ResourceNames: []string{"kube-system"}, Verbs: []string{"get"}})
	if err := targetAdmin.Update(t.Context(), role); err != nil {
		t.Fatal(err)
	}
	f.lacks("edge")

	role.Rules = childRules[1:]
	if err := targetAdmin.Update(t.Context(), role); err != nil {
		t.Fatal(err)
	}
	testenv.Within(t, soon, "15 missing permissions in the status", func(ctx context.Context) error {
		tc, err := f.targetCluster("edge")
		if err == nil && len(tc.Status.MissingPermissions) != 15 {
			err = fmt.Errorf("missing %+v", tc.Status.MissingPermissions)
		}
		return err
	})
}

func TestPermissions_MissingOnesAreListedPerNamespace(t *testing.T) {
	one, two := newNamespace(t, targetAdmin), newNamespace(t, targetAdmin)
	rules := slices.Concat(childRules, []rbacv1.PolicyRule{{APIGroups: []string{"apps"}, Resources: []string{"deployments"}, Verbs: []string{"patch"}}})
	sa, _ := limited(t, rules, one)
	apart := []string{"get /namespaces []", "get discovery.k8s.io/endpointslices [default]"}
	all := func(namespace string) []string {
		out := slices.Clone(apart)
		for _, p := range needs()[3:] {
			if p.Group != widget.Group {
				out = append(out, fmt.Sprintf("%s %s/%s [%s]", p.Verb, p.Group, p.Resource, namespace))
			}
		}
		return append(out, fmt.Sprintf("get /services/proxy [%s]", namespace))
	}
	f := newFleet(t, withPermissions)
	token := withToken(tokenOf(t, sa))
	f.register("one", kubeconfig(t, targetConfig, "", token), map[string]string{v1alpha1.RegistrationKeyNamespaces: one})
	f.register("both", kubeconfig(t, targetConfig, "", token), map[string]string{v1alpha1.RegistrationKeyNamespaces: one + "," + two})
	f.register("all", kubeconfig(t, targetConfig, "", token))
	f.lacks("one", apart...)
	f.lacks("both", all(two)...)
	// Permissions in one namespace do not count as permissions in all namespaces.
	f.lacks("all", all("")...)
}

func TestChildren_AreReadBesideANamespaceWithoutPermissions(t *testing.T) {
	bound, unbound := newNamespace(t, targetAdmin), newNamespace(t, targetAdmin)
	sa, _ := limited(t, childRules, bound)
	cm := child(t, bound, "readable")
	f := newFleet(t, longTimeouts)
	f.register("edge", kubeconfig(t, targetConfig, "", withToken(tokenOf(t, sa))), map[string]string{v1alpha1.RegistrationKeyNamespaces: bound + "," + unbound})
	read := func(ctx context.Context, namespace string) error {
		target, err := f.resolve("edge", namespace)
		if err != nil {
			return err
		}
		return target.Client().Get(ctx, client.ObjectKey{Namespace: namespace, Name: cm.Name}, &corev1.ConfigMap{})
	}
	testenv.Within(t, soon, "a cached read in the namespace with permissions", func(ctx context.Context) error { return read(ctx, bound) })
	if err := read(t.Context(), unbound); !apierrors.IsForbidden(err) {
		t.Errorf("in the other namespace: %v", err)
	}
}

func TestPermissions_AreReviewedWithoutACommonNamespace(t *testing.T) {
	f := newFleet(t, longTimeouts, withPermissions, func(o *Options) { o.Namespace = "default" })
	sa, _ := limited(t, childRules)
	f.register("edge", kubeconfig(t, targetConfig, "", withToken(tokenOf(t, sa))), map[string]string{v1alpha1.RegistrationKeyNamespaces: "kube-public"})
	f.lacks("edge", "get /namespaces []", "get discovery.k8s.io/endpointslices [default]")
}

func TestMissingPermissions_ReviewsTheAccountOfTheClient(t *testing.T) {
	one, two := newNamespace(t, targetAdmin), newNamespace(t, targetAdmin)
	sa, _ := limited(t, childRules, one)
	cfg := rest.AnonymousClientConfig(targetConfig)
	cfg.BearerToken = tokenOf(t, sa)
	c, err := client.New(cfg, client.Options{Scheme: testScheme})
	if err != nil {
		t.Fatal(err)
	}
	needs := []Permission{{Verb: "get", Resource: "secrets"}, {Verb: "get", Group: "example.org", Resource: "unserved"}}
	for _, tc := range []struct {
		namespaces []string
		want       []v1alpha1.MissingPermission
	}{
		{[]string{one}, nil},
		{[]string{one, two}, []v1alpha1.MissingPermission{{Verb: "get", Resource: "secrets", Namespace: two}}},
		{nil, []v1alpha1.MissingPermission{{Verb: "get", Resource: "secrets"}}},
	} {
		testenv.Within(t, soon, fmt.Sprintf("the missing permissions in the namespaces %v", tc.namespaces), func(ctx context.Context) error {
			got, err := MissingPermissions(ctx, c, needs, tc.namespaces)
			if err == nil && !slices.Equal(got, tc.want) {
				err = fmt.Errorf("in %v: missing %+v, want %+v", tc.namespaces, got, tc.want)
			}
			return err
		})
	}
}

func TestMissingPermissions_FailsWithoutAnAnswer(t *testing.T) {
	cfg := rest.AnonymousClientConfig(targetConfig)
	cfg.BearerToken = "revoked"
	c, err := client.New(cfg, client.Options{Scheme: testScheme})
	if err != nil {
		t.Fatal(err)
	}
	if missing, err := MissingPermissions(t.Context(), c, needs(), nil); !apierrors.IsUnauthorized(err) {
		t.Errorf("a refused token lacks %v (%v)", missing, err)
	}
}

func TestPermissions_AreReviewedAgainForAnotherAccount(t *testing.T) {
	f := newFleet(t, longTimeouts, withPermissions, func(o *Options) { o.DiscoverEvery = 1_000_000 })
	r := newRelay(t, targetConfig)
	f.register("edge", kubeconfig(t, targetConfig, r.url(), withToken(account(t).token)))
	f.lacks("edge")
	sa, _ := limited(t, childRules)
	f.register("edge", kubeconfig(t, targetConfig, r.url(), withToken(tokenOf(t, sa))))
	missing := []string{"patch apps/deployments []", "get /namespaces []", "get discovery.k8s.io/endpointslices [default]"}
	f.lacks("edge", missing...)

	r.stop()
	f.shows("edge", v1alpha1.ConditionConnected, v1alpha1.ReasonUnreachable)
	f.lacks("edge", missing...) // an outage keeps the last review, not the first one
}
