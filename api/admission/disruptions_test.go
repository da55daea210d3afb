// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"testing"

	"k8s.io/apimachinery/pkg/util/intstr"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestDisruptionBudgets(t *testing.T) {
	const path = "spec.podDisruptionBudget"
	least := func(v intstr.IntOrString) v1alpha1.PodDisruptionBudgetSpec {
		return v1alpha1.PodDisruptionBudgetSpec{MinAvailable: &v}
	}
	most := func(v intstr.IntOrString) v1alpha1.PodDisruptionBudgetSpec {
		return v1alpha1.PodDisruptionBudgetSpec{MaxUnavailable: &v}
	}
	number, percent := intstr.FromInt32, intstr.FromString
	for name, tc := range map[string]struct {
		budget      v1alpha1.PodDisruptionBudgetSpec
		maxReplicas int32 // of the autoscaler; without one the API has 3 pods
		want, warn  []string
	}{
		"two of three":                   {budget: least(number(2))},
		"half of them":                   {budget: least(percent("50%"))},
		"any number":                     {budget: most(percent("100%"))},
		"all of three":                   {budget: least(number(3)), want: []string{path + ".minAvailable: minAvailable 3 blocks the eviction of all 3 API pods"}},
		"a share that rounds up to all":  {budget: least(percent("70%")), want: []string{path + ".minAvailable: minAvailable 70% blocks the eviction of all 3 API pods"}},
		"none may be missing":            {budget: most(number(0)), want: []string{path + ".maxUnavailable: maxUnavailable must be above zero"}},
		"no share may be missing":        {budget: most(percent("0%")), want: []string{path + ".maxUnavailable: maxUnavailable must be above zero"}},
		"all of the fewest with scaling": {budget: least(number(3)), maxReplicas: 5, warn: []string{path + ".minAvailable: while the API runs 3 pods: minAvailable 3 blocks the eviction"}},
		"all of the most with scaling":   {budget: least(number(5)), maxReplicas: 5, want: []string{path + ".minAvailable: minAvailable 5 blocks the eviction of all 5"}},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCinder()
			c.Spec.PodDisruptionBudget = &tc.budget
			if tc.maxReplicas > 0 {
				c.Spec.Autoscaling = &v1alpha1.AutoscalingSpec{MaxReplicas: tc.maxReplicas, TargetCPUUtilization: new(int32(80))}
			}
			warnings, errs := ValidateCinder(c, nil, CinderFacts{})
			wantErrors(t, errs, tc.want)
			wantWarnings(t, warnings, tc.warn)
		})
	}
}
