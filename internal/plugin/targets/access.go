// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/config"
	"c5c3.io/cinder-operator/internal/plugin/cli"
)

const (
	// accountNamespace and accountName identify the operator's account on a target cluster. An
	// operator that runs on the target itself uses another account.
	accountNamespace = "c5c3-system"
	accountName      = "cinder-operator-target"
	// childrenBinding is the name of the bindings that grant the permissions for children. With
	// limited namespaces, each of them has its own binding.
	childrenBinding = "cinder-operator-target-children"
)

// access is the operator's account on a target cluster, with its roles and bindings. The manifests
// come from config/target-access.
type access struct {
	target *cli.Cluster
	// namespaces are the namespaces that the account may use. An empty list stands for all
	// namespaces.
	namespaces []string

	// user has the roles in place of the ServiceAccount, if it is set.
	user string

	// objects are all manifests except the token and the policy.
	objects []*unstructured.Unstructured
	// nfsPolicy and its binding outlive the account, like the volumes that they protect.
	nfsPolicy  *unstructured.Unstructured
	nfsBinding admissionv1.ValidatingAdmissionPolicyBinding
	// token is the manifest of a Secret that Kubernetes fills with a token. The plugin creates a
	// copy with a new name for each registration.
	token corev1.Secret
	// needs are the permissions that the roles grant. The operator needs all of them.
	needs []clusters.Permission
}

func newAccess(target *cli.Cluster, namespaces []string) (*access, error) {
	manifests, err := readManifests(config.TargetAccess)
	if err != nil {
		return nil, err
	}
	a := &access{target: target, namespaces: namespaces}
	for _, obj := range manifests {
		switch obj.GetKind() {
		case "Secret":
			if err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, &a.token); err != nil {
				return nil, fmt.Errorf("read Secret %s: %w", obj.GetName(), err)
			}
		case "ClusterRole":
			role := rbacv1.ClusterRole{}
			if err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, &role); err != nil {
				return nil, fmt.Errorf("read ClusterRole %s: %w", obj.GetName(), err)
			}
			a.needs = append(a.needs, permissions(role.Rules)...)
			a.objects = append(a.objects, obj)
		case "RoleBinding":
			a.objects = append(a.objects, a.bindings(obj)...)
		case "ValidatingAdmissionPolicy":
			a.nfsPolicy = obj
		case "ValidatingAdmissionPolicyBinding":
			if err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, &a.nfsBinding); err != nil {
				return nil, fmt.Errorf("read %s: %w", nameOf(obj), err)
			}
		default:
			a.objects = append(a.objects, obj)
		}
	}
	return a, nil
}

// subject names the holder of the roles in messages.
func (a *access) subject() string {
	if a.user != "" {
		return "the user " + a.user
	}
	return "the account " + accountNamespace + "/" + accountName
}

// bindings returns the bindings to apply in place of the RoleBinding for children: one in each
// namespace of the account, or a ClusterRoleBinding if it has no limits.
func (a *access) bindings(binding *unstructured.Unstructured) []*unstructured.Unstructured {
	if len(a.namespaces) == 0 {
		binding.SetKind("ClusterRoleBinding")
		binding.SetNamespace("")
		return []*unstructured.Unstructured{binding}
	}
	var out []*unstructured.Unstructured
	for _, namespace := range a.namespaces {
		b := binding.DeepCopy()
		b.SetNamespace(namespace)
		out = append(out, b)
	}
	return out
}

// readManifests returns the manifests of an embedded folder of config in the order of their files.
func readManifests(folder fs.FS) ([]*unstructured.Unstructured, error) {
	files, err := fs.Glob(folder, "*/*.yaml")
	if err != nil {
		return nil, err
	}
	var out []*unstructured.Unstructured
	for _, name := range files {
		f, err := folder.Open(name)
		if err != nil {
			return nil, err
		}
		decoder := yaml.NewYAMLOrJSONDecoder(f, 4096)
		for {
			u := &unstructured.Unstructured{}
			err := decoder.Decode(&u.Object)
			if errors.Is(err, io.EOF) {
				break
			}
			if err != nil {
				return nil, fmt.Errorf("read %s: %w", name, err)
			}
			out = append(out, u)
		}
	}
	return out, nil
}

