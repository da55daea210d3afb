// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package checks

import (
	"context"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/admission"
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
	// storage has the backends and the backup targets that can be rendered, by their objects.
	storage map[string]*rendered
}

// rendered is a storage with the data of its Secret.
type rendered struct {
	render.Backend
	files map[string][]byte
}

func (r *Run) render(ctx context.Context, specs change.Specs) *setup {
	objects := specs.Objects(r.p.Cinder)
	s := &setup{Specs: specs, cinder: objects.Cinder, backends: objects.Backends, storage: map[string]*rendered{}}
	for _, b := range r.deleted {
		if _, served := specs.Backends[b.Name]; !served {
			s.backends = append(s.backends, b)
		}
	}
	for i := range s.backends {
		b := &s.backends[i]
		refused := b.Spec.HostAccess() != nil && r.p.Facts.HostAccessRefusal != ""
		if found := r.files(ctx, assembly.VolumeStorage(s.cinder, b)); found != nil && !refused {
			found.Backend = assembly.WithOverrides(found.Backend, s.cinder, b)
			s.facts.Backends, s.storage[change.BackendObject(b.Name)] = append(s.facts.Backends, found.Backend), found
		}
	}
	byZone := admission.BackupsByZone(objects.BackupBackends)
	for _, zone := range specs.BackupZones() {
		var usable []*rendered
		for _, b := range byZone[zone] {
			if found := r.files(ctx, assembly.BackupStorage(s.cinder, &b)); found != nil {
				found.Backend = assembly.WithBackupOverrides(found.Backend, &b)
				usable = append(usable, found)
			}
		}
		if len(usable) == 1 { // the steps use none of several
			s.facts.Backups, s.storage[change.BackupObject(zone)] = append(s.facts.Backups, usable[0].Backend), usable[0]
		}
	}
	s.facts.LockScheme = r.lockScheme(ctx, &specs.Cinder)
	return s
}

// files returns nil if the storage cannot be rendered. Its step says why.
func (r *Run) files(ctx context.Context, s assembly.Storage) *rendered {
	b, data, _, err := inputs.Storage(ctx, r.p, s)
	if pass.EndsPass(err) {
		r.failed(err)
	}
	if data == nil {
		return nil
	}
	return &rendered{b, data}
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

// objects returns those of the backup targets and the backends.
func (s *setup) objects() (objects []string) {
	for _, zone := range s.BackupZones() {
		objects = append(objects, change.BackupObject(zone))
	}
	for i := range s.backends {
		objects = append(objects, change.BackendObject(s.backends[i].Name))
	}
	return objects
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
