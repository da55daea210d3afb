// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/internal/plugin/cli"
)

// gap is a missing namespace of a cluster.
type gap struct {
	cluster *cli.Cluster
	name    string
}

// checkNamespaces searches for missing namespaces on the target and on the hub. With
// --create-namespaces, it adds them to r.gaps. Otherwise a missing namespace of the limits is
// an error, because the account needs a RoleBinding there. For other missing namespaces it prints a
// warning: a Cinder needs its target namespace.
func (r *register) checkNamespaces(ctx context.Context) error {
	allowed := withoutAll(r.allowedNamespaces)
	limited := r.limits()
	onTarget := limited
	if len(onTarget) == 0 {
		onTarget = targetNamespacesOf(r.registration.scope(), allowed)
	}
	for _, where := range []struct {
		cluster *cli.Cluster
		names   []string
		needed  bool
	}{{r.target, onTarget, len(limited) > 0}, {r.hub, allowed, false}} {
		missing, err := missingNamespaces(ctx, where.cluster, where.names)
		switch {
		case err != nil:
			return err
		case len(missing) == 0:
		case r.createNamespaces:
			for _, name := range missing {
				r.gaps = append(r.gaps, gap{where.cluster, name})
			}
		case where.needed:
			return fmt.Errorf("missing on %s: namespace %s. Create it there, or add --create-namespaces", where.cluster, strings.Join(missing, ", "))
		default:
			r.progress.Warn("Missing on %s: namespace %s. A Cinder needs it there; create it, or add --create-namespaces", where.cluster, strings.Join(missing, ", "))
		}
	}
	return nil
}

// targetNamespacesOf returns the allowed target namespaces, and each namespace of the hub that may use none of them.
func targetNamespacesOf(scope *clusters.Registration, ofHub []string) []string {
	targets := scope.TargetNamespaces()
	sameName := slices.DeleteFunc(slices.Clone(ofHub), func(hub string) bool {
		return slices.ContainsFunc(targets, func(target string) bool { return scope.AllowsTarget(hub, target) })
	})
	return append(sameName, with(targets)...)
}

// scope returns the namespace limits of the registration.
func (r *registration) scope() *clusters.Registration {
	return &clusters.Registration{
		Namespaces:              r.list(v1alpha1.RegistrationKeyNamespaces),
		AllowedNamespaces:       r.list(v1alpha1.RegistrationKeyAllowedNamespaces),
		AllowedTargetNamespaces: clusters.SplitList(string(r.secret.Data[v1alpha1.RegistrationKeyAllowedTargetNamespaces])),
	}
}

// admits reports whether a registration lets a Cinder use the cluster. Without a list, the operator serves the
// Cinders that have children there. Their status names the cluster.
func admits(scope *clusters.Registration, c *v1alpha1.Cinder) bool {
	return scope.Allows(c.Namespace, c.Status.TargetCluster == nil) && scope.AllowsTarget(c.Namespace, c.TargetNamespace())
}

// requireAllowed makes sure that a new registration admits some namespace. If the flags name only the
// namespaces of the target, it admits those of the hub with the same names.
func (r *register) requireAllowed() error {
	scope := r.registration.scope()
	if r.registration.registers() || scope.AllowedNamespaces != nil {
		return nil
	}
	if len(r.namespaces) == 0 || len(scope.Namespaces) == 0 || len(scope.AllowedTargetNamespaces) > 0 {
		return r.admitsNobody()
	}
	r.allowedNamespaces = r.namespaces
	r.setLists(r.registration)
	return nil
}

func (r *register) admitsNobody() error {
	where := "with --allowed-namespaces"
	if r.targetCluster != nil {
		where = "in the annotation " + v1alpha1.AnnotationAllowedNamespaces + " of its Cluster"
	}
	return fmt.Errorf("cluster %q would admit no Cinder. Name the namespaces of the hub that may use it %s, or write '*' for all", r.name, where)
}

// checkScope returns an error if a Cinder can use the cluster with the registration before, but not
// with the registration after.
func checkScope(cluster string, before, after *clusters.Registration, cinders []v1alpha1.Cinder) error {
	var notAllowed, noTarget, notCovered []string
	for i := range cinders {
		name, namespace := client.ObjectKeyFromObject(&cinders[i]).String(), cinders[i].Namespace
		target := cinders[i].TargetNamespace()
		if !admits(before, &cinders[i]) || !before.Covers(target) {
			continue
		}
		if !after.Allows(namespace, false) {
			notAllowed = append(notAllowed, name)
		}
		if !after.AllowsTarget(namespace, target) {
			noTarget = append(noTarget, name)
		}
		if admits(after, &cinders[i]) && !after.Covers(target) {
			notCovered = append(notCovered, name)
		}
	}
	var lost []string
	if len(notAllowed) > 0 {
		lost = append(lost, "--allowed-namespaces leaves out the namespaces of these Cinders: "+strings.Join(notAllowed, ", "))
	}
	if len(noTarget) > 0 {
		lost = append(lost, "--allowed-target-namespaces leaves out the target namespaces of these Cinders: "+strings.Join(noTarget, ", "))
	}
	if len(notCovered) > 0 {
		lost = append(lost, "--namespaces leaves out the namespaces of these Cinders: "+strings.Join(notCovered, ", "))
	}
	if len(lost) == 0 {
		return nil
	}
	return fmt.Errorf("nothing was changed, because Cinders would lose access to cluster %q: %s. List their namespaces too. To exclude these Cinders anyway, add --force: their objects then stay on the cluster, and the operator stops managing them",
		cluster, strings.Join(lost, "; "))
}

func missingNamespaces(ctx context.Context, c *cli.Cluster, names []string) ([]string, error) {
	var missing []string
	for _, name := range names {
		err := c.Get(ctx, client.ObjectKey{Name: name}, &corev1.Namespace{})
		if apierrors.IsNotFound(err) {
			missing = append(missing, name)
		} else if err != nil {
			return nil, fmt.Errorf("get namespace %s on %s: %w", name, c, err)
		}
	}
	return missing, nil
}

func (r *register) makeNamespaces(ctx context.Context) error {
	for _, g := range r.gaps {
		if err := g.cluster.Create(ctx, newNamespace(g.name), cli.FieldOwner); err != nil && !apierrors.IsAlreadyExists(err) {
			return fmt.Errorf("create namespace %s on %s: %w", g.name, g.cluster, err)
		}
		r.progress.Done("Created namespace %s on %s", g.name, g.cluster)
	}
	return nil
}

func newNamespace(name string) *corev1.Namespace {
	return &corev1.Namespace{APIVersion: "v1", Kind: "Namespace", Name: name}
}
