// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// make kind-up runs hack/kind.sh. This test replaces only kind and the container engine. The package
// test/e2e/tilt tests the commands rotate and upgrade, which are the same on the lab.
func (l chartLab) testKindScript(t *testing.T) {
	folder := t.TempDir()
	kind := func(args ...string) {
		t.Helper()
		script := exec.CommandContext(t.Context(), l.Root("hack", "kind.sh"), args...)
		script.Env = slices.Concat(os.Environ(), l.KindStandIn(t, folder), []string{"KIND_TARGETS=1"})
		if out, err := script.CombinedOutput(); err != nil {
			t.Fatalf("kind.sh %q: %v\n%s", args, err, out)
		}
	}
	for _, step := range []string{"clusters", "image", "hub"} {
		kind(step)
	}
	if err := l.Hub.MakeAccount(); err != nil {
		t.Fatal(err)
	}
	l.start(t)
	l.PoliciesAnswer(t)
	cinder := &v1alpha1.Cinder{Namespace: namespace, Name: "cinder-" + edge}
	registration := &corev1.Secret{Namespace: harness.ClustersNamespace, Name: edge}
	t.Cleanup(func() {
		for _, obj := range []client.Object{
			&v1alpha1.CinderBackend{Namespace: namespace, Name: "volumes-" + edge},
			&v1alpha1.CinderBackupBackend{Namespace: namespace, Name: "backups-" + edge},
			cinder, registration,
		} {
			l.Remove(t, obj)
		}
	})

	kind("up") // repeats the first three steps
	l.WaitReady(t, harness.ReadyTimeout, cinder)

	kind("stop", edge)
	kind("start", edge)
	kind("down")
	if left, _ := filepath.Glob(filepath.Join(folder, "*.cluster")); len(left) > 0 {
		t.Errorf("kind.sh down left the clusters %q", left)
	}
}
