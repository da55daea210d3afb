// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strings"
	"testing"

	cdx "github.com/CycloneDX/cyclonedx-go"
	"github.com/santhosh-tekuri/jsonschema/v6"
)

func TestWriteSBOM_HasValidLicences(t *testing.T) {
	content, err := sbomWith(t, `{"std": ["BSD-3-Clause"], "example.org/m": ["Apache-2.0", "MIT"]}`)
	if err != nil {
		t.Fatal(err)
	}
	var bom cdx.BOM
	if err := json.Unmarshal(content, &bom); err != nil {
		t.Fatal(err)
	}
	licences := map[string]*cdx.Licenses{}
	for _, c := range append(*bom.Components, *bom.Metadata.Component) {
		licences[c.Name] = c.Licenses
	}
	const want = `{"example.org/fork":[{"expression":"Apache-2.0 AND MIT"}],` +
		`"example.org/program":[{"license":{"id":"Apache-2.0"}}],"std":[{"license":{"id":"BSD-3-Clause"}}]}`
	if got, err := json.Marshal(licences); err != nil || string(got) != want {
		t.Errorf("the licences are %s (%v), want %s", got, err, want)
	}

	schema := schemaOf(t, bom.SpecVersion)
	if err := schema.Validate(parse(t, content)); err != nil {
		t.Error(err)
	}
	if schema.Validate(parse(t, bytes.ReplaceAll(content, []byte("BSD-3-Clause"), []byte("BSD")))) == nil {
		t.Error("the schema accepts an identifier that SPDX does not have")
	}
}

func TestWriteSBOM_RefusesAModuleWithoutALicence(t *testing.T) {
	if _, err := sbomWith(t, `{"std": ["BSD-3-Clause"]}`); err == nil || !strings.Contains(err.Error(), "example.org/m") {
		t.Errorf("the error is %v, want one that names the module", err)
	}
}

// sbomWith returns the SBOM of a program with one replaced module.
func sbomWith(t *testing.T, ids string) ([]byte, error) {
	t.Helper()
	licences, sbom := filepath.Join(t.TempDir(), "ids.json"), filepath.Join(t.TempDir(), "sbom.json")
	if err := os.WriteFile(licences, []byte(ids), 0o600); err != nil {
		t.Fatal(err)
	}
	info := &debug.BuildInfo{Path: "example.org/program", GoVersion: "go1.26.3", Deps: []*debug.Module{
		{Path: "example.org/m", Version: "v1.0.0", Replace: &debug.Module{Path: "example.org/fork", Version: "v1.0.1"}},
	}}
	if err := writeSBOM(sbom, program{info: info}, "v1.2.3", licences); err != nil {
		return nil, err
	}
	return os.ReadFile(sbom)
}

// schemaOf returns the JSON schema of CycloneDX, from the copy in its Go module.
func schemaOf(t *testing.T, version cdx.SpecVersion) *jsonschema.Schema {
	t.Helper()
	module, err := exec.CommandContext(t.Context(), "go", "list", "-m", "-f", "{{.Dir}}", "github.com/CycloneDX/cyclonedx-go").Output()
	if err != nil {
		t.Fatal(err)
	}
	// The module cannot resolve the schemas of signatures and algorithms. Our SBOM has neither.
	unresolved := regexp.MustCompile(`"\$ref":\s*"(jsf|cryptography)-`)
	const base = "http://cyclonedx.org/schema/" // an identifier: nothing is fetched
	name := "bom-" + version.String() + ".schema.json"
	compiler := jsonschema.NewCompiler()
	for _, file := range []string{name, "spdx.schema.json"} {
		content, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(module)), "schema", file))
		if err == nil {
			err = compiler.AddResource(base+file, parse(t, unresolved.ReplaceAllLiteral(content, []byte(`"$comment": "`))))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	schema, err := compiler.Compile(base + name)
	if err != nil {
		t.Fatal(err)
	}
	return schema
}

func parse(t *testing.T, content []byte) any {
	t.Helper()
	value, err := jsonschema.UnmarshalJSON(bytes.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	return value
}
