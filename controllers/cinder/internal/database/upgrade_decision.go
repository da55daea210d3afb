// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"fmt"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// upgradeState holds everything that decideUpgrade needs.
type upgradeState struct {
	// installed is the installed release; empty before the first installation.
	installed string
	// wanted is the release in the spec.
	wanted string
	// phase and target belong to the running upgrade; empty if there is none.
	phase  v1alpha1.UpgradePhase
	target string
	// mismatch says how the image tag differs from wanted; empty if it does not.
	mismatch string
	// migratedDatabase is the database that was migrated last; empty before the first migration.
	// database is the one in the spec.
	migratedDatabase, database string
}

// databaseChanged reports whether the spec names another database than the one that was migrated
// last.
func (s upgradeState) databaseChanged() bool {
	return s.migratedDatabase != "" && s.migratedDatabase != s.database
}

// upgradeAction is what the Database step does in a pass.
type upgradeAction string

const (
	// actionSync migrates the schema of the installed release if necessary.
	actionSync upgradeAction = "sync"
	// actionStart starts an upgrade to the wanted release.
	actionStart upgradeAction = "start"
	// actionContinue continues the phase in the status.
	actionContinue upgradeAction = "run"
	// actionHold waits until the user changes the spec.
	actionHold upgradeAction = "hold"
	// actionAbort aborts the running upgrade.
	actionAbort upgradeAction = "abort"
)

// upgradeDecision is an action, and for actionHold its reason and message.
type upgradeDecision struct {
	action          upgradeAction
	reason, message string
}

// decideUpgrade chooses the action from its argument alone. So a restarted operator continues where
// the status says.
func decideUpgrade(s upgradeState) upgradeDecision {
	running := s.phase != "" && s.installed != ""
	switch {
	case running && s.wanted == s.installed:
		// Check this before the image: the user may revert the two fields in any order.
		return upgradeDecision{action: actionAbort}
	case running && s.wanted != s.target:
		return upgradeDecision{actionHold, v1alpha1.ReasonUpgradeTargetChanged, fmt.Sprintf(
			"an upgrade from %s to %s runs and spec.openStackRelease says %s: set it to %s to continue, or to %s to abort",
			s.installed, s.target, s.wanted, s.target, s.installed)}
	case s.mismatch != "":
		return upgradeDecision{actionHold, v1alpha1.ReasonImageReleaseMismatch, s.mismatch}
	case running && s.databaseChanged():
		return upgradeDecision{actionHold, v1alpha1.ReasonUpgradeTargetChanged, fmt.Sprintf(
			"an upgrade from %s to %s runs on the database %s and spec.database names %s: revert it to continue, or spec.openStackRelease to %s to abort",
			s.installed, s.target, s.migratedDatabase, s.database, s.installed)}
	case running:
		return upgradeDecision{action: actionContinue}
	case s.installed == "" || s.installed == s.wanted:
		return upgradeDecision{action: actionSync}
	}
	if reason, message := v1alpha1.CheckUpgradePath(s.installed, s.wanted); reason != "" {
		return upgradeDecision{actionHold, reason, message}
	}
	if s.databaseChanged() {
		return upgradeDecision{actionHold, v1alpha1.ReasonUpgradePathInvalid, fmt.Sprintf(
			"spec.database (now %s) and the release were changed together; change one at a time: set spec.openStackRelease and spec.image back to %s and move the database first, or set spec.database back to %s and upgrade to %s first",
			s.database, s.installed, s.migratedDatabase, s.wanted)}
	}
	return upgradeDecision{action: actionStart}
}
