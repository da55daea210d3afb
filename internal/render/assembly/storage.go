// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/storage"
)

// Storage is a backend or a backup target before its Secret is rendered.
type Storage struct {
	// Name is the name of the resource, and Base that of its Secret without the revision.
	Name, Base string
	// Driver names the credentials that Render needs.
	Driver storage.Driver

	files func(storage.Values) (map[string]string, error)
}

// VolumeStorage returns the storage of a CinderBackend.
func VolumeStorage(c *v1alpha1.Cinder, b *v1alpha1.CinderBackend) Storage {
	return Storage{
		Base: render.BackendBase(c.Name, b.Name), Driver: storage.ForBackend(b), Name: b.Name,
		files: func(values storage.Values) (map[string]string, error) { return conf.Backend(c, b, values) },
	}
}

// BackupStorage returns the storage of a CinderBackupBackend.
func BackupStorage(c *v1alpha1.Cinder, b *v1alpha1.CinderBackupBackend) Storage {
	return Storage{
		Base: render.BackupBase(c.Name, b.Name), Driver: storage.ForBackup(b), Name: b.Name,
		files: func(values storage.Values) (map[string]string, error) { return conf.Backup(c, b, values) },
	}
}

// Render returns the backend and the data of its Secret. The caller stores the data as a revision of Base,
// and sets SecretName. The error says what is wrong with the spec or the values.
func (s Storage) Render(values storage.Values) (render.Backend, map[string][]byte, error) {
	files, err := s.files(values)
	if err != nil {
		return render.Backend{}, nil, err
	}
	data := map[string][]byte{}
	for key, text := range files {
		data[key] = []byte(text)
	}
	return render.Backend{Name: s.Name, Plan: s.Driver.Plan(values), Location: conf.Location(data)}, data, nil
}

// WithOverrides returns a backend with the settings in which its volume service differs from the Cinder's.
func WithOverrides(b render.Backend, c *v1alpha1.Cinder, from *v1alpha1.CinderBackend) render.Backend {
	b.Image, b.Deployment = from.Spec.Image, from.Spec.Deployment
	b.Names, b.Zone = from.EffectiveNames(), from.EffectiveZone(&c.Spec)
	b.Replicas, _ = from.EffectiveReplicas(&c.Spec)
	return b
}

// WithBackupOverrides returns a backup target with its zone, and with the settings of its pod.
func WithBackupOverrides(b render.Backend, from *v1alpha1.CinderBackupBackend) render.Backend {
	b.Zone, b.AdditionalBackends, b.Deployment = from.Zone(), from.Spec.AdditionalBackends, from.Spec.Deployment
	return b
}

// Destinations returns the backends of migrateTo that the volume service of source can mount, sorted by name.
func Destinations(source render.Backend, migrateTo []string, backends []render.Backend) []render.Backend {
	var destinations []render.Backend
	for _, name := range slices.Compact(slices.Sorted(slices.Values(migrateTo))) {
		i := slices.IndexFunc(backends, func(b render.Backend) bool { return b.Name == name })
		if i < 0 || name == source.Name {
			continue
		}
		destination := backends[i]
		destination.DataPath = source.NeedsFor(destination.Plan)
		// The files of a backend are empty if its last Secret is gone. A pod with that Secret would not start.
		if !slices.ContainsFunc(destination.DataPath.Files, func(f storage.File) bool { return f.Content == "" }) {
			destinations = append(destinations, destination)
		}
	}
	return destinations
}
