// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"fmt"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// RolloutTimeout is the time for a step that changes several Cinders on a busy machine.
const RolloutTimeout = 10 * time.Minute

// WaitRollout waits until the status of a rollout describes its spec, and done returns true for it.
func (l *Lab) WaitRollout(t testing.TB, r *v1alpha1.CinderRollout, what string, done func(*v1alpha1.CinderRolloutStatus) bool) {
	t.Helper()
	l.Hub.eventually(t, RolloutTimeout, fmt.Sprintf("CinderRollout %s %s", r.Name, what), r, func(ctx context.Context) error {
		if err := l.Hub.Client.Get(ctx, client.ObjectKeyFromObject(r), r); err != nil {
			return err
		}
		if r.Status.ObservedGeneration != r.Generation || !done(&r.Status) {
			return fmt.Errorf("its status is %+v", r.Status)
		}
		return nil
	})
}

// RolloutState returns the state of a Cinder in a rollout. It is empty if the rollout does not list the Cinder.
func RolloutState(s *v1alpha1.CinderRolloutStatus, c *v1alpha1.Cinder) v1alpha1.RolloutCinderState {
	for i := range s.Cinders {
		if listed := &s.Cinders[i]; listed.Namespace == c.Namespace && listed.Name == c.Name {
			return listed.State
		}
	}
	return ""
}

// UpToDate returns the condition UpToDate with a reason, for WaitFor.
func UpToDate(reason string) Want { return Want{Type: v1alpha1.ConditionUpToDate, Reason: reason} }
