// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package inspect

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// RolloutStopped reports whether a rollout gives no go-ahead because of failures or an invalid spec.
func RolloutStopped(r *v1alpha1.CinderRollout) bool {
	return r.Status.Phase == v1alpha1.RolloutStopped || ReadyCondition(r, r.Status.Conditions).Status == metav1.ConditionFalse
}
