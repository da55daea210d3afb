// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package applied

import (
	"context"
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
)

// unattached returns the backends that the steps do not get.
func (r *Run) unattached(served change.Specs) []string {
	names := r.freed
	for _, b := range r.p.Backends {
		if _, ok := served.Backends[b.Name]; !ok && b.DeletionTimestamp.IsZero() {
			names = append(names, b.Name)
		}
	}
	return names
}

// freeUnattached lets a deleted backend go that has never been attached. A detach would first start its
// volume service, and restart the backup service for it.
func (r *Run) freeUnattached(ctx context.Context) error {
	p := r.p
	var others []v1alpha1.CinderBackend
	// The service in the database then belongs to the other Cinder.
	neverStarted := p.Cinder.Status.InstalledRelease == "" && p.HadReason(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDatabaseInUse)
	for _, b := range p.Backends {
		wasAttached := !neverStarted && !slices.Contains(r.in.Record.Unattached, b.Name)
		hasService := r.in.Services[render.VolumeName(p.Cinder.Name, b.Name)] != ""
		if b.DeletionTimestamp.IsZero() || wasAttached || hasService {
			others = append(others, b)
			continue
		}
		// The name stays in the record until the cache has the result.
		if err := p.ReleaseBackend(ctx, &b); err != nil {
			return err
		}
		r.freed = append(r.freed, b.Name)
	}
	p.Backends = others
	return nil
}
