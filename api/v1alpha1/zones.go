// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"cmp"
	"slices"
)

// BackupServiceStatus names the service of a backup target.
type BackupServiceStatus struct {
	// backend is the name of the CinderBackupBackend.
	// +optional
	Backend string `json:"backend,omitempty"`

	// availabilityZone is its zone. It is empty for the target of all other zones.
	// +optional
	AvailabilityZone string `json:"availabilityZone,omitempty"`
}

// ServiceBackend returns the value of ServiceStatus.Backend.
func (b BackupServiceStatus) ServiceBackend() string {
	if b.AvailabilityZone == "" {
		return ""
	}
	return b.Backend
}

// EffectiveBackupServices returns the backup services of a Cinder that has any.
func (s *CinderStatus) EffectiveBackupServices() []BackupServiceStatus {
	if len(s.BackupServices) == 0 {
		return []BackupServiceStatus{{}}
	}
	return s.BackupServices
}

// BackupZoneOf returns the zone of a backup service, by its value of ServiceStatus.Backend.
func (s *CinderStatus) BackupZoneOf(backend string) string {
	if i := slices.IndexFunc(s.BackupServices, func(b BackupServiceStatus) bool { return b.Backend == backend }); i >= 0 {
		return s.BackupServices[i].AvailabilityZone
	}
	return ""
}

// EffectiveZone returns the availability zone of the backend.
func (b *CinderBackend) EffectiveZone(cinder *CinderSpec) string {
	const option = "backend_availability_zone"
	return cmp.Or(string(b.Spec.AvailabilityZone), Unquote(b.Spec.ExtraOptions[option]), Unquote(cinder.ExtraConfig["backend_defaults"][option]), cinder.EffectiveZone())
}

// EffectiveZone returns the availability zone of the Cinder.
func (s *CinderSpec) EffectiveZone() string {
	return cmp.Or(string(s.AvailabilityZone), Unquote(s.ExtraConfig["DEFAULT"][OptionStorageZone]), "nova")
}

// WithBackupDeployment returns the spec as the backup service of a target sees it. own may be nil.
func (s *CinderSpec) WithBackupDeployment(own *BackendDeploymentSpec) *CinderSpec {
	if own == nil {
		return s
	}
	spec, backup := *s, *cmp.Or(s.Backup, &BackupSpec{})
	backup.Deployment = own.Over(backup.Deployment)
	spec.Backup = &backup
	return &spec
}

// Zone returns spec.availabilityZone.
func (b *CinderBackupBackend) Zone() string { return string(b.Spec.AvailabilityZone) }
