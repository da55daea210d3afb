// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/discovery"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Rights is a set of permissions in the format of Right.
type Rights map[string]bool

// Right returns a permission as "group/resource verb".
func Right(group, resource, verb string) string { return group + "/" + resource + " " + verb }

// Rights returns the permissions that the operator has used on the cluster since the mark.
func (m Mark) Rights(t testing.TB) Rights {
	t.Helper()
	out := Rights{}
	for _, r := range m.Requests(t) {
		out[Right(r.ObjectRef.APIGroup, strings.TrimSuffix(r.ObjectRef.Resource+"/"+r.ObjectRef.Subresource, "/"), r.Verb)] = true
	}
	return out
}

// Granted returns the permissions of the operator's account on the cluster.
func (c *Cluster) Granted(t testing.TB) Rights {
	t.Helper()
	out := Rights{}
	add := func(subjects []rbacv1.Subject, rules func() []rbacv1.PolicyRule) {
		for _, s := range subjects {
			if s.Kind != rbacv1.ServiceAccountKind || s.Namespace != SystemNamespace {
				continue
			}
			for _, rule := range rules() {
				for _, group := range rule.APIGroups {
					for _, resource := range rule.Resources {
						for _, verb := range rule.Verbs {
							out[Right(group, resource, verb)] = true
						}
					}
				}
			}
		}
	}
	everywhere, within := &rbacv1.ClusterRoleBindingList{}, &rbacv1.RoleBindingList{}
	for _, list := range []client.ObjectList{everywhere, within} {
		if err := c.Client.List(t.Context(), list); err != nil {
			t.Fatal(err)
		}
	}
	for _, b := range everywhere.Items {
		add(b.Subjects, func() []rbacv1.PolicyRule {
			role := &rbacv1.ClusterRole{}
			c.Get(t, client.ObjectKey{Name: b.RoleRef.Name}, role)
			return role.Rules
		})
	}
	for _, b := range within.Items {
		add(b.Subjects, func() []rbacv1.PolicyRule {
			role := &rbacv1.Role{}
			c.Get(t, client.ObjectKey{Namespace: b.Namespace, Name: b.RoleRef.Name}, role)
			return role.Rules
		})
	}
	return out
}

// Served returns the permissions for API groups that the cluster serves.
func (r Rights) Served(t testing.TB, c *Cluster) Rights {
	t.Helper()
	d, err := discovery.NewDiscoveryClientForConfig(c.Config)
	if err != nil {
		t.Fatal(err)
	}
	groups, err := d.ServerGroups()
	if err != nil {
		t.Fatal(fmt.Errorf("the API groups of %s: %w", c.Name, err))
	}
	served := map[string]bool{"": true}
	for _, g := range groups.Groups {
		served[g.Name] = true
	}
	out := maps.Clone(r)
	maps.DeleteFunc(out, func(right string, _ bool) bool {
		group, _, _ := strings.Cut(right, "/")
		return !served[group]
	})
	return out
}

// ExpectUsed fails the test for each permission that the operator has not used. excused maps a
// permission to the reason why the operator needs it anyway. An excused permission that is not
// granted fails the test too.
func (r Rights) ExpectUsed(t testing.TB, used Rights, excused map[string]string) {
	t.Helper()
	for _, right := range slices.Sorted(maps.Keys(r)) {
		// A server-side apply that creates an object needs the permission create, but the audit log
		// contains a patch.
		resource, creates := strings.CutSuffix(right, " create")
		// A watch can also return the existing objects. The client needs the permission list only
		// for API servers without this feature.
		watched, lists := strings.CutSuffix(right, " list")
		if !used[right] && (!creates || !used[resource+" patch"]) && (!lists || !used[watched+" watch"]) && excused[right] == "" {
			t.Errorf("it is granted and not used: %s", right)
		}
	}
	for right := range excused {
		if !r[right] {
			t.Errorf("it is excused and not granted: %s", right)
		}
	}
}
