// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"fmt"

	"k8s.io/apimachinery/pkg/util/intstr"
)

// EffectivePodDisruptionBudget returns the budget of the API's pods, which always has exactly one of its two fields, and
// why the one in the spec is not used; empty when it is, and when there is none. Without a usable one, one pod stays
// available, but for a lower bound of one pod, which must still let a node be drained.
func (s *CinderSpec) EffectivePodDisruptionBudget() (budget PodDisruptionBudgetSpec, unused string) {
	least, largest := s.EffectiveAPIReplicaBounds()
	if s.PodDisruptionBudget != nil {
		if unused = s.PodDisruptionBudget.Blocks(largest); unused == "" {
			return *s.PodDisruptionBudget.DeepCopy(), ""
		}
	}
	if least > 1 {
		return PodDisruptionBudgetSpec{MinAvailable: new(intstr.FromInt32(1))}, unused
	}
	return PodDisruptionBudgetSpec{MaxUnavailable: new(intstr.FromInt32(1))}, unused
}

// Blocks says why the budget lets none of so many pods be evicted; empty when it lets one. A node that runs such a pod
// can never be drained.
func (b *PodDisruptionBudgetSpec) Blocks(pods int32) string {
	if (b.MinAvailable == nil) == (b.MaxUnavailable == nil) {
		return "exactly one of minAvailable or maxUnavailable must be set"
	}
	name, value := "minAvailable", b.MinAvailable
	if value == nil {
		name, value = "maxUnavailable", b.MaxUnavailable
	}
	// As the disruption controller does, which rounds both up.
	count, err := intstr.GetScaledValueFromIntOrPercent(value, int(pods), true)
	switch {
	case err != nil || count < 0:
		return fmt.Sprintf("%s is neither a number nor a percentage", name)
	case b.MaxUnavailable != nil && count == 0:
		return "maxUnavailable must be above zero, or no API pod can ever be evicted"
	case b.MinAvailable != nil && count >= int(pods):
		return fmt.Sprintf("minAvailable %s blocks the eviction of all %d API pods, so their nodes cannot be drained; set a lower value", value.String(), pods)
	}
	return ""
}
