// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package restarts

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/references"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/render/urls"
	"c5c3.io/cinder-operator/internal/storage"
)

// assembled has the services of one set of specs.
type assembled struct {
	// services are the API, the scheduler and the volume services.
	services []assembly.Service
	// backups has the backup service for each target, by its zone and its name.
	backups map[string]map[string]assembly.Service
	facts   render.Facts
}

// Facts returns the facts of the specs, with stand-ins. It has a backup target only if that is the only one of its zone.
func Facts(s admission.Specs) (render.Facts, error) {
	all, err := assemble(s, newMemory())
	return all.facts, err
}

// assemble runs the stages of package assembly with stand-ins, and stores the revisions in children.
func assemble(s admission.Specs, children *memory) (assembled, error) {
	c := s.Cinder
	f, err := standInFacts(c)
	if err != nil {
		return assembled{}, err
	}
	config, err := assembly.SharedConfig(c, f, func(ref references.Reference) (string, error) { return content(ref), nil })
	if err != nil {
		return assembled{}, err
	}
	f.ConfigMapName = store(children.configMaps, render.ConfigBase(c.Name), config.Files)
	f.ConfigKeys = slices.Sorted(maps.Keys(config.Files))
	if config.SecretConf != "" {
		f.SecretConfigName = store(children.secrets, render.SecretConfigBase(c.Name), map[string][]byte{render.KeySecretConf: []byte(config.SecretConf)})
	}

	specs := slices.SortedFunc(slices.Values(s.Backends), func(a, b v1alpha1.CinderBackend) int { return cmp.Compare(a.Name, b.Name) })
	for i := range specs {
		backend, err := renderStorage(assembly.VolumeStorage(c, &specs[i]), children)
		if err != nil {
			return assembled{}, fmt.Errorf("CinderBackend %s: %w", specs[i].Name, err)
		}
		f.Backends = append(f.Backends, assembly.WithOverrides(backend, c, &specs[i]))
	}
	all := assembled{services: []assembly.Service{assembly.API(c, f), assembly.Scheduler(c, f)}, backups: map[string]map[string]assembly.Service{}}
	for i, backend := range f.Backends {
		backend.Destinations = assembly.Destinations(backend, specs[i].Spec.MigrateTo, f.Backends)
		all.services = append(all.services, assembly.Volume(c, f, backend))
	}
	byZone := admission.BackupsByZone(slices.DeleteFunc(slices.Clone(s.BackupBackends), func(b v1alpha1.CinderBackupBackend) bool { return b.DeletionTimestamp != nil }))
	for _, zone := range slices.Sorted(maps.Keys(byZone)) {
		services := map[string]assembly.Service{}
		for _, b := range byZone[zone] {
			target, err := renderStorage(assembly.BackupStorage(c, &b), children)
			if err != nil && len(byZone[zone]) == 1 {
				return assembled{}, fmt.Errorf("CinderBackupBackend %s: %w", b.Name, err)
			}
			// Beside another target, an invalid one is no error: it is not in use.
			if err == nil {
				services[b.Name] = assembly.Backup(c, f, assembly.WithBackupOverrides(target, &b))
			}
		}
		if all.backups[zone] = services; len(services) == 1 {
			f.Backups = append(f.Backups, slices.Collect(maps.Values(services))[0].Backend)
		}
	}
	all.facts = f
	return all, nil
}

