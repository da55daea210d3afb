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
