// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"testing"
)

func TestNameTemplates_InExtraOptionsGetAWarning(t *testing.T) {
	options := map[string]string{"volume_name_template": "%s"}
	ignored := []string{"spec.extraOptions[volume_name_template]: this option is ignored here"}
	backend, backup := newRBDBackend(), newBackup("backup")
	backend.Spec.ExtraOptions, backup.Spec.ExtraOptions = options, options
	warnings, errs := ValidateCinderBackend(backend, nil, CinderBackendFacts{})
	wantErrors(t, errs, nil)
	wantWarnings(t, warnings, ignored)
	warnings, errs = ValidateCinderBackupBackend(backup, nil, CinderBackupBackendFacts{})
	wantErrors(t, errs, nil)
	wantWarnings(t, warnings, ignored)
}
