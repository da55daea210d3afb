// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
)

// checkWindows reports an invalid maintenance window. A change that waits for a valid one is no finding.
func (c *checker) checkWindows(cinder *v1alpha1.Cinder) {
	message := fmt.Sprintf("Cinder %s/%s has an invalid maintenance window", cinder.Namespace, cinder.Name)
	upToDate := meta.FindStatusCondition(cinder.Status.Conditions, v1alpha1.ConditionUpToDate)
	if upToDate != nil && upToDate.Reason == v1alpha1.ReasonInvalidWindow {
		message += ": " + upToDate.Message
	} else if !slices.ContainsFunc(inspect.Changes(cinder), func(change inspect.Change) bool { return change.State == v1alpha1.ChangeInvalidWindow }) {
		return
	}
	c.add(Finding{
		Level: Warning, Check: "Maintenance", Namespace: cinder.Namespace, Name: cinder.Name, Message: message,
		Next: fmt.Sprintf("kubectl edit cinder -n %s %s", cinder.Namespace, cinder.Name),
	})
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
