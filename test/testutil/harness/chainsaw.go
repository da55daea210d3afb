// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"sigs.k8s.io/yaml"
)

// Chainsaw runs the Chainsaw test in a folder of test/corpus on the hub. The test fails unless every
// step has passed.
func (l *Lab) Chainsaw(t testing.TB, folder string, more ...string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 8*time.Minute)
	defer cancel()
	reports := t.TempDir()
	args := append([]string{
		"test", "--config", ".chainsaw.yaml", "--no-color", "--quiet", "--test-dir", folder,
		"--report-format", "JSON", "--report-path", reports, "--report-name", "report",
	}, more...)
	cmd := exec.CommandContext(ctx, Tool(t, "chainsaw"), args...)
	cmd.Dir = l.Root("test", "corpus")
	cmd.Env = append(os.Environ(), "KUBECONFIG="+l.Hub.Kubeconfig)
	cmd.WaitDelay = 5 * time.Second
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("chainsaw: %v\n%s", err, tail(out))
	}
	passed := passedSteps(t, filepath.Join(reports, "report.json"))
	for _, name := range steps(t, filepath.Join(cmd.Dir, folder, "chainsaw-test.yaml")) {
		if !passed[name] {
			t.Errorf("chainsaw did not run %s", name)
		}
	}
}

// passedSteps returns the passed steps of a report, as "TEST: STEP".
func passedSteps(t testing.TB, file string) map[string]bool {
	t.Helper()
	raw, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var report struct {
		Tests []struct {
			Name  string
			Steps []struct{ Name, Status string }
		}
	}
	if err := json.Unmarshal(raw, &report); err != nil {
		t.Fatal(err)
	}
	out := map[string]bool{}
	for _, test := range report.Tests {
		for _, s := range test.Steps {
			if s.Status == "passed" {
				out[test.Name+": "+s.Name] = true
			}
		}
	}
	return out
}

// steps returns the steps of a Chainsaw test, as "TEST: STEP".
func steps(t testing.TB, file string) []string {
	t.Helper()
	raw, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var test struct {
		Metadata struct{ Name string }
		Spec     struct{ Steps []struct{ Name string } }
	}
	if err := yaml.Unmarshal(raw, &test); err != nil || len(test.Spec.Steps) == 0 {
		t.Fatalf("%s has no steps: %v", file, err)
	}
	var out []string
	for _, s := range test.Spec.Steps {
		out = append(out, test.Metadata.Name+": "+s.Name)
	}
	return out
}

func tail(out []byte) []byte {
	const most = 24 << 10
	return out[max(0, len(out)-most):]
}
