// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/restarts"
)

// Specs are the specs of a Cinder, and of its backends by name. The operator stores them as JSON. Copies
// share their content, so replace a field or a map instead of changing it.
type Specs struct {
	Cinder         v1alpha1.CinderSpec                         `json:"cinder"`
	Backends       map[string]v1alpha1.CinderBackendSpec       `json:"backends,omitempty"`
	BackupBackends map[string]v1alpha1.CinderBackupBackendSpec `json:"backupBackends,omitempty"`
}

// SpecsOf returns the specs of the objects, without the backends that are being deleted.
func SpecsOf(objects admission.Specs) Specs {
	s := Specs{objects.Cinder.Spec, map[string]v1alpha1.CinderBackendSpec{}, map[string]v1alpha1.CinderBackupBackendSpec{}}
	for _, b := range objects.Backends {
		if b.DeletionTimestamp.IsZero() {
			s.Backends[b.Name] = b.Spec
		}
	}
	for _, b := range objects.BackupBackends {
		if b.DeletionTimestamp.IsZero() {
			s.BackupBackends[b.Name] = b.Spec
		}
	}
	return s
}

// Objects returns objects with these specs, sorted by name. The Cinder has the metadata and the status of c.
func (s Specs) Objects(c *v1alpha1.Cinder) admission.Specs {
	objects := admission.Specs{Cinder: &v1alpha1.Cinder{ObjectMeta: c.ObjectMeta, Spec: s.Cinder, Status: c.Status}}
	for _, name := range slices.Sorted(maps.Keys(s.Backends)) {
		objects.Backends = append(objects.Backends,
			v1alpha1.CinderBackend{Namespace: c.Namespace, Name: name, Spec: s.Backends[name]})
	}
	for _, name := range slices.Sorted(maps.Keys(s.BackupBackends)) {
		objects.BackupBackends = append(objects.BackupBackends,
			v1alpha1.CinderBackupBackend{Namespace: c.Namespace, Name: name, Spec: s.BackupBackends[name]})
	}
	return objects
}

// BackupZones returns the zones that have a backup target, sorted. The empty zone stands for all others.
func (s Specs) BackupZones() []string { return slices.Sorted(maps.Keys(s.backupsByZone())) }

// BackupsOf returns the backup targets of a zone.
func (s Specs) BackupsOf(zone string) map[string]v1alpha1.CinderBackupBackendSpec {
	return s.backupsByZone()[zone]
}

func (s Specs) backupsByZone() map[string]map[string]v1alpha1.CinderBackupBackendSpec {
	byZone := map[string]map[string]v1alpha1.CinderBackupBackendSpec{}
	for name, spec := range s.BackupBackends {
		zone := string(spec.AvailabilityZone)
		byZone[zone] = withEntry(byZone[zone], s.BackupBackends, name)
	}
	return byZone
}

// backupsWithout returns a copy of the backup targets without those of a zone.
func (s Specs) backupsWithout(zone string) map[string]v1alpha1.CinderBackupBackendSpec {
	others := map[string]v1alpha1.CinderBackupBackendSpec{}
	for name, spec := range s.BackupBackends {
		if string(spec.AvailabilityZone) != zone {
			others[name] = spec
		}
	}
	return others
}

// WithImmediate returns s with those fields of from that never wait. They restart no service, and they do not
// depend on other fields. Most are needed in an emergency, or protect data.
func (s Specs) WithImmediate(from *v1alpha1.CinderSpec) Specs {
	spec := s.Cinder.DeepCopy()
	spec.TargetClusterRef, spec.TargetNamespace, spec.Successor = from.TargetClusterRef, from.TargetNamespace, from.Successor
	spec.Maintenance, spec.Reporter, spec.DBPurge = from.Maintenance, from.Reporter, from.DBPurge
	spec.DeletionProtection, spec.Database.DeletionPolicy = from.DeletionProtection, from.Database.DeletionPolicy
	spec.PodDisruptionBudget, spec.Database.BurstConnections = from.PodDisruptionBudget, from.Database.BurstConnections
	spec.Stopped, spec.Suspend, spec.DBBackup, spec.VolumeTest = from.Stopped, from.Suspend, from.DBBackup, from.VolumeTest
	api, scheduler := valueOf(spec.API), valueOf(spec.Scheduler)
	api.Deployment = withReplicas(api.Deployment, valueOf(from.API).Deployment)
	scheduler.Deployment = withReplicas(scheduler.Deployment, valueOf(from.Scheduler).Deployment)
	spec.API, spec.Scheduler = unlessEmpty(api), unlessEmpty(scheduler)
	if valueOf(api.Deployment).VerticalAutoscaling == nil {
		spec.Autoscaling = from.Autoscaling
	}
	s.Cinder = *spec
	return s
}

