// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"encoding/json"
	"maps"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/workload"
)

func TestBackupTest_GetsOnlyTheDataPathOfItsBackend(t *testing.T) {
	c, f := nfs()
	nodes := map[string]string{"zone": "a"}
	own, twin := rendertest.Backend(rendertest.RBDBackend("own"), "own-secret", "a2V5"), rendertest.Backend(rendertest.RBDBackend("twin"), "twin-secret", "b3RoZXI=")
	own.Deployment = &v1alpha1.BackendDeploymentSpec{NodeSelector: nodes}
	f.Backends = append(f.Backends, own, twin)
	pod := workload.BackupTest{Host: "cinder", Target: "nfs-backups", Backends: []render.Backend{own, twin}}.Job(c, f, "key").Spec.Template.Spec
	text, err := json.Marshal(pod)
	if err != nil {
		t.Fatal(err)
	}
	for part, want := range map[string]int{
		"own-secret": 1, "OS_KEYSTONE_AUTHTOKEN__PASSWORD": 1,
		// The key of the twin has the same path, so the test must not open its volumes.
		"rbd_pool": 1, "twin-secret": 0,
		workload.NFSDriver: 0, "cinder-backup-nfs-backups": 0, "OS_DATABASE__CONNECTION": 0, "TRANSPORT_URL": 0,
	} {
		if got := strings.Count(string(text), part); got != want {
			t.Errorf("the pod has %s %d times, want %d: %s", part, got, want, text)
		}
	}
	if !maps.Equal(pod.NodeSelector, nodes) {
		t.Errorf("the pod runs on %v", pod.NodeSelector)
	}
}
