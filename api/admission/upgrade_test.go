// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestUpgrade_WarnsOfWhatTheControllerHolds(t *testing.T) {
	type S = v1alpha1.CinderStatus
	installed := S{InstalledRelease: "2026.2"}
	running := S{InstalledRelease: "2026.2", TargetRelease: "2027.1", UpgradePhase: v1alpha1.UpgradePhaseMigrating}
	stale := S{InstalledRelease: "2026.2", Conditions: []metav1.Condition{{Type: v1alpha1.ConditionUpgradeable, Status: metav1.ConditionFalse}}}
	moved := S{InstalledRelease: "2026.2", Schema: &v1alpha1.SchemaStatus{Database: "old:3306/cinder"}}
	const (
		skip      = "does not start this upgrade: release 2026.2 is installed and 2027.2 skips a release: upgrade to 2027.1 first"
		downgrade = "does not start this downgrade: release 2026.2 is installed"
		tag       = `spec.image.tag "2026.2-p1" belongs to release 2026.2, but spec.openStackRelease is `
	)
	for name, tc := range map[string]struct {
		status             S
		before, after, tag string
		warn               []string
	}{
		"a new Cinder":                           {after: "2026.2", tag: "2026.2-p1"},
		"a new Cinder with another tag":          {after: "2026.1", tag: "2026.2-p1", warn: []string{tag + "2026.1"}},
		"a correction before the installation":   {before: "2027.2", after: "2026.1", tag: "stable"},
		"the next release":                       {installed, "2026.2", "2027.1", "2027.1", nil},
		"the next release with the former image": {installed, "2026.2", "2027.1", "2026.2-p1", []string{tag + "2027.1"}},
		"stale services":                         {stale, "2026.2", "2027.1", "2027.1", []string{"this upgrade waits"}},
		"a skipped release":                      {installed, "2026.2", "2027.2", "2027.2", []string{skip}},
		"a skipped release in two steps":         {installed, "2027.1", "2027.2", "2027.2", []string{skip}},
		"a skipped release that stays":           {installed, "2027.2", "2027.2", "2027.2", []string{skip}},
		"the correction of a skipped release":    {installed, "2027.2", "2027.1", "2027.1", nil},
		"a downgrade":                            {installed, "2026.2", "2026.1", "2026.1", []string{downgrade}},
		"a downgrade with the former image":      {installed, "2026.2", "2026.1", "2026.2-p1", []string{tag, downgrade}},
		"the correction of a downgrade":          {installed, "2026.1", "2026.2", "2026.2", nil},
		"another change during an upgrade":       {running, "2027.1", "2027.1", "2027.1", nil},
		"the abort of an upgrade":                {running, "2027.1", "2026.2", "2026.2", nil},
		"another release during an upgrade":      {running, "2027.1", "2027.2", "2027.2", []string{"set it to 2027.1 to continue, or to 2026.2 to abort"}},
		"the next release with another database": {moved, "2026.2", "2027.1", "2027.1", []string{"were changed together"}},
	} {
		t.Run(name, func(t *testing.T) {
			obj := newCinder()
			obj.Spec.OpenStackRelease, obj.Spec.Image.Tag = tc.after, tc.tag
			var old *v1alpha1.Cinder
			if tc.before != "" {
				old = newCinder()
				old.Spec.OpenStackRelease, old.Status = tc.before, tc.status
			}
			warnings, errs := ValidateCinder(obj, old, CinderFacts{})
			wantErrors(t, errs, nil)
			wantWarnings(t, warnings, tc.warn)
		})
	}
}

func TestUpgrade_WarnsOfTheImageOfABackend(t *testing.T) {
	obj, old := newCinder(), newCinder()
	obj.Spec.OpenStackRelease, obj.Spec.Image.Tag, old.Status.InstalledRelease = "2027.1", "2027.1", "2026.2"
	backend := v1alpha1.CinderBackend{Spec: v1alpha1.CinderBackendSpec{Image: &v1alpha1.ImageSpec{Tag: "2026.2"}}}
	warnings, errs := ValidateCinder(obj, old, CinderFacts{Backends: []v1alpha1.CinderBackend{backend}})
	wantErrors(t, errs, nil)
	wantWarnings(t, warnings, []string{"does not belong to release 2027.1"})
}