func withReplicas(d, from *v1alpha1.DeploymentSpec) *v1alpha1.DeploymentSpec {
	spec := valueOf(d)
	spec.Replicas = valueOf(from).Replicas
	return unlessEmpty(spec)
}

func valueOf[T any](pointer *T) (value T) {
	if pointer != nil {
		value = *pointer
	}
	return value
}

func unlessEmpty[T any](value T) *T {
	if reflect.ValueOf(value).IsZero() {
		return nil
	}
	return &value
}

// revisionLength is the length of a revision and of the ID of a change.
const revisionLength = 10

// Digest returns a digest of all that can wait.
func (s Specs) Digest() string {
	return render.Digest(toJSON(s.WithImmediate(&v1alpha1.CinderSpec{})))
}

// toJSON is the form in which specs are compared. In some fields, an empty list differs from a missing one.
func toJSON(value any) string {
	text, _ := json.Marshal(value) //nolint:errchkjson // the API server has encoded these types before
	return string(text)
}

// Revision returns the start of Digest.
func (s Specs) Revision() string { return RevisionOf(s.Digest()) }

// RevisionOf returns the revision of the specs with this digest.
func RevisionOf(digest string) string { return digest[:revisionLength] }

// Changed names the fields of the Cinder and the backends that differ in after, apart from fields that never wait.
func (s Specs) Changed(after Specs) []string {
	names := differences("spec.", s.fieldsThatWait(), after.fieldsThatWait())
	names = append(names, differences(v1alpha1.KindCinderBackend+"/", s.Backends, after.Backends)...)
	return append(names, differences(v1alpha1.KindCinderBackupBackend+"/", s.BackupBackends, after.BackupBackends)...)
}

// fieldsThatWait returns the spec of the Cinder as a JSON tree. It has the defaults, which the webhooks add with the
// user's next edit.
func (s Specs) fieldsThatWait() map[string]any {
	c := &v1alpha1.Cinder{Spec: *s.Cinder.DeepCopy()}
	admission.DefaultCinder(c)
	return fieldsOf(Specs{Cinder: c.Spec}.WithImmediate(&v1alpha1.CinderSpec{}).Cinder)
}

// WithImagesOf returns s with the release and the images of from.
func (s Specs) WithImagesOf(from Specs) Specs {
	s.Cinder.OpenStackRelease, s.Cinder.Image = from.Cinder.OpenStackRelease, from.Cinder.Image
	s.Backends = maps.Clone(s.Backends)
	for name, spec := range s.Backends {
		if earlier, ok := from.Backends[name]; ok {
			spec.Image = earlier.Image
			s.Backends[name] = spec
		}
	}
	return s
}

// ChangesOnlyImages reports whether after differs in nothing but the release and the images.
func (s Specs) ChangesOnlyImages(after Specs) bool {
	return s.WithImagesOf(after).Revision() == after.Revision()
}

func fieldsOf(spec any) (fields map[string]any) {
	text, _ := json.Marshal(spec) //nolint:errchkjson // see Digest
	_ = json.Unmarshal(text, &fields)
	return fields
}

func differences[T any](prefix string, was, is map[string]T) []string {
	var names []string
	for _, name := range slices.Concat(slices.Collect(maps.Keys(was)), slices.Collect(maps.Keys(is))) {
		if toJSON(was[name]) != toJSON(is[name]) {
			names = append(names, prefix+name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// WithHarmlessBackends returns s with those backends of wanted whose change alone no user notices.
func (s Specs) WithHarmlessBackends(c *v1alpha1.Cinder, wanted Specs) Specs {
	for _, changed := range s.Changed(wanted) {
		next := s
		switch kind, name, _ := strings.Cut(changed, "/"); kind {
		case v1alpha1.KindCinderBackend:
			next.Backends = withEntry(s.Backends, wanted.Backends, name)
		case v1alpha1.KindCinderBackupBackend:
			next.BackupBackends = withEntry(s.BackupBackends, wanted.BackupBackends, name)
		default:
			continue
		}
		if names, err := restarts.Of(s.Objects(c), next.Objects(c)); err == nil && unnoticed(names, s, next) {
			s = next
		}
	}
	return s
}

// withEntry returns a copy of specs that has the entry of from, or lacks it like from.
func withEntry[T any](specs, from map[string]T, name string) map[string]T {
	out := map[string]T{}
	maps.Copy(out, specs)
	delete(out, name)
	if spec, ok := from[name]; ok {
		out[name] = spec
	}
	return out
}
