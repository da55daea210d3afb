// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// disruptions checks the budget for evictions of API pods. A budget that blocks every eviction also
// blocks the drain of a node, so it is an error. With autoscaling, a budget may block evictions
// only while the minimum number of pods runs. Such a budget causes a warning.
func (c *check) disruptions(path *field.Path, spec *v1alpha1.CinderSpec) {
	b := spec.PodDisruptionBudget
	if b == nil {
		return
	}
	least, largest := spec.EffectiveAPIReplicaBounds()
	at := path.Child("minAvailable")
	if b.MaxUnavailable != nil {
		at = path.Child("maxUnavailable")
	}
	if message := b.Blocks(largest); message != "" {
		c.invalid(at, "", "%s", message)
	} else if message := b.Blocks(least); message != "" {
		c.warn("%s: while the API runs %d pods: %s", at, least, message)
	}
}
