// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// underRole returns a fixture on a target that serves all APIs. Its account has these rules in the
// namespace of the test, and may read namespaces.
func underRole(t *testing.T, rules []rbacv1.PolicyRule) (*fixture, *rbacv1.Role) {
	t.Helper()
	f := newFixture(t)
	f.target, f.children = "role-"+f.ns, suite.full
	f.create(f.children, namespace(f.ns))
	account := []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: namespacedAccount}}
	name := metav1.ObjectMeta{Name: f.target}
	f.create(f.children, &rbacv1.ClusterRole{ObjectMeta: name, Rules: []rbacv1.PolicyRule{
		{APIGroups: []string{""}, Resources: []string{"namespaces"}, Verbs: []string{"get", "list", "watch"}},
	}})
	f.create(f.children, &rbacv1.ClusterRoleBinding{ObjectMeta: name, Subjects: account, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: f.target}})
	name.Namespace = f.ns
	role := &rbacv1.Role{ObjectMeta: name, Rules: rules}
	f.create(f.children, role)
	f.create(f.children, &rbacv1.RoleBinding{ObjectMeta: name, Subjects: account, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: f.target}})
	f.register("full-namespaced", func(s *corev1.Secret) { s.Data[v1alpha1.RegistrationKeyNamespaces] = []byte(f.ns) })
	return f, role
}

// expectNoWrites fails if the next passes change the Cinder or a child.
func (f *fixture) expectNoWrites() {
	f.Helper()
	versions := func() map[types.UID]string {
		f.passes()
		children, err := f.ownedIn(f.Context(), f.children)
		if err != nil {
			f.Fatal(err)
		}
		out := map[types.UID]string{}
		for _, obj := range append(children, f.get()) {
			out[obj.GetUID()] = obj.GetName() + "@" + obj.GetResourceVersion()
		}
		return out
	}
	before := versions()
	if after := versions(); !maps.Equal(before, after) {
		f.Errorf("the objects have changed from %v to %v", before, after)
	}
}

func TestCleanup_MissingPermissionCostsOnlyAWarning(t *testing.T) {
	t.Parallel()
	rules := shippedRules(t)
	for i := range rules {
		for _, resource := range []string{"replicasets", "events", "csidrivers", "verticalpodautoscalers", "httproutes"} {
			rules[i].Resources = slices.DeleteFunc(rules[i].Resources, func(r string) bool { return r == resource })
		}
	}
	rules = slices.DeleteFunc(rules, func(r rbacv1.PolicyRule) bool { return len(r.Resources) == 0 })
	expectOnlyWarnings(t, rules, "replicasets", "verticalpodautoscalers", "httproutes")
}

func TestCleanup_ForbiddenDeleteCostsOnlyAWarning(t *testing.T) {
	t.Parallel()
	var rules []rbacv1.PolicyRule
	for _, shipped := range shippedRules(t) {
		for _, resource := range shipped.Resources {
			rule := shipped.DeepCopy()
			rule.Resources = []string{resource}
			if resource == "configmaps" {
				rule.Verbs = slices.DeleteFunc(rule.Verbs, func(verb string) bool { return verb == "delete" })
			}
			rules = append(rules, *rule)
		}
	}
	expectOnlyWarnings(t, rules, "configmaps")
}

// expectOnlyWarnings changes a Cinder until it has old configuration. The Cinder must be Ready under the
// rules, and warn of the resources until its account gets the shipped rules.
func expectOnlyWarnings(t *testing.T, rules []rbacv1.PolicyRule, resources ...string) {
	t.Helper()
	f, role := underRole(t, rules)
	f.secrets()
	f.secret("user", map[string]string{"pw": "secret"})
	f.cinder(withKeystone)
	f.backend("nfs-a")
	f.endJob("cinder-db-sync", true)
	f.awaitChild(&corev1.Service{}, cinderName)
	const changes = projection.RevisionHistory + 2
	for i := range changes {
		quota := strconv.Itoa(4710 + i)
		f.update(func(cr *v1alpha1.Cinder) {
			cr.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"quota_volumes": quota}}
		})
		f.rollUntil(func(cr *v1alpha1.Cinder) error {
			if cr.Status.ObservedGeneration != cr.Generation {
				return errors.New("the operator has not seen the change")
			}
			return nil
		})
	}
	configMaps := func() int {
		var list corev1.ConfigMapList
		if err := f.children.List(t.Context(), &list, client.InNamespace(f.ns), client.MatchingLabels{projection.LabelRevisionBase: "cinder-config"}); err != nil {
			t.Fatal(err)
		}
		return len(list.Items)
	}
	f.awaitReady()
	f.awaitUpToDate()
	f.expectNoWrites()
	kept := configMaps()
	if kept <= changes {
		t.Errorf("only %d ConfigMaps are left after %d changes", kept, changes)
	}
	testenv.Eventually(f, "one event for each cleanup", func(context.Context) error {
		notes := ""
		for _, e := range f.events(v1alpha1.EventCleanupForbidden) {
			if e.Series != nil {
				return fmt.Errorf("an event is repeated: %s", e.Note)
			}
			notes += e.Note
		}
		return contains(notes, resources...)
	})

	role.Rules = shippedRules(t)
	if err := f.children.Update(t.Context(), role); err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(f, "the cleanup", func(context.Context) error {
		if f.get().Status.HasWarning(v1alpha1.EventCleanupForbidden) {
			return errors.New("the warning stays")
		}
		if configMaps() == kept {
			return errors.New("all ConfigMaps stay")
		}
		return nil
	})
}
