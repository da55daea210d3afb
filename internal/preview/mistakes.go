// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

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
	return append(found, mistakesOfZones(s)...)
}

// mistakesOfZones returns nothing if a Secret or a variable can name a zone.
func mistakesOfZones(s admission.Specs) (found []Finding) {
	const ofVolumes = "default_availability_zone"
	spec, zones := &s.Cinder.Spec, sets.New[string]()
	for i := range s.Backends {
		zones.Insert(s.Backends[i].EffectiveZone(spec))
	}
	field, usual := "spec.availabilityZone", spec.EffectiveZone()
	if zone := v1alpha1.Unquote(spec.ExtraConfig[catalog.DefaultSection][ofVolumes]); zone != "" {
		field, usual = "spec.extraConfig[DEFAULT]["+ofVolumes+"]", zone
	}
	secret, targets := sets.KeySet(spec.SecretConfig[catalog.DefaultSection]), sets.KeySet(admission.BackupsByZone(s.BackupBackends))
	hasVariable := strings.Contains(strings.Join(zones.Union(targets).UnsortedList(), "")+usual, "$")
	if len(zones) == 0 || hasVariable || secret.HasAny(v1alpha1.OptionStorageZone, ofVolumes) {
		return nil
	}
	add := func(object, format string, args ...any) {
		found = append(found, Finding{Reason: EmptyZone, Object: object, Message: fmt.Sprintf(format, args...)})
	}
	if !zones.Has(usual) {
		add("", "%s: no backend is in the default zone %s, so a new volume without a zone fails; choose the zone of a backend", field, usual)
	}
	for _, b := range s.BackupBackends {
		if b.Zone() != "" && !zones.Has(b.Zone()) {
			add(v1alpha1.KindCinderBackupBackend+"/"+b.Name, "spec.availabilityZone: no backend is in the zone %s, and the field is immutable; check its spelling", b.Zone())
		}
	}
	if len(targets) > 0 && !targets.Has("") {
		for _, zone := range sets.List(zones.Difference(targets)) {
			add("", "the zone %s has no backup target, so the backups of its volumes fail; add one for it, or one without a zone", zone)
		}
	}
	return found
}
