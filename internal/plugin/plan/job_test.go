// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/internal/plugin/cli"
)

// TestMain runs the command if the program has the name of the plugin.
func TestMain(m *testing.M) {
	if filepath.Base(os.Args[0]) != "kubectl-cinder" {
		os.Exit(m.Run())
	}
	env := cli.New(genericiooptions.IOStreams{In: os.Stdin, Out: os.Stdout, ErrOut: os.Stderr})
	env.ClustersNamespace = "c5c3-clusters"
	cmd := NewCommand(env)
	cmd.SetArgs(os.Args[2:])
	os.Exit(cli.ExitCode(cmd.Execute()))
}

// mockGH answers as GitHub does for the statuses of a commit.
const mockGH = `#!/bin/sh
state=failure
case "$2" in */commits/"$(git rev-parse applied 2>/dev/null)"/status*) state=success ;; esac
echo '{"statuses": [{"context": "lint", "state": "success"}, {"context": "kustomization/cinder-sites/0a1b2c3d", "state": "'$state'"}]}'
`

// The first commit names a successor, and the pull request moves the Cinder.
func TestSampleJob_ComparesWithTheAppliedCommit(t *testing.T) {
	var workflow struct {
		Env  map[string]string
		Jobs map[string]struct{ Steps []struct{ Name, Run string } }
	}
	text, err := os.ReadFile(filepath.Join(sample, "github-plan.yaml"))
	if err == nil {
		err = yaml.Unmarshal(text, &workflow)
	}
	self, errSelf := os.Executable()
	if err != nil || errSelf != nil {
		t.Fatal(err, errSelf)
	}
	for tag, want := range map[string]string{
		"applied HEAD~2": "the Cinder is deleted, and its services stop",
		"applied HEAD~1": "the successor takes over its services",
		"other":          "No recent commit is marked as applied",
	} {
		t.Run(tag, func(t *testing.T) {
			repository, temp := t.TempDir(), t.TempDir()
			run := func(script string) {
				cmd := exec.CommandContext(t.Context(), "bash", "-e", "-c", script)
				cmd.Dir, cmd.Env = repository, []string{
					fmt.Sprintf("PATH=%s:%s", temp, os.Getenv("PATH")), "HOME=" + temp, "RUNNER_TEMP=" + temp, "APPLIED=" + workflow.Env["APPLIED"],
					"GITHUB_STEP_SUMMARY=" + filepath.Join(temp, "summary"), "GITHUB_REPOSITORY=storage/cinder-fleet",
				}
				if out, err := cmd.CombinedOutput(); err != nil {
					t.Fatalf("%v\n%s", err, out)
				}
			}
			write(t, temp, "gh", mockGH)
			write(t, repository, "rollout/rollout.yaml", rollout)
			run(`chmod +x "$HOME/gh"; ln -s '` + self + `' "$HOME/kubectl-cinder"; git init`)
			for _, site := range []string{region, edit(t, region, "# more", "successor: {namespace: other}"), moved(t)} {
				write(t, repository, "sites/site.yaml", site)
				run("git add .; git -c user.name=test -c user.email=test@example.org commit -m edit")
			}
			run("git tag " + tag)
			for _, step := range workflow.Jobs["plan"].Steps {
				if step.Name == "Plan" {
					run(step.Run)
				}
			}
			if summary, err := os.ReadFile(filepath.Join(temp, "summary")); !strings.Contains(string(summary), want) {
				t.Errorf("the summary lacks %q: %v\n%s", want, err, summary)
			}
		})
	}
}
