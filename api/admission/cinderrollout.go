// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// CinderRolloutFacts has the input of the rules for a CinderRollout that is not in the object.
type CinderRolloutFacts struct {
	// Namespace is the only namespace in which the operator reads CinderRollouts. It is empty if it is unknown.
	Namespace string
}

// RolloutWarnings returns the mistakes with which Cinders miss the waves of a CinderRollout.
func RolloutWarnings(obj *v1alpha1.CinderRollout, facts CinderRolloutFacts) []string {
	c, path := &check{}, field.NewPath("spec")
	if facts.Namespace != "" && facts.Namespace != obj.Namespace {
		c.warn("metadata.namespace: the operator ignores this rollout, so no change waits for it; create it in namespace %s", facts.Namespace)
	}
	all := obj.Spec.Namespaces
	for i, namespace := range all {
		c.selectsNamespace(path.Child("namespaces").Index(i), namespace)
	}
	for i, wave := range obj.Spec.Waves {
		for j, namespace := range wave.Namespaces {
			at := path.Child("waves").Index(i).Child("namespaces").Index(j)
			inRollout := namespace == "*" || slices.Contains(all, namespace) || slices.Contains(all, "*")
			if c.selectsNamespace(at, namespace) && !inRollout {
				c.warn("%s: %q is not in spec.namespaces, so its Cinders do not follow this rollout; add it there", at, namespace)
			}
		}
	}
	return c.warnings
}

// selectsNamespace reports whether an entry of a list can select a namespace, and warns if not. The schema refuses
// a new entry of this kind, but a stored rollout may have one.
func (c *check) selectsNamespace(path *field.Path, entry string) bool {
	if entry == "*" || len(validation.IsDNS1123Label(entry)) == 0 {
		return true
	}
	c.warn(`%s: %q is not the name of a namespace, and selects no Cinder; patterns do not work, so list each namespace, or write "*" for all`, path, entry)
	return false
}
