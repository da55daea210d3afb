// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package render_test

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/validation"

	"c5c3.io/cinder-operator/internal/render"
)

func TestZoneLabel_GivesEachZoneItsOwnValidNames(t *testing.T) {
	taken := map[string]string{}
	for _, zone := range []string{"", "az1", "AZ1", "az-1", "az--1", "az_1", "az.1", "az 1", "_", "-", "a_replica2", strings.Repeat("z", 254), strings.Repeat("z", 255)} {
		label := render.ZoneLabel(zone)
		if other, exists := taken[label]; exists {
			t.Errorf("the zones %q and %q have the label %q", other, zone, label)
		}
		taken[label] = zone
		host := render.BackupHost("cinder", zone)
		if got, own := render.BackupZoneOfHost("cinder", host); got != label || !own {
			t.Errorf("the host %q of zone %q gives the label %q, want %q", host, zone, got, label)
		}
		for _, r := range render.BackupReplica(strings.Repeat("c", 43), zone).All() {
			if problems := validation.IsDNS1123Label(r.Name()); len(problems) > 0 {
				t.Errorf("zone %q has the Deployment %q: %v", zone, r.Name(), problems)
			}
			if got, isBackup := render.BackupZoneOf(r.Component()); got != label || !isBackup {
				t.Errorf("the component %q of zone %q gives the label %q, want %q", r.Component(), zone, got, label)
			}
			if got := render.FirstHost(r.Host(host)); got != host {
				t.Errorf("a replica of %q has the first host %q", host, got)
			}
		}
	}
}
