// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import "c5c3.io/cinder-operator/api/v1alpha1"

// Specs are a Cinder and the resources that name it.
type Specs struct {
	Cinder         *v1alpha1.Cinder
	Backends       []v1alpha1.CinderBackend
	BackupBackends []v1alpha1.CinderBackupBackend
}

// BackupsByZone groups backup targets by their zones. A Cinder uses at most one of each group.
func BackupsByZone(targets []v1alpha1.CinderBackupBackend) map[string][]v1alpha1.CinderBackupBackend {
	byZone := map[string][]v1alpha1.CinderBackupBackend{}
	for _, b := range targets {
		byZone[b.Zone()] = append(byZone[b.Zone()], b)
	}
	return byZone
}
