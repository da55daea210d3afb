// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/redact"
)

func TestManifests_EachFormIsNoChange(t *testing.T) {
	var items []string
	for i := range 3 {
		item, err := yaml.YAMLToJSON([]byte(part(i)))
		if err != nil {
			t.Fatal(err)
		}
		items = append(items, string(item))
	}
	fromPowerShell, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(strings.ReplaceAll(region, "\n", "\r\n"))
	if err != nil {
		t.Fatal(err)
	}
	unnamed := edit(t, region, ", namespace: region-1", "")
	for name, files := range map[string]map[string]string{
		"a List":                {"all.json": `{"apiVersion": "v1", "kind": "List", "items": [` + strings.Join(items, ",") + `]}`},
		"a stream of JSON":      {"all.json": strings.Join(items, "\n")},
		"UTF-16 with CRLF":      {"all.YAML": fromPowerShell},
		"subfolders":            {"a.yml": part(0), "b/c.yaml": join(part(1), part(2)), "README.md": "a: b: c", ".git/x.yaml": "a: b: c"},
		"equal duplicates":      {"a.yaml": region, "b.yaml": part(1)},
		"other kinds and texts": {"a.yaml": join("", "# nothing", region, "replicas: 3", "- a", "{apiVersion: cinder.example.org/v1, kind: Cinder, metadata: {name: x}}")},
		"a kustomization":       {"site/kustomization.yaml": "{namespace: region-1, resources: [a.yaml]}", "site/a.yaml": unnamed, "site/unused.yaml": rollout},
	} {
		t.Run(name, func(t *testing.T) {
			folder := t.TempDir()
			for file, text := range files {
				write(t, folder, file, text)
			}
			if out, err := execute(t, options{from: []string{stdin}, to: []string{folder}}, region); err != nil || !strings.Contains(out, "1 Cinder without a change") {
				t.Errorf("%v\n%s", err, out)
			}
		})
	}
	t.Run("no namespace", func(t *testing.T) {
		if out, code := between(t, edit(t, region, "namespace: region-1", "namespace: default"), unnamed, ""); code != cli.ExitOK {
			t.Error(out)
		}
	})
}

// None of these may look like a deletion.
func TestManifests_Errors(t *testing.T) {
	folder := t.TempDir()
	old := []string{write(t, folder, "old.yaml", region)}
	write(t, folder, "broken/kustomization.yaml", "resources: [absent.yaml]")
	write(t, folder, "crash/kustomization.yaml", "replacements: [{sourceValue: x, targets: [null]}]")
	for _, c := range []struct {
		from      []string
		to, input string
		want      string
	}{
		{old, filepath.Join(folder, "absent"), "", "absent"},
		{old, filepath.Join(folder, "broken"), "", "build the kustomization"},
		{old, filepath.Join(folder, "crash"), "", "build the kustomization"},
		{old, stdin, join(region, "a: b: c"), "document 4 of the standard input"},
		{old, stdin, join(region, edit(t, part(1), "pool: volumes", "pool: other")), "CinderBackend region-1/rbd-a is also in the standard input"},
		{old, stdin, edit(t, region, "apiVersion: cinder.openstack.c5c3.io/v1alpha1", ""), "write cinder.openstack.c5c3.io/v1alpha1"},
		{old, stdin, edit(t, region, "{name: rbd-a, ", "{"), "metadata.name"},
		{[]string{stdin}, stdin, "", "only one path"},
		{[]string{t.TempDir()}, stdin, "", "the manifests have no Cinder"},
		{nil, stdin, region, "add --from"},
	} {
		_, err := execute(t, options{from: c.from, to: []string{c.to}}, c.input)
		if cli.ExitCode(err) != cli.ExitFailed || !strings.Contains(err.Error(), c.want) {
			t.Errorf("got %v, want an error with %q", err, c.want)
		}
	}
}

func TestManifests_AnErrorHasNoValueOfASecretGenerator(t *testing.T) {
	for name, generator := range map[string]string{
		"a literal without a key":     `{name: db, literals: [userKey=made-up, "made-up too", "pin=m-u"]}`,
		"an env file that is Latin-1": `{name: db, envs: [db.env]}`,
	} {
		for _, field := range []string{"resources", "components"} {
			t.Run(name+" in "+field, func(t *testing.T) {
				site := t.TempDir()
				kind := map[string]string{"resources": "Kustomization", "components": "Component"}[field]
				write(t, site, "kustomization.yaml", field+": [base]")
				write(t, site, "base/kustomization.yaml", "kind: "+kind+"\nsecretGenerator: ["+generator+"]")
				write(t, site, "base/db.env", "userKey=made-up\xe4\r\n")
				env := cli.New(genericiooptions.IOStreams{Out: io.Discard, ErrOut: io.Discard})
				_, err := readManifests(env, []string{site}, "default")
				if err == nil {
					t.Fatal("the kustomization was built")
				}
				// 109 97 100 101 is "made".
				if got := env.Filter.Clean(err.Error()); regexp.MustCompile(`made-up|m-u|109 97 100 101`).MatchString(got) || !strings.Contains(got, redact.Hidden) {
					t.Error(got)
				}
			})
		}
	}
}

func TestManifests_TheGitOpsSampleIsAccepted(t *testing.T) {
	sample := filepath.Join("..", "..", "..", "config", "samples", "gitops")
	out, err := execute(t, options{from: []string{os.DevNull}, to: []string{filepath.Join(sample, "sites"), filepath.Join(sample, "rollout")}}, "")
	if cli.ExitCode(err) != 3 || !strings.Contains(out, "the Cinder is new") {
		t.Errorf("%v\n%s", err, out)
	}
}

// Sites that share a namespace of the hub need a suffix, which must also reach the references between the objects.
func TestManifests_TheBaseOfTheSampleTakesANameSuffix(t *testing.T) {
	site := t.TempDir()
	if err := os.CopyFS(filepath.Join(site, "base"), os.DirFS(filepath.Join("..", "..", "..", "config", "samples", "gitops", "base"))); err != nil {
		t.Fatal(err)
	}
	write(t, site, "kustomization.yaml", "{resources: [base], nameSuffix: -a}")
	out, err := execute(t, options{from: []string{os.DevNull}, to: []string{site}}, "")
	if cli.ExitCode(err) != 3 || !strings.HasPrefix(out, "Plan: 1 Cinder with a change\n") {
		t.Errorf("%v\n%s", err, out)
	}
}
