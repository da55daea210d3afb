// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
)

// checkWindows reports an invalid maintenance window, also before a change waits for it.
func (c *checker) checkWindows(cinder *v1alpha1.Cinder) {
	if _, errs := admission.NextWindow(cinder.Spec.Maintenance, c.now); len(errs) > 0 {
		c.add(Finding{
			Level: Warning, Check: "Maintenance", Namespace: cinder.Namespace, Name: cinder.Name,
			Message: fmt.Sprintf("Cinder %s/%s has an invalid maintenance window, so no change begins: %v", cinder.Namespace, cinder.Name, errs[0]),
			Next:    fmt.Sprintf("kubectl edit cinder -n %s %s", cinder.Namespace, cinder.Name),
		})
	}
}

// checkRollouts reports stopped rollouts. They are warnings, because a failed Cinder has a finding of its own.
func (c *checker) checkRollouts(ctx context.Context) {
	list := &v1alpha1.CinderRolloutList{}
	if err := c.hub.List(ctx, list); err != nil && !meta.IsNoMatchError(err) {
		c.unchecked("CinderRollouts: %s", inspect.Short(err))
	}
	for i := range list.Items {
		if r := &list.Items[i]; inspect.RolloutStopped(r) {
			c.add(Finding{
				Level: Warning, Check: "Rollout", Namespace: r.Namespace, Name: r.Name,
				Message: fmt.Sprintf("CinderRollout %s/%s is stopped: %s", r.Namespace, r.Name, inspect.ReadyCondition(r, r.Status.Conditions).Message),
				Next:    fmt.Sprintf("kubectl cinder rollout status %s -n %s", r.Name, r.Namespace),
			})
		}
	}
}
