// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
)

// takenHosts returns a problem for each backend whose host in Cinder belongs to another one, by name. Two
// services with one host would take each other's requests. The host belongs to the backend that has a
// Deployment, and otherwise to the older one.
func takenHosts(ctx context.Context, p *pass.Pass) (map[string]string, error) {
	live, err := deployments.ListVolumeServices(ctx, p)
	runs := func(b v1alpha1.CinderBackend) bool {
		return slices.ContainsFunc(live, func(d appsv1.Deployment) bool { return d.Name == render.VolumeName(p.Cinder.Name, b.Name) })
	}
	ranked := slices.SortedStableFunc(slices.Values(p.Backends), func(a, b v1alpha1.CinderBackend) int {
		switch {
		case runs(a) == runs(b):
			return a.CreationTimestamp.Compare(b.CreationTimestamp.Time)
		case runs(a):
			return -1
		}
		return 1
	})
	owners, problems := map[string]string{}, map[string]string{}
	for i := range ranked {
		b := &ranked[i]
		// The database ignores the case. A backend also owns the hosts of its possible replicas.
		host := render.FirstHost(strings.ToLower(b.ServiceHost()))
		if owner, taken := owners[host]; taken {
			problems[b.Name] = fmt.Sprintf("its host %s belongs to CinderBackend %s; create it again with other spec.names", b.ServiceHost(), owner)
		} else {
			owners[host] = b.Name
		}
	}
	return problems, err
}
