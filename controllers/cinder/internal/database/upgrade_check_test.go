// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func TestUpgradeCheck_SeverityBecomesAnEvent(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		output             string
		kind, reason, says string
	}{
		"clean":     {"cinder-status upgrade check exit 0\n", corev1.EventTypeNormal, "UpgradeCheckCompleted", "exited with 0"},
		"warnings":  {"cinder-status upgrade check exit 1\n", corev1.EventTypeWarning, "UpgradeCheckWarnings", "exited with 1"},
		"failed":    {"cinder-status upgrade check exit 2\n", corev1.EventTypeWarning, "UpgradeCheckWarnings", "a check failed"},
		"no pod":    {"", corev1.EventTypeNormal, "UpgradeCheckCompleted", "unavailable"},
		"no number": {"cinder-status upgrade check exit two", corev1.EventTypeNormal, "UpgradeCheckCompleted", "unavailable"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			kind, reason, note := upgradeCheckEvent("2026.2", c.output)
			if kind != c.kind || reason != c.reason || !strings.Contains(note, c.says) || !strings.Contains(note, "2026.2") {
				t.Errorf("got %s %s %q", kind, reason, note)
			}
		})
	}
}
