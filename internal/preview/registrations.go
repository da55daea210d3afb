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

// allowedNamespaces returns nil if a registration has no list that the plan can read.
func allowedNamespaces(u *unstructured.Unstructured) []string {
	list := u.GetAnnotations()[v1alpha1.AnnotationAllowedNamespaces]
	if u.GetKind() == "Secret" {
		encoded, _, _ := unstructured.NestedString(u.Object, "data", v1alpha1.RegistrationKeyAllowedNamespaces)
		decoded, _ := base64.StdEncoding.DecodeString(encoded)
		if list, _, _ = unstructured.NestedString(u.Object, "stringData", v1alpha1.RegistrationKeyAllowedNamespaces); list == "" {
			list = string(decoded)
		}
	}
	if encrypted := u.Object["sops"] != nil; encrypted || list == "" || variable.MatchString(list) {
		return nil
	}
	return strings.FieldsFunc(list, func(c rune) bool { return c == ',' || unicode.IsSpace(c) })
}

// describeRegistration adds the loss of a Cinder whose cluster the commit takes away.
func (f *fleet) describeRegistration(e *Entry, c *v1alpha1.Cinder) {
	const effect = "the services get no changes and no repairs"
	name := c.TargetClusterName()
	was, is := f.oldRegistrations[name], f.registrations[name]
	admits := func(list []string) bool {
		return slices.Contains(list, c.Namespace) || slices.Contains(list, v1alpha1.AdmitsAll)
	}
	switch {
	case was == nil:
	case is == nil:
		e.lose(RegistrationRemoved, "", "the registration of the cluster %s or its label is removed, so %s; delete the Cinder first", name, effect)
	case f.in.Skipped[is] != "":
		e.lose(ManifestSkipped, "", "the manifest of the registration %s %s; if that deletes it, %s", name, f.in.Skipped[is], effect)
	case admits(allowedNamespaces(was)) && allowedNamespaces(is) != nil && !admits(allowedNamespaces(is)):
		e.lose(RegistrationRemoved, "", "the registration of the cluster %s stops allowing this namespace, so %s", name, effect)
	}
}
