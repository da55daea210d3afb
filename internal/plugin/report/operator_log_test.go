// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
)

func TestLinesAbout_LeavesOutOtherTeams(t *testing.T) {
	s := &inspect.Subject{
		Cinder:         &v1alpha1.Cinder{Namespace: "a", Name: "cinder"},
		Backends:       []v1alpha1.CinderBackend{{Name: "nfs"}},
		BackupBackends: []v1alpha1.CinderBackupBackend{{Name: "s3"}},
	}
	s.Cinder.Spec.TargetClusterRef = &v1alpha1.TargetClusterRefSpec{Name: "edge-1"}
	for line, want := range map[string]bool{
		`{"kind":"Cinder","namespace":"a","name":"cinder","cluster":"edge-1"}`:       true,
		`{"kind":"CinderBackend","namespace":"a","name":"nfs"}`:                      true,
		`{"kind":"CinderBackupBackend","namespace":"a","name":"s3"}`:                 true,
		`{"kind":"TargetCluster","name":"edge-1","cluster":"edge-1"}`:                true,
		`{"logger":"clusters","msg":"Connected","cluster":"edge-1"}`:                 true,
		"INFO\tconsole\t" + `{"kind": "Cinder", "namespace": "a", "name": "cinder"}`: true,

		`{"kind":"Cinder","namespace":"b","name":"cinder","cluster":"edge-1"}`:     false,
		`{"kind":"Cinder","namespace":"a","name":"other"}`:                         false,
		`{"kind":"CinderBackend","namespace":"a","name":"cinder"}`:                 false,
		`{"logger":"clusters","msg":"Connected","cluster":"edge-2"}`:               false,
		`{"msg":"children whose Cinder is gone","cluster":"edge-1","first":"b/x"}`: false,
		`{"logger":"rollouts","message":"b/cinder has failed after a/cinder"}`:     false,
		`panic: b/cinder`: false,
	} {
		line = "2026-01-05T12:00:00.000000000Z " + line + "\n"
		if got := linesAbout(s, line); (got == line) != want {
			t.Errorf("of %q, the report has %q", line, got)
		}
	}
}
