// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestNameTemplates_AnotherSecretGetsAWarning(t *testing.T) {
	const option = "volume_name_template"
	secret := func(name, key string) *v1alpha1.Cinder {
		c := newCinder()
		c.Spec.SecretConfig = map[string]v1alpha1.SecretOptions{"DEFAULT": {option: {Name: name, Key: key}}}
		return c
	}
	moved := []string{"spec.secretConfig[DEFAULT][volume_name_template]: the source of the template changes"}
	for name, tc := range map[string]struct {
		old, obj *v1alpha1.Cinder
		warn     []string
	}{
		"a new Cinder":            {nil, secret("a", ""), nil},
		"moved to another Secret": {secret("a", ""), secret("b", ""), moved},
		"moved to another key":    {secret("a", ""), secret("a", "other"), moved},
		"the default key, named":  {secret("a", ""), secret("a", option), nil},
	} {
		t.Run(name, func(t *testing.T) {
			warnings, errs := ValidateCinder(tc.obj, tc.old, CinderFacts{})
			wantErrors(t, errs, nil)
			wantWarnings(t, warnings, tc.warn)
		})
	}
}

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
