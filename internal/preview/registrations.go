// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"encoding/base64"
	"slices"
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func isRegistration(u *unstructured.Unstructured) bool {
	switch kind := u.GroupVersionKind().GroupKind().String(); kind {
	case "Secret":
		return u.GetLabels()[v1alpha1.LabelKubeconfig] == "true"
	case "Cluster.cluster.x-k8s.io":
		return u.GetLabels()[v1alpha1.LabelTarget] == "true"
	}
	return false
}

// registrationsOf returns the registrations by the names of their clusters.
func registrationsOf(clustersNamespace string, all []*unstructured.Unstructured) map[string]*unstructured.Unstructured {
	found := map[string]*unstructured.Unstructured{}
	for _, u := range all {
		switch {
		case !isRegistration(u):
		case u.GetNamespace() == clustersNamespace:
			found[u.GetName()] = u
		case u.GetKind() != "Secret":
			found[v1alpha1.NamespacedClusterName(u.GetNamespace(), u.GetName())] = u
		}
	}
	return found
}

// listOf returns a list of a registration. known is false if the plan cannot read it.
func listOf(u *unstructured.Unstructured, secretKey, annotation string) (entries []string, known bool) {
	list := u.GetAnnotations()[annotation]
	if u.GetKind() == "Secret" {
		encoded, _, _ := unstructured.NestedString(u.Object, "data", secretKey)
		decoded, err := base64.StdEncoding.DecodeString(encoded)
		if err != nil {
			return nil, false
		}
		if list, _, _ = unstructured.NestedString(u.Object, "stringData", secretKey); list == "" {
			list = string(decoded)
		}
	}
	encrypted := u.Object["sops"] != nil
	return strings.FieldsFunc(list, func(c rune) bool { return c == ',' || unicode.IsSpace(c) }), !encrypted && !variable.MatchString(list)
}

// missingEntry says what a registration lacks to admit a Cinder. It is empty if the plan knows of nothing.
func (f *fleet) missingEntry(u *unstructured.Unstructured, c *v1alpha1.Cinder) string {
	if u == nil || variable.MatchString(c.Namespace+c.TargetNamespace()) {
		return ""
	}
	allowed, known := listOf(u, v1alpha1.RegistrationKeyAllowedNamespaces, v1alpha1.AnnotationAllowedNamespaces)
	hasList := known && len(allowed) > 0 && u.GetNamespace() == f.in.ClustersNamespace // the Cluster of a tenant needs none
	if hasList && !slices.Contains(allowed, c.Namespace) && !slices.Contains(allowed, v1alpha1.AdmitsAll) {
		return c.Namespace + " in its allowed namespaces"
	}
	targets, known := listOf(u, v1alpha1.RegistrationKeyAllowedTargetNamespaces, v1alpha1.AnnotationAllowedTargetNamespaces)
	pair := c.Namespace + "=" + c.TargetNamespace()
	if known && c.Namespace != c.TargetNamespace() && !slices.Contains(targets, c.TargetNamespace()) && !slices.Contains(targets, pair) {
		return pair + " in its allowed target namespaces"
	}
	return ""
}

// describeRegistration describes a Cinder that may not use its cluster after the commit.
func (f *fleet) describeRegistration(e *Entry, c *v1alpha1.Cinder, isNew bool) {
	const effect = "the services get no changes and no repairs"
	name := c.TargetClusterName()
	was, is := f.oldRegistrations[name], f.registrations[name]
	missing := f.missingEntry(is, c)
	lacks := "the registration of the cluster " + name + " lacks " + missing
	switch {
	case was != nil && is == nil:
		e.lose(RegistrationRemoved, "", "the registration of the cluster %s or its label is removed, so %s; delete the Cinder first", name, effect)
	case was != nil && f.in.Skipped[is] != "":
		e.lose(ManifestSkipped, "", "the manifest of the registration %s %s; if that deletes it, %s", name, f.in.Skipped[is], effect)
	case missing == "":
	case isNew && f.predecessors[c] != nil:
		e.lose(NamespaceNotAllowed, "", "%s, so the successor cannot take over, and %s; add that first", lacks, effect)
	case isNew, was == nil:
		e.warn(NamespaceNotAllowed, "", lacks+", so the Cinder cannot use the cluster; add that")
	case f.missingEntry(was, c) == "":
		e.lose(RegistrationRemoved, "", "%s after this commit, so %s", lacks, effect)
	}
}
