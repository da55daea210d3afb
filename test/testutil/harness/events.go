// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"fmt"
	"testing"
	"time"

	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// CountEvents returns the number of events about one object, by "Reason: note". The API server stores
// repeated events as one object with a count. CountEvents adds up these counts.
func (c *Cluster) CountEvents(ctx context.Context, namespace string, uid types.UID) (map[string]int, error) {
	list := &eventsv1.EventList{}
	if err := c.Client.List(ctx, list, client.InNamespace(namespace)); err != nil {
		return nil, fmt.Errorf("list the events in %s on %s: %w", namespace, c.Name, err)
	}
	out := map[string]int{}
	for i := range list.Items {
		e := &list.Items[i]
		if e.Regarding.UID != uid {
			continue
		}
		times := max(1, int(e.DeprecatedCount))
		if e.Series != nil {
			times = int(e.Series.Count)
		}
		out[e.Reason+": "+e.Note] += times
	}
	return out, nil
}

// WaitEvent waits until an object on the hub has an event with the given reason.
func (l *Lab) WaitEvent(t testing.TB, d time.Duration, on client.Object, reason string) {
	t.Helper()
	Eventually(t, d, fmt.Sprintf("%T %s has the event %s", on, client.ObjectKeyFromObject(on), reason), func(ctx context.Context) error {
		events, err := l.Hub.CountEvents(ctx, on.GetNamespace(), on.GetUID())
		if err != nil {
			return err
		}
		for what := range events {
			if len(what) > len(reason) && what[:len(reason)+1] == reason+":" {
				return nil
			}
		}
		return fmt.Errorf("its events are %v", events)
	})
}
