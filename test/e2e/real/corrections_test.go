// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// expectCorrections waits until the status has the corrections of the services, and all are active.
func (f *fixture) expectCorrections(t *testing.T) {
	t.Helper()
	want := map[string]string{
		"api": "early-refusals", "scheduler": "backup-zones", "backup": "restore",
		"volume-" + modelNFS: "nfs-format", "volume-" + modelCeph: "failed-backups",
	}
	harness.Eventually(t, timeout, "the status names the corrections", harness.Seldom(func(context.Context) error {
		all := f.status(t).Corrections
		if slices.ContainsFunc(all, func(c v1alpha1.CorrectionsStatus) bool { return len(c.Missing) > 0 }) {
			t.Fatalf("a correction is missing: %+v", all)
		}
		for service, name := range want {
			if !slices.ContainsFunc(all, func(c v1alpha1.CorrectionsStatus) bool {
				return slices.Contains(c.Services, service) && slices.Contains(c.Active, name)
			}) {
				return fmt.Errorf("%s lacks %s: %+v", service, name, all)
			}
		}
		return nil
	}))
}
