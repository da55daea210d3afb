// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestNameTemplates_AChangeOfTheCinderGetsAWarning(t *testing.T) {
	const option = "volume_name_template"
	with := func(extra map[string]string, secret v1alpha1.SecretOptions) *v1alpha1.Cinder {
		c := newCinder()
		c.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": extra}
		c.Spec.SecretConfig = map[string]v1alpha1.SecretOptions{"DEFAULT": secret}
		return c
	}
	plain := func(template string) *v1alpha1.Cinder { return with(map[string]string{option: template}, nil) }
	secret := func(name, key string) *v1alpha1.Cinder {
		return with(nil, v1alpha1.SecretOptions{option: {Name: name, Key: key}})
	}
	changed := []string{"spec.extraConfig[DEFAULT][volume_name_template]: the template changes, so Cinder no longer finds the existing volumes"}
	moved := []string{"spec.secretConfig[DEFAULT][volume_name_template]: the source of the template changes"}
	for name, tc := range map[string]struct {
		old, obj *v1alpha1.Cinder
		warn     []string
	}{
		"a new Cinder":            {nil, plain("%s"), nil},
		"set":                     {newCinder(), plain("%s"), changed},
		"changed":                 {plain("vol-%s"), plain("%s"), changed},
		"removed":                 {plain("%s"), newCinder(), changed},
		"unchanged":               {plain("%s"), plain("%s"), nil},
		"set to the default":      {newCinder(), plain("volume-%s"), nil},
		"written in quotes":       {plain("vol-%s"), plain(` "vol-%s" `), nil},
		"that of snapshots":       {newCinder(), with(map[string]string{"snapshot_name_template": "%s"}, nil), []string{"existing snapshots"}},
		"moved to a Secret":       {plain("%s"), secret("a", ""), moved},
		"moved to another Secret": {secret("a", ""), secret("b", ""), moved},
		"moved to another key":    {secret("a", ""), secret("a", "other"), moved},
		"the default key, named":  {secret("a", ""), secret("a", option), nil},
		"removed from a Secret":   {secret("a", ""), newCinder(), moved},
		"hidden by a Secret":      {secret("a", ""), with(map[string]string{option: "%s"}, v1alpha1.SecretOptions{option: {Name: "a"}}), nil},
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
	without, with := newBackup("backup"), newBackup("backup")
	with.Spec.ExtraOptions = options
	changed := []string{"spec.extraOptions[volume_name_template]: the template changes only for the backup service"}
	for name, tc := range map[string]struct {
		old, obj *v1alpha1.CinderBackupBackend
		warn     []string
	}{
		"a new backup target": {nil, with, changed},
		"set":                 {without, with, changed},
		"removed":             {with, without, changed},
		"unchanged":           {with, with, nil},
	} {
		t.Run(name, func(t *testing.T) {
			warnings, errs := ValidateCinderBackupBackend(tc.obj, tc.old, CinderBackupBackendFacts{})
			wantErrors(t, errs, nil)
			wantWarnings(t, warnings, tc.warn)
		})
	}
	backend := newRBDBackend()
	backend.Spec.ExtraOptions = options
	warnings, errs := ValidateCinderBackend(backend, nil, CinderBackendFacts{})
	wantErrors(t, errs, nil)
	wantWarnings(t, warnings, []string{"spec.extraOptions[volume_name_template]: Cinder ignores this option in the section of a backend"})
}
