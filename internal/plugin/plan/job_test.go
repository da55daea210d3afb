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

// mockGH answers as GitHub does for the statuses of a commit. An older Flux also reports a success while it waits for a dependency.
const mockGH = `#!/bin/sh
reason='dependency not ready'
case "$2" in */commits/"$(git rev-parse applied 2>/dev/null)"/status*) reason='reconciliation succeeded' ;; esac
echo '{"statuses": [{"context": "lint", "state": "success"}, {"context": "kustomization/cinder-sites/0a1b2c3d", "state": "success", "description": "'"$reason"'"}]}'
`

// The last of the three commits is the pull request.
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
	move := []string{region, edit(t, region, "# more", "successor: {namespace: other}"), moved(t)}
	protected, deleted := edit(t, region, "# more", "deletionProtection: true"), join(part(0), part(2))
	for name, c := range map[string]struct {
		commits   []string
		tag, want string
		code      int
	}{
		"two commits are one step":   {move, "applied HEAD~2", "the Cinder is deleted, and its services stop", 0},
		"the newest is applied":      {move, "applied HEAD~1", "the successor takes over its services", 0},
		"none is applied":            {move, "other", "No recent commit is marked as applied", 0},
		"a refusal from the newest":  {[]string{region, protected, deleted}, "applied HEAD~2", "the deletion is refused", 5},
		"a refusal from the applied": {[]string{protected, region, deleted}, "applied HEAD~2", "the deletion is refused", 5},
	} {
		t.Run(name, func(t *testing.T) {
			repository, temp := t.TempDir(), t.TempDir()
			run := func(script string, code int) {
				cmd := exec.CommandContext(t.Context(), "bash", "-e", "-c", script)
				cmd.Dir, cmd.Env = repository, []string{
					fmt.Sprintf("PATH=%s:%s", temp, os.Getenv("PATH")), "HOME=" + temp, "RUNNER_TEMP=" + temp, "APPLIED=" + workflow.Env["APPLIED"],
					"GITHUB_STEP_SUMMARY=" + filepath.Join(temp, "summary"), "GITHUB_REPOSITORY=storage/cinder-fleet",
				}
				if out, err := cmd.CombinedOutput(); cmd.ProcessState.ExitCode() != code {
					t.Fatalf("%v\n%s", err, out)
				}
			}
			write(t, temp, "gh", mockGH)
			write(t, repository, "rollout/rollout.yaml", rollout)
			run(`chmod +x "$HOME/gh"; ln -s '`+self+`' "$HOME/kubectl-cinder"; git init`, 0)
			for _, site := range c.commits {
				write(t, repository, "sites/site.yaml", site)
				run("git add .; git -c user.name=test -c user.email=test@example.org commit -m edit", 0)
			}
			run("git tag "+c.tag, 0)
			for _, step := range workflow.Jobs["plan"].Steps {
				if step.Name == "Plan" {
					run(step.Run, c.code)
				}
			}
			if summary, err := os.ReadFile(filepath.Join(temp, "summary")); !strings.Contains(string(summary), c.want) {
				t.Errorf("the summary lacks %q: %v\n%s", c.want, err, summary)
			}
		})
	}
}
