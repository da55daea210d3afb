// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importconf

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

const (
	inputs = "../../importer/testdata/"
	image  = " --image registry.example.org/openstack/cinder:2025.1"
)

// run imports into dir, unless the flags name other places.
func run(t *testing.T, dir, pattern, flags string) (string, error) {
	t.Helper()
	paths, err := filepath.Glob(inputs + pattern)
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	env := cli.New(genericiooptions.IOStreams{Out: &out, ErrOut: &out})
	root := &cobra.Command{SilenceErrors: true, SilenceUsage: true}
	env.AddFlags(root.PersistentFlags())
	root.AddCommand(NewCommand(env))
	root.SetArgs(append(strings.Fields("import -o "+dir+"/site --secrets "+dir+"/secrets.yaml "+flags), paths...))
	err = root.ExecuteContext(t.Context())
	return strings.NewReplacer(dir, "DIR", inputs, "").Replace(out.String()), err
}

func read(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// Each credential of the inputs contains s3cret.
func TestImport_WritesWhatAdmissionAccepts(t *testing.T) {
	for pattern, flags := range map[string]string{
		"kolla/*": "--host ctl1 --ceph-network 192.0.2.0/24 --cluster edge-3 -n edge-3 --target-namespace openstack", "helm": "", "ansible/*": "", "redhat/*": "",
	} {
		name := strings.TrimSuffix(pattern, "/*")
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			report, err := run(t, dir, pattern, flags+image)
			if err != nil {
				t.Errorf("%v\n%s", err, report)
			}
			public := report + "\n" + read(t, dir+"/site/cinder.yaml")
			if strings.Contains(public, "s3cret") {
				t.Errorf("a credential is in\n%s", public)
			}
			rendertest.Golden(t, name+".golden", public+"---\n"+read(t, dir+"/secrets.yaml"))
		})
	}
}

func TestImport_SaysWhatIsMissing(t *testing.T) {
	report, err := run(t, t.TempDir(), "kolla/*", "")
	_, problems, _ := strings.Cut(report, "Missing or refused:")
	for _, flag := range []string{"--image", "--release", "--host", "--ceph-network"} {
		if err == nil || !strings.Contains(problems, flag) {
			t.Errorf("the error is %v, and the report does not ask for %s:\n%s", err, flag, problems)
		}
	}
	if report, err = run(t, t.TempDir(), "helm", image+" --target-namespace other"); err == nil || !strings.Contains(report, "targetNamespace requires targetClusterRef") {
		t.Errorf("the error is %v, and the report lacks the refusal:\n%s", err, report)
	}
}

func TestImport_ProtectsTheFiles(t *testing.T) {
	dir := t.TempDir()
	for _, err := range []error{
		os.WriteFile(dir+"/secrets.yaml", nil, 0o644), // the command must replace this mode
		os.MkdirAll(dir+"/repository/.git", 0o700), os.Mkdir(dir+"/site", 0o700), os.Symlink("site", dir+"/link"),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	for flags, want := range map[string]string{
		"":                                 "add --overwrite",
		"--secrets " + dir + "/site/s":     "is inside",
		"--secrets " + dir + "/link/new/s": "is inside",
		"--overwrite --secrets " + dir:     "not a regular file",
		"-o " + dir + "/repository/sites/a --secrets " + dir + "/repository/s": "is inside",
	} {
		if _, err := run(t, dir, "helm", flags+image); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error is %v, want %q", flags, err, want)
		}
	}
	if _, err := run(t, dir, "helm", "--overwrite"+image); err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(dir + "/secrets.yaml"); err != nil || info.Mode() != 0o600 {
		t.Errorf("the file of the Secrets is %v, %v", info, err)
	}
}

func TestPrintList_SendsNoControlCharacter(t *testing.T) {
	var out strings.Builder
	if printList(&out, "Dropped", []string{"a\x1b[2J", "b"}); out.String() != "Dropped:\n  * a?[2J\n  * b\n\n" {
		t.Errorf("the list is %q", out.String())
	}
}
