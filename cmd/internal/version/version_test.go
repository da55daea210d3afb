// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package version

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

const program = `package main

import "example.org/clone/version"

var set string

func main() { println(version.Of(set)) }
`

// Only the go command writes build information, so the test installs a small program from a Git repository.
func TestOf_ReturnsTheVersionOfAnInstalledProgram(t *testing.T) {
	clone, bin := t.TempDir(), t.TempDir()
	if err := os.CopyFS(filepath.Join(clone, "version"), os.DirFS(".")); err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{"go.mod": "module example.org/clone\n\ngo 1.24\n", "main.go": program} {
		if err := os.WriteFile(filepath.Join(clone, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	run := func(command string) string {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), "sh", "-c", command)
		cmd.Dir = clone
		cmd.Env = append(os.Environ(), "GOBIN="+bin, "GIT_CONFIG_GLOBAL="+os.DevNull)
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", command, err, out)
		}
		return strings.TrimSpace(string(out))
	}
	run("git init && git config user.name test && git config user.email test@example.org && git add . && git commit -m first")

	// Each case continues with the repository of the case before it.
	for _, tt := range []struct{ name, command, want string }{
		{"a commit without a tag", "go install -buildvcs=true .", `v0\.0\.0-\d{14}-[0-9a-f]{12}`},
		{"a tag", "git tag v1.2.3 && go install -buildvcs=true .", `v1\.2\.3`},
		{"uncommitted changes", "touch changed && go install -buildvcs=true .", `v1\.2\.3\+dirty`},
		{"a version in the build flags", "go install -buildvcs=true -ldflags=-X=main.set=v4.5.6 .", `v4\.5\.6`},
		{"no information from Git", "go install -buildvcs=false .", `devel`},
	} {
		run(tt.command)
		if got := run(`"$GOBIN/clone"`); !regexp.MustCompile("^" + tt.want + "$").MatchString(got) {
			t.Errorf("%s: the version is %q, want %s", tt.name, got, tt.want)
		}
	}
}
