// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package checks

import (
	"context"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/inputs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/references"
	"c5c3.io/cinder-operator/internal/render/urls"
)

// setup is a set of specs with its rendered storage. Nothing of it is applied.
type setup struct {
	change.Specs
	cinder *v1alpha1.Cinder
	// backends also has those that wait for their detach.
	backends []v1alpha1.CinderBackend
	facts    render.Facts
	// files has the data of the Secret of each storage by its object. unrendered are the other objects.
	files      map[string]map[string][]byte
	unrendered []string
}

func (r *Run) render(ctx context.Context, specs change.Specs) *setup {
	objects := specs.Objects(r.p.Cinder)
	s := &setup{Specs: specs, cinder: objects.Cinder, backends: objects.Backends, files: map[string]map[string][]byte{}}
	for _, b := range r.deleted {
		if _, served := specs.Backends[b.Name]; !served {
			s.backends = append(s.backends, b)
		}
	}
	for i := range s.backends {
		b := &s.backends[i]
		rendered, data := r.files(ctx, assembly.VolumeStorage(s.cinder, b))
		refused := b.Spec.HostAccess() != nil && r.p.Facts.HostAccessRefusal != ""
		if data == nil || refused {
			s.unrendered = append(s.unrendered, change.BackendObject(b.Name))
			continue
		}
		s.facts.Backends, s.files[change.BackendObject(b.Name)] = append(s.facts.Backends, assembly.WithOverrides(rendered, s.cinder, b)), data
	}
	usable := 0
	for i := range objects.BackupBackends {
		if rendered, data := r.files(ctx, assembly.BackupStorage(s.cinder, &objects.BackupBackends[i])); data != nil {
			s.facts.Backup, s.files[change.BackupObject] = &rendered, data
			usable++
		}
	}
	switch {
	case usable > 1:
		s.facts.Backup = nil // the steps use none of them
	case usable == 0:
		s.unrendered = append(s.unrendered, change.BackupObject)
	}
	s.facts.LockScheme = r.lockScheme(ctx, &specs.Cinder)
	return s
}

// files returns no data if the storage cannot be rendered. Its step says why.
func (r *Run) files(ctx context.Context, s assembly.Storage) (render.Backend, map[string][]byte) {
	b, data, _, err := inputs.Storage(ctx, r.p, s)
	if pass.EndsPass(err) {
		r.failed(err)
	}
	return b, data
}

// lockScheme is empty if the URL cannot be read. The steps do not use it then either.
func (r *Run) lockScheme(ctx context.Context, spec *v1alpha1.CinderSpec) string {
	for _, ref := range references.OfCinder(spec) {
		if ref.Use != references.LockServer {
			continue
		}
		if secret, err := r.p.Target.Inputs().Secret(ctx, client.ObjectKey{Namespace: r.p.Cinder.TargetNamespace(), Name: ref.Name}); err == nil {
			server, _ := urls.ParseLockServer(strings.TrimSpace(string(secret.Data[ref.Key])))
			return server.Scheme
		}
	}
	return ""
}

// names returns those of the backends, and the empty one of the backup target.
func (s *setup) names() []string {
	names := []string{""}
	for i := range s.backends {
		names = append(names, s.backends[i].Name)
	}
	return names
}

// storage returns a rendered backend, or the backup target for the empty name. It returns nil if there is none.
func (s *setup) storage(backend string) *render.Backend {
	if backend == "" {
		return s.facts.Backup
	}
	if i := slices.IndexFunc(s.facts.Backends, func(b render.Backend) bool { return b.Name == backend }); i >= 0 {
		return &s.facts.Backends[i]
	}
	return nil
}

// uses returns what the specs need of their images.
func (s *setup) uses() []change.Use { return change.UsesOf(s.cinder, s.withDestinations().Facts) }

// withDestinations gives each backend those to which its volumes can move.
func (s *setup) withDestinations() change.Setup {
	f := s.facts
	f.Backends = slices.Clone(f.Backends)
	for _, b := range s.backends {
		if i := slices.IndexFunc(f.Backends, func(other render.Backend) bool { return other.Name == b.Name }); i >= 0 {
			f.Backends[i].Destinations = assembly.Destinations(f.Backends[i], b.Spec.MigrateTo, s.facts.Backends)
		}
	}
	return change.Setup{Cinder: s.cinder, Facts: f}
}

func (s *setup) releaseUses() []change.Use { return change.ReleaseUses(s.cinder, s.facts) }
