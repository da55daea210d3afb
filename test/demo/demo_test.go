// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestDemo_CindersBecomeReadyOnTheirTargets(t *testing.T) {
	dependOnSources(t)
	folder := t.TempDir()
	cmd := exec.CommandContext(t.Context(), "../../hack/demo.sh")
	cmd.Env = append(os.Environ(), "DEMO_ONCE=1", "LAB_DIR="+filepath.Join(folder, "lab"), "OPERATOR="+filepath.Join(folder, "cinder-operator"))
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("hack/demo.sh: %v\n%s", err, out)
	}
	for _, cinder := range []string{"cinder-edge-1", "cinder-edge-2"} {
		if !strings.Contains(string(out), "cinder/"+cinder+" is Ready") {
			t.Errorf("the demo does not show that %s is Ready:\n%s", cinder, out)
		}
	}
	if rows := regexp.MustCompile(`(?m)^volumes-edge-\d .* Up +\d+[GT]i +\d+$`).FindAll(out, -1); len(rows) != 2 {
		t.Errorf("the demo shows the service, the size and the fill level of %d backends, want 2:\n%s", len(rows), out)
	}
}

// dependOnSources lists the folders that the script reads. go test sees only what this process
// opens, and would otherwise use its cached result after a change.
func dependOnSources(t *testing.T) {
	t.Helper()
	for _, source := range []string{"go.mod", "api", "clusters", "cmd", "config", "controllers", "hack", "internal", "pods/src", "projection", "test/lab"} {
		if err := filepath.WalkDir(filepath.Join("../..", source), func(_ string, _ fs.DirEntry, err error) error { return err }); err != nil {
			t.Fatal(err)
		}
	}
}
