// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/placement"
)

// readGrace is the time in which an operator writes the first status of a rollout.
const readGrace = time.Minute

// readNamespaces returns the namespaces in which operators read rollouts. Each operator keeps its own rollout there.
func readNamespaces(all []v1alpha1.CinderRollout) (namespaces []string) {
	for i := range all {
		if r := &all[i]; r.Name == v1alpha1.OperatorUpdateRollout && r.Status.Phase != "" {
			namespaces = append(namespaces, r.Namespace)
		}
	}
	return namespaces
}

// unread says why no operator follows a rollout; empty if one does.
func (c *checker) unread(r *v1alpha1.CinderRollout, all []v1alpha1.CinderRollout) string {
	if r.Status.Phase != "" {
		return ""
	}
	if read := readNamespaces(all); len(read) > 0 && !slices.Contains(read, r.Namespace) {
		return "is ignored, so no change waits for it: create it in namespace " + strings.Join(read, " or ") + ", and delete this one"
	}
	if c.now.Sub(r.CreationTimestamp.Time) > readGrace {
		return "has no status, so no operator reads it: check that the operator runs, and that the rollout is in the namespace of the registrations"
	}
	return ""
}

// missedNamespaces describes the entries of a rollout that miss Cinders; empty if it has none. A namespace without
// a Cinder may be a future region, and a Cinder may follow no rollout on purpose. Only both together suggest a typo.
func (c *checker) missedNamespaces(r *v1alpha1.CinderRollout, all []v1alpha1.CinderRollout) string {
	var read []*v1alpha1.CinderRollout
	for i := range all {
		if c.unread(&all[i], all) == "" {
			read = append(read, &all[i])
		}
	}
	claims, used := placement.ClaimsOf(read), sets.New[string]()
	for i := range c.cinders {
		used.Insert(c.cinders[i].Namespace)
	}
	missed := ""
	if rest := slices.DeleteFunc(sets.List(used), func(namespace string) bool { return claims.Of(namespace) != "" }); len(rest) > 0 {
		missed = ". The Cinders in " + some(rest, ", ") + " follow no rollout"
	}
	if warnings := admission.RolloutWarnings(r, admission.CinderRolloutFacts{}); len(warnings) > 0 {
		return "has a mistake in " + some(warnings, ". Also, ") + missed
	}
	if unused := sets.New(r.Spec.Namespaces...).Difference(used); unused.Len() > 0 && missed != "" {
		return "has no Cinder in namespace " + some(sets.List(unused), ", ") + ": correct or remove the entry" + missed
	}
	return ""
}

func some(items []string, separator string) string {
	if len(items) > maxNamed {
		return fmt.Sprintf("%s (and %d more)", strings.Join(items[:maxNamed], separator), len(items)-maxNamed)
	}
	return strings.Join(items, separator)
}
