// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"net"
	"os"
	"path/filepath"
	"testing"
)

// FreePort returns a port of 127.0.0.1 that no server uses and that no other test gets.
func FreePort(t testing.TB) string {
	t.Helper()
	_, port, err := net.SplitHostPort(freeAddress(t))
	if err != nil {
		t.Fatal(err)
	}
	return port
}

// KindStandIn returns environment variables that replace kind and docker by the scripts in
// test/e2e/tilt/testdata/bin, whose clusters are those of the lab. The scripts keep their state in
// folder, and the user's kubeconfig is the file "kubeconfig" there.
func (l *Lab) KindStandIn(t testing.TB, folder string) []string {
	t.Helper()
	assets := os.Getenv("KUBEBUILDER_ASSETS")
	if assets == "" {
		t.Fatal("KUBEBUILDER_ASSETS must name the folder of kubectl: run the test with make suite")
	}
	return []string{
		"PATH=" + l.Root("test", "e2e", "tilt", "testdata", "bin") + ":" + assets + ":" + os.Getenv("PATH"),
		"LAB_DIR=" + l.dir, "STAND_IN_DIR=" + folder,
		"KUBECONFIG=" + filepath.Join(folder, "kubeconfig"), "KUBECACHEDIR=" + filepath.Join(folder, "cache"),
	}
}
