// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/podstatus"
)

// describeLostNodes returns a message for each node that is not ready, with the services on it. It reads pods only after
// a step has found such a node. reporter may be nil.
func describeLostNodes(ctx context.Context, p *pass.Pass, reporter *appsv1.Deployment) (messages []string) {
	if len(p.Facts.LostPods) == 0 {
		return nil
	}
	if reporter != nil {
		deployments.Availability(ctx, p, reporter) // no step looks at its pod
	}
	components := map[string][]string{}
	for _, pod := range p.Facts.LostPods {
		components[pod.Node] = append(components[pod.Node], pod.Component)
	}
	for _, node := range slices.Sorted(maps.Keys(components)) {
		names := slices.Compact(slices.Sorted(slices.Values(components[node])))
		messages = append(messages, fmt.Sprintf("node %s is not ready, and has pods of %s; %s", node, strings.Join(names, ", "), podstatus.FenceHint))
	}
	return messages
}
