// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// These cases harm no node and no server, so they share one fleet. Each one has a new Cinder.
func TestSharedFleet(t *testing.T) {
	fleet := newFleet(t, oldestRelease, "radosgw", "glance", "tempest")
	used := false
	run := func(name string, test func(*fixture, *testing.T)) {
		t.Run(name, func(t *testing.T) {
			f := &fixture{lab: fleet.lab, target: fleet.target, cinder: &v1alpha1.Cinder{ObjectMeta: named("cinder")}}
			if used {
				f.removeCinder(t)
			}
			used = true
			defer showLogs(t, f.lab)
			test(f, t)
		})
	}
	run("takeover", (*fixture).takesOverACinder) // it needs empty pools
	run("drivers", (*fixture).runsBackendsOfTypeDriver)
	run("object storage", (*fixture).usesObjectStorage)
	run("defaults", (*fixture).isSafeByDefault)
	run("Tempest", (*fixture).servesTempest)
}

func (f *fixture) removeCinder(t *testing.T) {
	t.Helper()
	f.kubectl(t, "delete", "pod", "old-cinder", "--ignore-not-found")
	for _, kinds := range []string{"cinders", "cinderbackends,cinderbackupbackends"} {
		f.lab.Run(t, "kubectl", harness.HubName, "--", "delete", kinds, "--all", "--namespace", namespace)
	}
	f.kubectl(t, "delete", "pods", "--selector", "app.kubernetes.io/name=cinder")
	f.sql(t, "DROP DATABASE IF EXISTS cinder")
	for name := range strings.FieldsSeq(f.kubectl(t, "get", "configmaps", "--output=name")) {
		if strings.HasPrefix(name, "configmap/cinder-retained-") {
			f.kubectl(t, "delete", name)
		}
	}
}
