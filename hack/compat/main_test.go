// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func writeFiles(t *testing.T, files map[string]string) (root string) {
	t.Helper()
	root = t.TempDir()
	for name, content := range files {
		path := filepath.Join(root, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o750), os.WriteFile(path, []byte(content), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

// wantError fails unless err contains want. An empty want means no error.
func wantError(t *testing.T, err error, want string) {
	t.Helper()
	if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
		t.Errorf("got error %v, want %q", err, want)
	}
}

// sample is a small repository. The file "flags" stands for the output of print_flags.go.txt.
var sample = map[string]string{
	"flags": "command plugin status\ncommand plugin status --output\tstring\ncommand plugin status -o\t--output",

	"cmd/cinder-operator/testdata/metrics.golden": "| `passes_total` | counter | `cluster`, `result` | Passes of a `Cinder`. |\n",

	"charts/operator/values.yaml": "image: {tag: latest}\nreplicas: 2\n",
	"charts/operator/values.schema.json": `{"additionalProperties": false, "properties": {
		"replicas": {"type": ["integer", "string"]},
		"affinity": {"type": "object", "title": "open"},
		"level": {"anyOf": [{"enum": ["debug"]}, {"pattern": "^[0-9]$"}]},
		"limits": {"additionalProperties": {"$ref": "#/definitions/limit"}}},
		"definitions": {"limit": {"maxLength": 9}}}`,

	"config/crd/example.org_things.yaml": `
metadata: {name: things.example.org}
spec:
  scope: Namespaced
  names: {kind: Thing, shortNames: [th]}
  versions:
  - name: v1
    served: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        description: A thing.
        required: [mode]
        x-kubernetes-validations: [{rule: has(self.size), message: set size}]
        properties:
          description: {type: boolean}
          mode: {type: string, enum: [A, B]}
          size: {type: integer, minimum: 1, maximum: 10, default: 3}
          host: {pattern: "^[a-z]+$", nullable: true}
          ports: {type: array, items: {format: int64}}
          raw: {x-kubernetes-preserve-unknown-fields: true}
`,
}

// sampleTree reads the sample after it has replaced a text that occurs once.
func sampleTree(t *testing.T, from, to string) *tree {
	t.Helper()
	files, found := map[string]string{}, 0
	for name, content := range sample {
		files[name] = strings.Replace(content, from, to, 1)
		found += strings.Count(content, from)
	}
	if from != "" && found != 1 {
		t.Fatalf("the sample contains %q %d times", from, found)
	}
	root, tr := writeFiles(t, files), &tree{names: names{}, schemas: map[string]schema{}}
	tr.names.addLines(strings.Split(files["flags"], "\n"))
	if err := errors.Join(tr.readMetrics(root), tr.readCRDs(root), tr.readCharts(root)); err != nil {
		t.Fatal(err)
	}
	return tr
}

// releasedSample returns a repository in which the sample is the release v1.0.0.
func releasedSample(t *testing.T, releases, exceptions string) string {
	t.Helper()
	root := writeFiles(t, map[string]string{releasesFile: "v0.1.0 aaa\nv1.0.0 bbb\n" + releases, exceptionsFile: exceptions})
	if err := sampleTree(t, "", "").record(filepath.Join(root, baselines, "v1.0.0")); err != nil {
		t.Fatal(err)
	}
	return root
}

func TestCheck_RefusesBreaksAndAcceptsAdditions(t *testing.T) {
	root := releasedSample(t, "", "")
	for _, tt := range []struct{ name, from, to, want string }{
		{"no change", "", "", ""},

		{"command removed", "command plugin status\n", "", "v1.0.0: command plugin status: removed"},
		{"flag renamed", "--output\tstring", "--format\tstring", "status --output: removed"},
		{"flag type", "\tstring", "\tbool", "--output: changed from string to bool"},
		{"shorthand moved", "\t--output", "\t--other", "-o: changed from --output to --other"},
		{"flag added", "\tstring", "\tstring\ncommand plugin status --wide\tbool", ""},

		{"metric renamed", "passes_total", "runs_total", "metric passes_total: removed"},
		{"metric type", "counter", "gauge", "changed from counter to gauge"},
		{"label removed", ", `result`", "", "label result: removed"},
		{"label added", "`result`", "`result`, `kind`", ""},
		{"help text", "`Cinder`", "resource", ""},

		{"CRD renamed", "things.example.org", "items.example.org", "CRD things.example.org v1: removed"},
		{"scope", "Namespaced", "Cluster", "scope: changed from Namespaced to Cluster"},
		{"kind", "kind: Thing", "kind: Item", "kind: changed from Thing to Item"},
		{"short name removed", "[th]", "[]", "shortNames th: removed"},
		{"short name added", "[th]", "[t, th]", ""},
		{"version not served", "served: true", "served: false", "v1: removed"},
		{"subresource removed", "{status: {}}", "{}", "subresource status: removed"},
		{"description removed", "description: A thing.", "", ""},
		{"field removed", "description: {type: boolean}", "", "v1 .description: removed"},
		{"field added", "  raw:", "  extra: {type: string, default: a, x-kubernetes-validations: [{rule: 'false'}]}\n          raw:", ""},
		{"field required", "[mode]", "[mode, size]", "v1 .: field size became required"},
		{"field optional", "[mode]", "[]", ""},
		{"field type", "type: integer", "type: string", `.size: type changed from "integer" to "string"`},
		{"enum narrower", "[A, B]", "[A]", ".mode: enum changed"},
		{"enum wider", "[A, B]", "[A, B, C]", ""},
		{"minimum raised", "minimum: 1", "minimum: 2", ".size: minimum changed from 1 to 2"},
		{"maximum lowered", "maximum: 10", "maximum: 9", ".size: maximum changed from 10 to 9"},
		{"bounds wider", "minimum: 1, maximum: 10", "minimum: 0, maximum: 11", ""},
		{"bound exclusive", "maximum: 10", "maximum: 10, exclusiveMaximum: true", "exclusiveMaximum changed"},
		{"bound added", "type: array", "type: array, maxItems: 5", ".ports: maxItems changed from none to 5"},
		{"pattern changed", "[a-z]+", "[a-y]+", ".host: pattern changed"},
		{"pattern removed", `pattern: "^[a-z]+$", `, "", ""},
		{"null refused", ", nullable: true", "", ".host: nullable changed"},
		{"format of items", "int64", "int32", ".ports[]: format changed"},
		{"default changed", "default: 3", "default: 4", ".size: default changed from 3 to 4"},
		{"default removed", ", default: 3", "", ".size: default changed from 3 to none"},
		{"list type", "type: array", "type: array, x-kubernetes-list-type: set", "x-kubernetes-list-type changed"},
		{"default list type written", "type: array", "type: array, x-kubernetes-list-type: atomic", ""},
		{"unknown fields dropped", "{x-kubernetes-preserve-unknown-fields: true}", "{}", ".raw: x-kubernetes-preserve-unknown-fields changed"},
		{"unknown field typed", "fields: true}", "fields: true, properties: {a: {type: string}}}", ".raw.a: type changed"},
		{"rule changed", "has(self.size)", "has(self.host)", "v1 .: new or changed CEL rule: has(self.host)"},
		{"rule added", "nullable: true", "nullable: true, x-kubernetes-validations: [{rule: self == oldSelf}]", ".host: new or changed CEL rule"},
		{"rule removed", "{rule: has(self.size), message: set size}", "", ""},
		{"message of a rule", "set size", "size is missing", ""},

		{"value removed", "{tag: latest}", "{}", "chart operator value image.tag: removed"},
		{"value added", "{tag: latest}", "{tag: latest, digest: ''}", ""},
		{"value added to a closed object", `"replicas": {`, `"new": {"type": "string"}, "replicas": {`, ""},
		{"value of an open object typed", `"title": "open"`, `"properties": {"a": {"type": "string"}}`, ".affinity.a: type changed"},
		{"object closed", `"title": "open"`, `"additionalProperties": false`, ".affinity: additionalProperties changed from none to false"},
		{"object opened", `"additionalProperties": false, `, "", ""},
		{"fewer types", `["integer", "string"]`, `"integer"`, "chart operator .replicas: type changed"},
		{"alternative removed", `{"enum": ["debug"]}, `, "", ".level: anyOf changed"},
		{"alternative wider", `["debug"]`, `["debug", "info"]`, ""},
		{"definition stricter", `"maxLength": 9`, `"maxLength": 8`, ".limits.*: maxLength changed from 9 to 8"},
		{"unknown keyword", `"title": "open"`, `"dependencies": {"a": ["b"]}`, ".affinity: dependencies changed"},
	} {
		t.Run(tt.name, func(t *testing.T) { wantError(t, check(root, sampleTree(t, tt.from, tt.to)), tt.want) })
	}
}

func TestCheck_ExceptionsAndBaselines(t *testing.T) {
	const line = "v1.0.0: CRD things.example.org v1 .: new or changed CEL rule: true"
	for _, tt := range []struct{ name, releases, exceptions, want string }{
		{"an exception with a reason", "", "# comment\n" + line + " # accepts everything\n", ""},
		{"no exception", "", "", "copy its line to " + exceptionsFile},
		{"no reason", "", line + " # \n", "has no reason"},
		{"an exception for another rule", "", line + " || false # accepts everything\n", "matches no change"},
		{"a release without a baseline", "v1.1.0 ccc\n", "", "hack/verify/compatibility.sh record v1.1.0"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			wantError(t, check(releasedSample(t, tt.releases, tt.exceptions), sampleTree(t, "has(self.size)", "'true'")), tt.want)
		})
	}
}
