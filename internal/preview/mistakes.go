// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// warnOfMistakes adds the mistakes that the commit makes. A webhook cannot find them, because it gets the objects one by one.
func (e *Entry) warnOfMistakes(before, after admission.Specs) {
	known := mistakesOf(before)
	for _, mistake := range mistakesOf(after) {
		if !slices.Contains(known, mistake) {
			e.Warnings = append(e.Warnings, mistake)
		}
	}
}

func mistakesOf(s admission.Specs) (found []Finding) {
	if s.Cinder == nil {
		return nil
	}
	needs := func(object, field, name string) {
		exists := slices.ContainsFunc(s.Backends, func(b v1alpha1.CinderBackend) bool { return b.Name == name })
		if name != "" && !exists && !variable.MatchString(name) {
			found = append(found, Finding{Reason: BackendMissing, Object: object,
				Message: fmt.Sprintf("%s: the plan finds no CinderBackend %s of this Cinder; correct the name, or add the backend", field, name)})
		}
	}
	for _, t := range s.Cinder.Spec.VolumeTypes {
		needs("", fmt.Sprintf("spec.volumeTypes[%s].backend", t.Name), t.Backend)
	}
	for _, b := range s.Backends {
		for _, name := range b.Spec.MigrateTo {
			needs(v1alpha1.KindCinderBackend+"/"+b.Name, "spec.migrateTo", name)
		}
	}
	for _, b := range s.BackupBackends {
		for _, name := range b.Spec.AdditionalBackends {
			needs(v1alpha1.KindCinderBackupBackend+"/"+b.Name, "spec.additionalBackends", name)
		}
	}
	if zone := emptyDefaultZone(s); zone != "" {
		found = append(found, Finding{Reason: EmptyZone, Message: fmt.Sprintf(
			"spec.availabilityZone: no backend is in the default zone %s, so a new volume without a zone fails; choose the zone of a backend before the first start", zone)})
	}
	return found
}

// emptyDefaultZone returns the zone of new volumes if the Cinder has backends, and none is in it.
func emptyDefaultZone(s admission.Specs) string {
	const ofBackend, ofVolumes = "backend_availability_zone", "default_availability_zone"
	spec := &s.Cinder.Spec
	for _, name := range []string{v1alpha1.OptionStorageZone, ofVolumes} {
		if _, unknown := spec.SecretConfig[catalog.DefaultSection][name]; unknown {
			return ""
		}
	}
	options := spec.ExtraConfig[catalog.DefaultSection]
	own := cmp.Or(string(spec.AvailabilityZone), options[v1alpha1.OptionStorageZone], "nova")
	wanted := cmp.Or(options[ofVolumes], own)
	mayBeInIt := func(b v1alpha1.CinderBackend) bool {
		zone := cmp.Or(string(b.Spec.AvailabilityZone), b.Spec.ExtraOptions[ofBackend], spec.ExtraConfig["backend_defaults"][ofBackend], own)
		return unquoted(zone) == unquoted(wanted) || strings.Contains(zone+wanted, "$")
	}
	if len(s.Backends) == 0 || slices.ContainsFunc(s.Backends, mayBeInIt) {
		return ""
	}
	return wanted
}

func unquoted(value string) string { return strings.Trim(value, `"' `) }
