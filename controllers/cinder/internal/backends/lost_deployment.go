// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/restarts"
)

// specLocation returns the place that the spec of a backend names. That needs no credentials, but a valid spec.
func (s *service) specLocation(p *pass.Pass) (_ v1alpha1.DataLocation, valid bool) {
	for _, b := range restarts.Storage(p.Specs()).Backends {
		if b.Name == s.Name && !s.state.backup {
			return b.Location, true
		}
	}
	return v1alpha1.DataLocation{}, false
}

// lostTemplate stands in for the deleted Deployment of a volume service whose credentials are missing. It mounts the newest
// Secret for the place at which the service has run. It is empty if there is none, or if the spec names another place.
func (s *service) lostTemplate(ctx context.Context, p *pass.Pass) (template corev1.PodTemplateSpec, _ error) {
	locations := p.Cinder.Status.DataLocations
	served := slices.IndexFunc(locations, func(l v1alpha1.DataLocation) bool { return l.Backend == s.Name })
	if s.state.config != configInvalid || s.refused || served < 0 {
		return template, nil
	}
	wanted, valid := s.specLocation(p)
	var list corev1.SecretList
	if err := p.Scope.ListShared(ctx, &list, nil); err != nil || !valid {
		return template, err
	}
	copies := slices.DeleteFunc(list.Items, func(secret corev1.Secret) bool {
		at := conf.Location(secret.Data)
		return !render.IsRevision(secret.Name, s.Base) || at.Leaves(locations[served]) || wanted.Leaves(at)
	})
	if len(copies) == 0 {
		return template, nil
	}
	newest := slices.MaxFunc(copies, func(a, b corev1.Secret) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	backend := render.Backend{Name: s.Name, SecretName: newest.Name, Plan: s.Driver.Plan(nil)}
	return assembly.Volume(p.Cinder, p.Facts.Facts, backend).Render().Spec.Template, nil
}
