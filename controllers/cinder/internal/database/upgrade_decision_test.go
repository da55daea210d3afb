// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestUpgrade_NextDecision(t *testing.T) {
	t.Parallel()
	const none = v1alpha1.UpgradePhase("")
	for name, c := range map[string]struct {
		installed, wanted, target string
		phase                     v1alpha1.UpgradePhase
		mismatch                  string
		move                      upgradeAction
		reason                    string
	}{
		"a first install":                         {"", "2026.1", "", none, "", actionSync, ""},
		"a first install of a mismatched image":   {"", "2026.1", "", none, "tag", actionHold, v1alpha1.ReasonImageReleaseMismatch},
		"the steady state":                        {"2026.1", "2026.1", "", none, "", actionSync, ""},
		"another image of the same release":       {"2026.1", "2026.1", "", none, "", actionSync, ""},
		"a steady release, a mismatched image":    {"2026.1", "2026.1", "", none, "tag", actionHold, v1alpha1.ReasonImageReleaseMismatch},
		"a bump in lockstep":                      {"2026.1", "2026.2", "", none, "", actionStart, ""},
		"a bump without the image":                {"2026.1", "2026.2", "", none, "tag", actionHold, v1alpha1.ReasonImageReleaseMismatch},
		"a jump":                                  {"2026.1", "2027.1", "", none, "", actionHold, v1alpha1.ReasonUpgradePathInvalid},
		"a downgrade":                             {"2026.2", "2026.1", "", none, "", actionHold, v1alpha1.ReasonDowngradeNotSupported},
		"an installed release of no form":         {"latest", "2026.1", "", none, "", actionHold, v1alpha1.ReasonVersionParseError},
		"expanding goes on":                       {"2026.1", "2026.2", "2026.2", v1alpha1.UpgradePhaseExpanding, "", actionContinue, ""},
		"migrating goes on":                       {"2026.1", "2026.2", "2026.2", v1alpha1.UpgradePhaseMigrating, "", actionContinue, ""},
		"rolling goes on":                         {"2026.1", "2026.2", "2026.2", v1alpha1.UpgradePhaseRollingUpdate, "", actionContinue, ""},
		"contracting goes on":                     {"2026.1", "2026.2", "2026.2", v1alpha1.UpgradePhaseContracting, "", actionContinue, ""},
		"rolling with the image taken back":       {"2026.1", "2026.2", "2026.2", v1alpha1.UpgradePhaseRollingUpdate, "tag", actionHold, v1alpha1.ReasonImageReleaseMismatch},
		"another target in mid-upgrade":           {"2026.1", "2027.1", "2026.2", v1alpha1.UpgradePhaseMigrating, "", actionHold, v1alpha1.ReasonUpgradeTargetChanged},
		"another target, without its image":       {"2026.1", "2027.1", "2026.2", v1alpha1.UpgradePhaseMigrating, "tag", actionHold, v1alpha1.ReasonUpgradeTargetChanged},
		"an older release than the installed one": {"2026.1", "2025.2", "2026.2", v1alpha1.UpgradePhaseExpanding, "", actionHold, v1alpha1.ReasonUpgradeTargetChanged},
		"reverted while expanding":                {"2026.1", "2026.1", "2026.2", v1alpha1.UpgradePhaseExpanding, "", actionAbort, ""},
		"reverted while migrating":                {"2026.1", "2026.1", "2026.2", v1alpha1.UpgradePhaseMigrating, "", actionAbort, ""},
		"reverted while rolling":                  {"2026.1", "2026.1", "2026.2", v1alpha1.UpgradePhaseRollingUpdate, "", actionAbort, ""},
		"reverted while contracting":              {"2026.1", "2026.1", "2026.2", v1alpha1.UpgradePhaseContracting, "", actionAbort, ""},
		"reverted before its image":               {"2026.1", "2026.1", "2026.2", v1alpha1.UpgradePhaseRollingUpdate, "tag", actionAbort, ""},
		"a phase without an installed release":    {"", "2026.2", "2026.2", v1alpha1.UpgradePhaseMigrating, "", actionSync, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := decideUpgrade(upgradeState{installed: c.installed, wanted: c.wanted, phase: c.phase, target: c.target, mismatch: c.mismatch})
			if got.action != c.move || got.reason != c.reason || (got.message == "") != (c.reason == "") {
				t.Errorf("got %+v, want %s %s", got, c.move, c.reason)
			}
			if c.reason == v1alpha1.ReasonUpgradeTargetChanged && !(strings.Contains(got.message, c.target) && strings.Contains(got.message, "to abort")) {
				t.Errorf("the message %q does not say how to go on", got.message)
			}
		})
	}
}

func TestUpgrade_BlocksADatabaseChange(t *testing.T) {
	t.Parallel()
	const none = v1alpha1.UpgradePhase("")
	for name, c := range map[string]struct {
		wanted string
		phase  v1alpha1.UpgradePhase
		move   upgradeAction
		reason string
	}{
		"without an upgrade":          {"2026.1", none, actionSync, ""},
		"at once with the release":    {"2026.2", none, actionHold, v1alpha1.ReasonUpgradePathInvalid},
		"while the schema is changed": {"2026.2", v1alpha1.UpgradePhaseExpanding, actionHold, v1alpha1.ReasonUpgradeTargetChanged},
		"while the workloads roll":    {"2026.2", v1alpha1.UpgradePhaseRollingUpdate, actionHold, v1alpha1.ReasonUpgradeTargetChanged},
		"with an abort":               {"2026.1", v1alpha1.UpgradePhaseRollingUpdate, actionAbort, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := upgradeState{installed: "2026.1", wanted: c.wanted, phase: c.phase, migratedDatabase: "one:3306/cinder", database: "other:3306/cinder"}
			if c.phase != none {
				s.target = "2026.2"
			}
			got := decideUpgrade(s)
			if got.action != c.move || got.reason != c.reason {
				t.Errorf("got %+v, want %s %s", got, c.move, c.reason)
			}
			if c.reason != "" && !(strings.Contains(got.message, s.migratedDatabase) && strings.Contains(got.message, s.database)) {
				t.Errorf("the message %q does not name both databases", got.message)
			}
		})
	}
}
