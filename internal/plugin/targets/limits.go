// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"context"
	"fmt"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
)

// limits returns the namespaces of the target cluster that the account is limited to. Empty means all.
func (r *register) limits() []string { return r.registration.list(v1alpha1.RegistrationKeyNamespaces) }

// limitAccount chooses the limits if --namespaces does not. A new account gets the namespaces that the
// registration opens. Existing limits follow its lists, and an account that has none stays as it is.
func (r *register) limitAccount(ctx context.Context) error {
	before, after := r.before, r.registration.scope()
	limited := len(after.Namespaces) > 0
	switch {
	case r.namespaces != nil:
		return nil
	case limited && admitsAll(after) && !admitsAll(before):
		return fmt.Errorf("the account of cluster %q has permissions only in these namespaces: %s. To admit all namespaces, also give --namespaces: a list, or '*' for the whole cluster with all its Secrets",
			r.name, strings.Join(after.Namespaces, ", "))
	case limited:
		// An unchanged list keeps its text, which may come from Git.
		if limits := followLists(before, after); !sameSet(limits, after.Namespaces) {
			r.registration.setList(v1alpha1.RegistrationKeyNamespaces, limits, false)
		}
		return nil
	case admitsAll(after):
		return nil
	}
	if keeps, err := r.hasWholeCluster(ctx); err != nil || keeps {
		return err
	}
	opened, err := r.namespacesOfCinders(ctx)
	if err != nil {
		return err
	}
	if len(opened) == 0 {
		return r.admitsNobody()
	}
	r.registration.setList(v1alpha1.RegistrationKeyNamespaces, opened, false)
	return nil
}

// namespacesOfCinders returns the namespaces of the target that the lists of the registration name, and
// those in which its Cinders have children.
func (r *register) namespacesOfCinders(ctx context.Context) ([]string, error) {
	cinders, err := cindersOn(ctx, r.hub, r.name)
	if err != nil {
		return nil, err
	}
	scope := r.registration.scope()
	names := listedNamespaces(scope)
	for i := range cinders {
		if c := &cinders[i]; c.Status.TargetCluster != nil && admits(scope, c) {
			names = with(names, c.TargetNamespace())
		}
	}
	return names, nil
}

// hasWholeCluster reports whether this registration has its account already, with permissions in all namespaces.
func (r *register) hasWholeCluster(ctx context.Context) (bool, error) {
	if r.previous != r.authentication {
		return false, nil
	}
	list := &rbacv1.ClusterRoleBindingList{}
	if err := r.target.List(ctx, list); err != nil {
		return false, fmt.Errorf("list ClusterRoleBindings on the target: %w", err)
	}
	return slices.ContainsFunc(list.Items, func(b rbacv1.ClusterRoleBinding) bool {
		if r.authentication == v1alpha1.AuthenticationKubeconfig {
			return b.Name == childrenBinding
		}
		return strings.HasPrefix(b.Name, childrenBinding) && b.Annotations[annotationRegistration] == r.id
	}), nil
}

func admitsAll(scope *clusters.Registration) bool {
	return slices.Contains(scope.AllowedNamespaces, clusters.AllNamespaces)
}

// listedNamespaces returns the namespaces of the target that the lists of a registration name, sorted.
func listedNamespaces(scope *clusters.Registration) []string {
	return with(targetNamespacesOf(scope, withoutAll(scope.AllowedNamespaces)))
}

func withoutAll(namespaces []string) []string {
	return without(namespaces, []string{clusters.AllNamespaces})
}

// without returns the entries of list that others does not have.
func without(list, others []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(entry string) bool { return slices.Contains(others, entry) })
}

// followLists returns the limits after a change of the other lists: with the namespaces that the change
// opens, and without those that it closes. The result is never empty, which would mean all namespaces.
func followLists(before, after *clusters.Registration) []string {
	opens := func(scope *clusters.Registration, namespace string) bool {
		return scope.Allows(namespace, true) || slices.Contains(scope.TargetNamespaces(), namespace)
	}
	kept := slices.DeleteFunc(slices.Clone(after.Namespaces), func(n string) bool { return opens(before, n) && !opens(after, n) })
	added := without(listedNamespaces(after), listedNamespaces(before))
	if limits := with(kept, added...); len(limits) > 0 {
		return limits
	}
	if listed := listedNamespaces(after); len(listed) > 0 {
		return listed
	}
	return after.Namespaces
}
