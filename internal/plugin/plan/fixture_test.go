// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/cli-runtime/pkg/genericiooptions"

	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/output"
	"c5c3.io/cinder-operator/internal/preview"
)

var (
	//go:embed testdata/region.yaml
	region string
	//go:embed testdata/rollout.yaml
	rollout string
)

var sample = filepath.Join("..", "..", "..", "config", "samples", "gitops")

// moved returns the successor of the region.
func moved(t testing.TB) string {
	return edit(t, region, "namespace: region-1", "namespace: other", "# more", "targetNamespace: region-1")
}

func join(documents ...string) string { return strings.Join(documents, "\n---\n") }

// part returns one object of the region: the Cinder, the backend or the backup target.
func part(i int) string { return strings.Split(region, "---\n")[i] }

func fleet(regions int) string {
	documents := []string{rollout}
	for i := range regions {
		documents = append(documents, strings.ReplaceAll(region, "region-1", fmt.Sprintf("region-%d", i+1)))
	}
	return join(documents...)
}

// edit replaces each first text of the pairs with the second one.
func edit(t testing.TB, text string, pairs ...string) string {
	t.Helper()
	for i := 0; i < len(pairs); i += 2 {
		if !strings.Contains(text, pairs[i]) {
			t.Fatalf("the manifests lack %q", pairs[i])
		}
		text = strings.ReplaceAll(text, pairs[i], pairs[i+1])
	}
	return text
}

func write(t testing.TB, folder, name, text string) string {
	t.Helper()
	path := filepath.Join(folder, name)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// execute runs the command on a Monday. A kubeconfig that is read fails the command.
func execute(t testing.TB, o options, input string) (out string, err error) {
	t.Helper()
	t.Setenv("KUBECONFIG", write(t, t.TempDir(), "kubeconfig", "{"))
	var buffer bytes.Buffer
	o.now = func() time.Time { return time.Date(2026, 1, 5, 12, 0, 0, 0, time.UTC) }
	env := cli.New(genericiooptions.IOStreams{In: strings.NewReader(input), Out: &buffer, ErrOut: &buffer})
	env.ClustersNamespace = "c5c3-clusters"
	err = o.run(t.Context(), env)
	return buffer.String(), err
}

// between returns the plan from one text to another, and the exit code.
func between(t testing.TB, before, after string, format output.Format) (string, int) {
	t.Helper()
	out, err := execute(t, options{from: []string{write(t, t.TempDir(), "old.yaml", before)}, to: []string{stdin}, format: format}, after)
	if cli.ExitCode(err) == cli.ExitFailed {
		t.Fatal(err)
	}
	return out, cli.ExitCode(err)
}

func planBetween(t *testing.T, before, after string) (plan preview.Plan, code int) {
	t.Helper()
	out, code := between(t, before, after, output.JSON)
	if err := json.Unmarshal([]byte(out), &plan); err != nil {
		t.Fatal(err)
	}
	return plan, code
}
