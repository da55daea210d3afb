// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package checks

import (
	"cmp"
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// formerLocation returns the location that the Deployment of an object has. The status remembers it, because the Deployment
// does not exist between two backup targets.
func (r *Run) formerLocation(ctx context.Context, object string, next v1alpha1.DataLocation) v1alpha1.DataLocation {
	known, service := &r.p.Cinder.Status.DataLocations, replicaOf(r.p.Cinder.Name, object)
	i, found := slices.BinarySearchFunc(*known, service, func(l v1alpha1.DataLocation, of render.Replica) int {
		return cmp.Or(cmp.Compare(l.Backend, of.Backend), cmp.Compare(l.AvailabilityZone, of.Zone))
	})
	mounted, err := mountedLocation(ctx, r.p, service, next)
	switch {
	case apierrors.IsNotFound(err) && found:
		return (*known)[i]
	case err != nil:
		r.failed(client.IgnoreNotFound(err))
		return v1alpha1.DataLocation{}
	}
	mounted.Backend, mounted.AvailabilityZone = service.Backend, service.Zone
	if found {
		(*known)[i] = mounted
	} else {
		*known = slices.Insert(*known, i, mounted)
	}
	return mounted
}

func mountedLocation(ctx context.Context, p *pass.Pass, service render.Replica, next v1alpha1.DataLocation) (v1alpha1.DataLocation, error) {
	var live appsv1.Deployment
	if err := p.Scope.GetShared(ctx, service.Name(), &live); err != nil {
		return v1alpha1.DataLocation{}, err
	}
	name := cmp.Or(workload.MountedBackend(live.Spec.Template), workload.MountedBackup(live.Spec.Template))
	if name == "" || p.IsLeftover(&live) {
		return next, nil
	}
	var secret corev1.Secret
	if err := p.Scope.GetShared(ctx, name, &secret); err != nil {
		return v1alpha1.DataLocation{}, err
	}
	return conf.Location(secret.Data), nil
}