// permissions splits RBAC rules into single permissions, with one verb and one resource each.
func permissions(rules []rbacv1.PolicyRule) []clusters.Permission {
	var out []clusters.Permission
	for _, rule := range rules {
		names := rule.ResourceNames
		if len(names) == 0 {
			names = []string{""}
		}
		for _, group := range rule.APIGroups {
			for _, resource := range rule.Resources {
				for _, verb := range rule.Verbs {
					for _, name := range names {
						out = append(out, clusters.Permission{Verb: verb, Group: group, Resource: resource, Name: name})
					}
				}
			}
		}
	}
	return out
}

func applyAll(ctx context.Context, target *cli.Cluster, objects []*unstructured.Unstructured) error {
	for _, obj := range objects {
		if err := target.Apply(ctx, client.ApplyConfigurationFromUnstructured(obj.DeepCopy()), cli.FieldOwner, client.ForceOwnership); err != nil {
			return fmt.Errorf("apply %s on the target: %w", nameOf(obj), err)
		}
	}
	return nil
}

// narrow removes permissions in namespaces that the registration no longer lists. The caller must
// first make sure that no other hub uses the account.
func (a *access) narrow(ctx context.Context) error {
	if len(a.namespaces) == 0 {
		return nil
	}
	all := &rbacv1.ClusterRoleBinding{}
	all.Name = childrenBinding
	if err := a.target.Delete(ctx, all); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("delete ClusterRoleBinding %s on the target: %w", childrenBinding, err)
	}
	return a.unbind(ctx, a.namespaces)
}

// unbind deletes the RoleBindings of the account, except in the namespaces of keep.
func (a *access) unbind(ctx context.Context, keep []string) error {
	list := &rbacv1.RoleBindingList{}
	if err := a.target.List(ctx, list, client.MatchingFields{"metadata.name": childrenBinding}); err != nil {
		return fmt.Errorf("list RoleBindings on the target: %w", err)
	}
	for i := range list.Items {
		b := &list.Items[i]
		if slices.Contains(keep, b.Namespace) {
			continue
		}
		if err := a.target.Delete(ctx, b); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("delete RoleBinding %s/%s on the target: %w", b.Namespace, b.Name, err)
		}
	}
	return nil
}

// remove deletes the account, its bindings and its unused roles. It keeps the namespace.
func (a *access) remove(ctx context.Context) error {
	if err := a.unbind(ctx, nil); err != nil {
		return err
	}
	for _, obj := range slices.Backward(a.objects) {
		if obj.GetKind() == "Namespace" || obj.GetKind() == "ClusterRole" {
			continue
		}
		if err := a.target.Delete(ctx, obj); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("delete %s on the target: %w", nameOf(obj), err)
		}
	}
	return a.removeRoles(ctx)
}

// removeRoles deletes the roles that no binding refers to. Another hub, or an operator on the target
// itself, may use the same roles.
func (a *access) removeRoles(ctx context.Context) error {
	for _, obj := range a.objects {
		if obj.GetKind() != "ClusterRole" {
			continue
		}
		bound, err := a.bound(ctx, obj.GetName())
		if err != nil {
			return err
		}
		if bound {
			continue
		}
		if err := a.target.Delete(ctx, obj); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("delete %s on the target: %w", nameOf(obj), err)
		}
	}
	return nil
}

// bound reports whether any binding refers to the ClusterRole.
func (a *access) bound(ctx context.Context, role string) (bool, error) {
	everywhere, inNamespaces := &rbacv1.ClusterRoleBindingList{}, &rbacv1.RoleBindingList{}
	for _, list := range []client.ObjectList{everywhere, inNamespaces} {
		if err := a.target.List(ctx, list); err != nil {
			return false, fmt.Errorf("list the bindings of ClusterRole %s on the target: %w", role, err)
		}
	}
	refers := func(ref rbacv1.RoleRef) bool { return ref.Kind == "ClusterRole" && ref.Name == role }
	return slices.ContainsFunc(everywhere.Items, func(b rbacv1.ClusterRoleBinding) bool { return refers(b.RoleRef) }) ||
		slices.ContainsFunc(inNamespaces.Items, func(b rbacv1.RoleBinding) bool { return refers(b.RoleRef) }), nil
}

func nameOf(obj client.Object) string {
	name := obj.GetName()
	if obj.GetNamespace() != "" {
		name = obj.GetNamespace() + "/" + name
	}
	return obj.GetObjectKind().GroupVersionKind().Kind + " " + name
}
