// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	_ "embed" // for print_flags.go.txt
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

// names maps each name that users depend on to what must stay the same about it, such as the type
// of a flag. The value is empty if the name only has to exist.
type names map[string]string

// addLines adds lines that have a tab between name and value.
func (n names) addLines(lines []string) {
	for _, line := range lines {
		name, value, _ := strings.Cut(line, "\t")
		n[name] = value
	}
}

func compareNames(released, now names) (breaks []string) {
	for _, name := range slices.Sorted(maps.Keys(released)) {
		if value, ok := now[name]; !ok {
			breaks = append(breaks, name+": removed")
		} else if value != released[name] {
			breaks = append(breaks, fmt.Sprintf("%s: changed from %s to %s", name, released[name], value))
		}
	}
	return breaks
}

//go:embed print_flags.go.txt
var printFlags []byte

// readFlags runs the operator with one more source file, which prints the flags of both programs.
// The help text is not enough: it hides the types, and the deprecated flags.
func (t *tree) readFlags(ctx context.Context, root string) error {
	folder, err := os.MkdirTemp("", "compat-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(folder)
	source, overlay := filepath.Join(folder, "print_flags.go"), filepath.Join(folder, "overlay.json")
	replace := toJSON(map[string]any{"Replace": map[string]any{"cmd/cinder-operator/print_flags.go": source}})
	if err := errors.Join(os.WriteFile(source, printFlags, 0o600), os.WriteFile(overlay, []byte(replace), 0o600)); err != nil {
		return err
	}
	out, err := runGo(ctx, root, "run", "-overlay", overlay, "./cmd/cinder-operator")
	if err != nil {
		return fmt.Errorf("list the flags with hack/compat/print_flags.go.txt: %w", err)
	}
	t.names.addLines(strings.Split(strings.TrimSpace(out), "\n"))
	return nil
}

var (
	metricRow   = regexp.MustCompile("^\\| `(\\w+)` \\| (\\w+) \\|([^|]*)\\|")
	metricLabel = regexp.MustCompile("`(\\w+)`")
)

// readMetrics reads the golden file that a test compares with the metrics of the running operator.
func (t *tree) readMetrics(root string) error {
	path := filepath.Join(root, "cmd/cinder-operator/testdata/metrics.golden")
	rows, err := readLines(path)
	for _, row := range rows {
		cells := metricRow.FindStringSubmatch(row)
		if cells == nil {
			return fmt.Errorf("%s: this row has no name, type and labels: %s", path, row)
		}
		t.names["metric "+cells[1]] = cells[2]
		for _, label := range metricLabel.FindAllStringSubmatch(cells[3], -1) {
			t.names["metric "+cells[1]+" label "+label[1]] = ""
		}
	}
	return err
}

// crd is the part of a CustomResourceDefinition that clients depend on.
type crd struct {
	Metadata struct{ Name string }
	Spec     struct {
		Scope    string
		Names    map[string]any
		Versions []struct {
			Name             string
			Served           bool
			Subresources     map[string]any
			SelectableFields []struct{ JSONPath string }
			Schema           struct{ OpenAPIV3Schema schema }
		}
	}
}

func (t *tree) readCRDs(root string) error {
	files, err := filepath.Glob(filepath.Join(root, "config/crd/*_*.yaml"))
	for _, file := range files {
		var c crd
		if err := readYAML(file, &c); err != nil {
			return err
		}
		subject := crdPrefix + c.Metadata.Name
		t.names[subject+" scope"] = c.Spec.Scope
		for key, value := range c.Spec.Names {
			if name, ok := value.(string); ok {
				t.names[subject+" "+key] = name
				continue
			}
			for _, name := range asList(value) {
				t.names[fmt.Sprint(subject, " ", key, " ", name)] = ""
			}
		}
		for _, v := range c.Spec.Versions {
			if !v.Served {
				continue
			}
			version := subject + " " + v.Name
			t.names[version] = "served"
			for name, settings := range v.Subresources {
				t.names[version+" subresource "+name] = toJSON(settings)
			}
			for _, field := range v.SelectableFields {
				t.names[version+" selectable field "+field.JSONPath] = ""
			}
			t.schemas[version] = withoutTexts(v.Schema.OpenAPIV3Schema)
		}
	}
	return err
}

func (t *tree) readCharts(root string) error {
	files, err := filepath.Glob(filepath.Join(root, "charts/*/values.yaml"))
	for _, file := range files {
		folder := filepath.Dir(file)
		var values, s schema
		if err := errors.Join(readYAML(file, &values), readYAML(filepath.Join(folder, "values.schema.json"), &s)); err != nil {
			return err
		}
		subject := "chart " + filepath.Base(folder)
		t.names.addKeys(subject+" value ", values)
		t.schemas[subject] = withoutTexts(s)
	}
	return err
}

func (n names) addKeys(prefix string, values map[string]any) {
	for key, value := range values {
		n[prefix+key] = ""
		n.addKeys(prefix+key+".", asSchema(value))
	}
}

func readYAML(path string, into any) error {
	content, err := readFile(path)
	if err != nil {
		return err
	}
	if err := yaml.Unmarshal(content, into); err != nil {
		return fmt.Errorf("parse %s: %w", path, err)
	}
	return nil
}
