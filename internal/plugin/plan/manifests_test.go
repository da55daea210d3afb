// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"fmt"
	"io"
	"maps"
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
		"UTF-16 with CRLF":      {"all.yaml": fromPowerShell},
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
	built := func(name, manifest string) string {
		write(t, folder, name+"/a.yaml", "apiVersion: example.org/v1\nkind: Settings\nmetadata: {name: a}\n"+manifest)
		return write(t, folder, name+"/kustomization.yaml", "resources: [a.yaml]")
	}
	doubling := "v0: &v0 [a, a]\n"
	for i := range 70 {
		doubling += fmt.Sprintf("v%d: &v%[1]d [*v%d, *v%[2]d]\n", i+1, i)
	}
	write(t, folder, "hidden/.sourceignore", "a.yaml\r\n")
	for _, c := range []struct {
		from      []string
		to, input string
		want      string
	}{
		{old, filepath.Join(folder, "absent"), "", "absent"},
		{old, filepath.Join(folder, "broken"), "", "build the kustomization"},
		{old, filepath.Join(folder, "crash"), "", "build the kustomization"},
		{old, built("circle", "spec: &a {b: {<<: *a}}"), "", "line 4: the alias *a is inside its own anchor"},
		{old, write(t, folder, "patch/kustomization.yaml", `patches: [{patch: "&a {b: *a}"}]`), "", "inside its own anchor"},
		{old, built("doubling", doubling), "", "may add at most"},
		{old, built("wide", "a: &a "+strings.Repeat("x", 400_000)+"\nb: ["+strings.Repeat("*a, ", 8000)+"]"), "", "may add at most"},
		{old, stdin, doubling, "may add at most"},
		{old, built("hidden", ""), "", "a .sourceignore hides it from Flux"},
		{old, built("repeated", "spec: {a: 1, a: 2}"), "", `"a" already defined`},
		{old, stdin, edit(t, region, "# more", "volumeTypes: []"), `the key "volumeTypes" is repeated`},
		{old, stdin, edit(t, region, "---\n", ""), "begin a new object with ---"},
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

func TestManifests_AFileThatAToolDoesNotRead(t *testing.T) {
	type files = map[string]string
	asJSON, err := yaml.YAMLToJSON([]byte(part(1)))
	if err != nil {
		t.Fatal(err)
	}
	const namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: region-1}}"
	flat, nested := files{"site/a.yaml": part(0), "site/b.yaml": part(1)}, files{"site/a.yaml": part(0), "site/storage/b.yaml": part(1)}
	plus := func(base files, name, text string) files {
		all := files{name: text}
		maps.Copy(all, base)
		return all
	}
	for name, c := range map[string]struct {
		before, after files
		code          int
		want          string
	}{
		"a move into a subfolder":     {flat, nested, 4, "kubectl and Argo CD do not read"},
		"a new file in a subfolder":   {flat, plus(flat, "site/more/c.yaml", part(2)), 3, "Warning:   CinderBackupBackend/s3: the manifest is in a subfolder"},
		"subfolders on both sides":    {nested, plus(nested, "site/more/c.yaml", part(2)), 3, "1 Cinder with a change\n"},
		"a Namespace in a subfolder":  {plus(flat, "site/n.yaml", namespace), plus(flat, "site/more/n.yaml", namespace), 4, "the manifest of the Namespace"},
		"JSON":                        {flat, files{"site/a.yaml": part(0), "site/b.json": string(asJSON)}, 4, "Flux does not read"},
		"the marker of Argo CD":       {flat, files{"site/a.yaml": part(0), "site/b.yaml": part(1) + "# " + argoMarker}, 4, "Argo CD does not read"},
		"an extension in capitals":    {flat, files{"site/a.yaml": part(0), "site/b.YAML": part(1)}, 4, "the backend is deleted"},
		".sourceignore":               {flat, plus(flat, "site/.sourceignore", "b.yaml"), 4, "what .sourceignore lists"},
		".sourceignore of the root":   {flat, plus(flat, ".sourceignore", "/site/\n!a.yaml"), 4, "the backend is deleted"},
		".sourceignore above the Git": {flat, plus(plus(flat, "site/.git", ""), ".sourceignore", "b.yaml"), 0, "without a change"},
		"a file without a kind":       {flat, plus(flat, "site/values.yaml", "replicas: 3"), 0, "values.yaml has a document without a kind"},
		"an object twice":             {flat, plus(flat, "site/c.yaml", join(namespace, namespace)), 0, "c.yaml repeats Namespace"},
		"files that Flux accepts":     {flat, plus(plus(flat, "site/c.yaml", "# nothing\n---\n{}"), "site/d.json", `{"a": 1}`), 0, "without a change\n\nThe plan cannot know"},
		"a repeated key is repaired":  {files{"site/a.yaml": edit(t, part(0), "# more", "cache: {servers: ['memcached.example.org:11211']}")}, files{"site/a.yaml": part(0)}, 0, ""},
	} {
		t.Run(name, func(t *testing.T) {
			site := func(all files) []string {
				folder := t.TempDir()
				for file, text := range all {
					write(t, folder, file, text)
				}
				return []string{filepath.Join(folder, "site")}
			}
			if out, err := execute(t, options{from: site(c.before), to: site(c.after)}, ""); cli.ExitCode(err) != c.code || !strings.Contains(out, c.want) {
				t.Errorf("got %d, %v, want %d and %q:\n%s", cli.ExitCode(err), err, c.code, c.want, out)
			}
		})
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
				_, err := readManifests(env, []string{site}, "default", true)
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
	out, err := execute(t, options{from: []string{os.DevNull}, to: []string{filepath.Join(sample, "sites"), filepath.Join(sample, "rollout")}}, "")
	if cli.ExitCode(err) != 3 || !strings.Contains(out, "the Cinder is new") {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestManifests_TheGitOpsSampleTakesBackupsOnCeph(t *testing.T) {
	fleet := t.TempDir()
	if err := os.CopyFS(fleet, os.DirFS(filepath.Join("..", "..", "..", "config", "samples", "gitops"))); err != nil {
		t.Fatal(err)
	}
	base, err := os.ReadFile(filepath.Join(fleet, "base", "cinder.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	before, _, _ := strings.Cut(strings.Replace(string(base), "s3-backups", "ceph-backups", 1), "  type: S3")
	write(t, filepath.Join(fleet, "base"), "cinder.yaml", before+
		"  type: RBD\n  rbd: {pool: backups, user: backup, monitors: [192.0.2.21], networks: [192.0.2.0/24], keySecretRef: {name: ceph-backup}}\n")
	out, err := execute(t, options{from: []string{os.DevNull}, to: []string{filepath.Join(fleet, "sites")}}, "")
	if cli.ExitCode(err) != 3 {
		t.Errorf("%v\n%s", err, out)
	}
}

// Sites that share a namespace of the hub need a suffix, which must also reach the references between the objects.
func TestManifests_TheBaseOfTheSampleTakesANameSuffix(t *testing.T) {
	site := t.TempDir()
	if err := os.CopyFS(filepath.Join(site, "base"), os.DirFS(filepath.Join(sample, "base"))); err != nil {
		t.Fatal(err)
	}
	write(t, site, "kustomization.yaml", "{resources: [base], nameSuffix: -a}")
	out, err := execute(t, options{from: []string{os.DevNull}, to: []string{site}}, "")
	if cli.ExitCode(err) != 3 || !strings.HasPrefix(out, "Plan: 1 Cinder with a change\n") {
		t.Errorf("%v\n%s", err, out)
	}
}
