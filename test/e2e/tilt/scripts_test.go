// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package tilt

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// The scripts start and restart replace the running operator by a new binary. Without a restart,
// the container ends with the operator.
func TestStartAndRestartScripts(t *testing.T) {
	folder := t.TempDir()
	if err := os.Mkdir(filepath.Join(folder, "new"), 0o755); err != nil {
		t.Fatal(err)
	}
	for _, script := range []string{"start", "restart"} {
		content, err := os.ReadFile(filepath.Join(repository, "hack", "tilt", script))
		if err != nil {
			t.Fatal(err)
		}
		write(t, filepath.Join(folder, script), string(content))
	}
	binary := filepath.Join(folder, "new/cinder-operator")
	// The first version replaces and restarts itself, as a live update would.
	write(t, binary, "#!/bin/sh\necho first $*\n"+
		"printf '#!/bin/sh\\necho second $*\\nexit 3\\n' >"+binary+"\n"+
		"until [ -s "+folder+"/pid ]; do sleep 0.01; done\n"+folder+"/restart\nexec sleep 60\n")

	out, err := exec.Command(filepath.Join(folder, "start"), "--leader-elect").Output()
	if code, ok := errors.AsType[*exec.ExitError](err); !ok || code.ExitCode() != 3 {
		t.Errorf("start ended with %v, want the exit code 3 of the second version", err)
	}
	if got := string(out); got != "first --leader-elect\nsecond --leader-elect\n" {
		t.Errorf("got %q", got)
	}
}
