// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// upstreamFileSize is Cinder's own default of backup_file_size, in bytes.
const upstreamFileSize = 1999994880

// Takeover returns what the user must know before the old Cinder stops: the notes about all objects, and the
// limits for old backups. The operator does not know the old configuration, so it assumes Cinder's defaults.
func Takeover(specs admission.Specs) []string {
	notes := For(specs.Cinder, specs)
	add := func(kind, name string, more []string) {
		for _, note := range more {
			notes = append(notes, kind+" "+name+": "+note)
		}
	}
	for i := range specs.Backends {
		b := &specs.Backends[i]
		add(v1alpha1.KindCinderBackend, b.Name, For(b, specs))
	}
	for i := range specs.BackupBackends {
		b := &specs.BackupBackends[i]
		add(v1alpha1.KindCinderBackupBackend, b.Name, slices.Concat(For(b, specs), oldBackups(&b.Spec, &specs.Cinder.Spec), oldBackupsOfZone(b, specs.Cinder)))
	}
	if len(specs.BackupBackends) == 0 {
		notes = append(notes, "old backups cannot be restored without a CinderBackupBackend; create one if there are any")
	}
	return notes
}

// oldBackupsOfZone says how a target with a zone gets old backups. Their zone does not tell where their data is.
func oldBackupsOfZone(b *v1alpha1.CinderBackupBackend, c *v1alpha1.Cinder) []string {
	if b.Zone() == "" {
		return nil
	}
	return []string{"old backups belong to the target without a zone; if the backup service OLD_HOST has stored them here, run after the start: " +
		"cinder-manage backup update_backup_host --currenthost OLD_HOST --newhost " + render.BackupHost(c.Name, b.Zone())}
}

func oldBackups(spec *v1alpha1.CinderBackupBackendSpec, parent *v1alpha1.CinderSpec) []string {
	switch {
	case spec.NFS != nil:
		return restoreMemory("old backups have chunks of 1.9 GiB, unless the old Cinder sets backup_file_size", upstreamFileSize, spec, parent)
	case spec.Swift != nil:
		return []string{"old backups that were made with backup_swift_auth = per_user, Cinder's default, cannot be restored; restore those that you need with the old Cinder"}
	}
	return nil
}
