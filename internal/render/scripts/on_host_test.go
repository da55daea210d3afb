// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// nsenter is a mock here, which prints its arguments.
func TestOnHost_RunsACommandWithTheGroupOfRoot(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "nsenter"), []byte("#!/bin/sh\necho \"$@\"\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), "sh", "-c", mounted(nil)["on-host"], "/commands/tgtadm", "--version")
	cmd.Env = []string{"PATH=" + dir}
	out, err := cmd.CombinedOutput()
	if want := " --setgid 0 -- tgtadm --version"; err != nil || !strings.Contains(string(out), want) {
		t.Errorf("nsenter gets %q (%v), want %q", out, err, want)
	}
}