// standInFacts returns the facts that the controller gets from Secrets, from managed services and from its flags.
// No spec can have the same values.
func standInFacts(c *v1alpha1.Cinder) (render.Facts, error) {
	f := render.Facts{ScriptKeys: scripts.Keys(), PullPolicy: "the default of the operator"}
	login := map[string][]byte{}
	for _, ref := range references.OfCinder(&c.Spec) {
		switch ref.Use {
		case references.Database:
			login[ref.Key] = []byte(content(ref))
		case references.Messaging:
			f.TransportURLHash = content(ref)
		case references.ServiceUser:
			f.AuthtokenHash = content(ref)
		case references.APICertificate:
			f.APICertificateName = content(ref)
		}
	}
	f.SetupOptions = map[string]string{}
	if name := c.Spec.DefaultVolumeType; name != "" {
		f.SetupOptions[render.OptionDefaultVolumeType] = string(name)
	}
	if name := c.Spec.InternalProjectName(); name != "" {
		f.SetupOptions[render.OptionInternalProject] = standIn(string(name))
	}
	if ref := c.Spec.Messaging.ClusterRef; ref != nil {
		f.TransportURLHash = standIn("RabbitmqCluster", ref.Name)
	}
	if ref := c.Spec.Cache.ClusterRef; ref != nil {
		f.CacheServers = []string{standIn("Memcached", ref.Name)}
	}
	db := assembly.Database(c, login)
	if ref := c.Spec.Database.ClusterRef; ref != nil {
		db.Host = standIn("MariaDB", ref.Name)
		if c.Spec.Database.Port == nil {
			db.Port = math.MaxInt32
		}
	}
	url, err := db.URL()
	if err != nil {
		return f, fmt.Errorf("spec.database: %w", err)
	}
	f.DBConnectionHash = standIn(url)
	return f, nil
}

// Storage renders the backends, and each backup target that is the only one of its zone. It leaves out those with an invalid spec.
func Storage(s admission.Specs) (f render.Facts) {
	for i := range s.Backends {
		if b, err := renderStorage(assembly.VolumeStorage(s.Cinder, &s.Backends[i]), newMemory()); err == nil {
			f.Backends = append(f.Backends, b)
		}
	}
	byZone := admission.BackupsByZone(s.BackupBackends)
	for _, zone := range slices.Sorted(maps.Keys(byZone)) {
		target := &byZone[zone][0]
		if b, err := renderStorage(assembly.BackupStorage(s.Cinder, target), newMemory()); err == nil && len(byZone[zone]) == 1 {
			f.Backups = append(f.Backups, assembly.WithBackupOverrides(b, target))
		}
	}
	return f
}

func renderStorage(s assembly.Storage, children *memory) (render.Backend, error) {
	values := storage.Values{}
	for _, ref := range s.Driver.Secrets() {
		values[ref.KeyRefSpec] = standIn(ref.Name, ref.Key)
	}
	backend, data, err := s.Render(values)
	backend.SecretName = store(children.secrets, s.Base, data)
	return backend, err
}

// content returns the stand-in for the value of a reference. It is valid as a password and as a policy file.
func content(ref references.Reference) string {
	if ref.Use == references.LockServer {
		return urls.SchemeValkey + "://" + standIn(ref.Name, ref.Key)
	}
	if ref.Use == references.Notifications {
		return "rabbit://user:password@host:5672/" + standIn(ref.Name, ref.Key)
	}
	return "key_" + standIn(string(ref.Kind), ref.Name, ref.Key) + ": value"
}

// standIn returns a word that depends on the parts.
func standIn(parts ...string) string { return render.Digest(parts...)[:32] }

// memory implements assembly.Children for one Deployment at a time.
type memory struct {
	deployment *appsv1.Deployment
	configMaps map[string]map[string]string
	secrets    map[string]map[string][]byte
}

func newMemory() *memory {
	return &memory{configMaps: map[string]map[string]string{}, secrets: map[string]map[string][]byte{}}
}

// store adds a revision of base, and returns its name.
func store[T string | []byte](objects map[string]map[string]T, base string, data map[string]T) string {
	var parts []string
	for _, key := range slices.Sorted(maps.Keys(data)) {
		parts = append(parts, key, string(data[key]))
	}
	name := base + "-" + standIn(parts...)
	objects[name] = data
	return name
}

// Deployment implements assembly.Children.
func (m *memory) Deployment(string) (*appsv1.Deployment, error) { return m.deployment, nil }

// ConfigMap implements assembly.Children.
func (m *memory) ConfigMap(name string) (map[string]string, error) { return m.configMaps[name], nil }

// Secret implements assembly.Children.
func (m *memory) Secret(name string) (map[string][]byte, error) { return m.secrets[name], nil }
