// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// declaredConstants returns the names of the API's string constants with a prefix, by value. It
// parses the source files, so that the result is complete.
func declaredConstants(t *testing.T, prefix string) map[string]string {
	t.Helper()
	files, err := filepath.Glob("../../../api/v1alpha1/*.go")
	if err != nil {
		t.Fatal(err)
	}
	out := map[string]string{}
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(n ast.Node) bool {
			spec, ok := n.(*ast.ValueSpec)
			if !ok {
				return true
			}
			for i, name := range spec.Names {
				if !strings.HasPrefix(name.Name, prefix) || i >= len(spec.Values) {
					continue
				}
				literal, ok := spec.Values[i].(*ast.BasicLit)
				if !ok || literal.Kind != token.STRING {
					t.Errorf("%s is not a string literal", name.Name)
					continue
				}
				value, err := strconv.Unquote(literal.Value)
				if err != nil {
					t.Fatal(err)
				}
				out[value] = name.Name
			}
			return true
		})
	}
	if len(out) < 10 {
		t.Fatalf("found only the constants %v with the prefix %s", out, prefix)
	}
	return out
}

func TestReasons_AllHaveATestCase(t *testing.T) {
	reasons, types := declaredConstants(t, "Reason"), declaredConstants(t, "Condition")
	inTable := map[string]bool{}
	seen := map[reasonRow]bool{}
	for _, r := range reasonTable {
		if seen[r] {
			t.Errorf("reasonTable has %s twice", r)
		}
		seen[r], inTable[r.reason], inTable[r.typ] = true, true, true
		if reasons[r.reason] == "" || types[r.typ] == "" {
			t.Errorf("%s has a reason or a type that the API does not declare", r)
		}
	}
	for _, names := range []map[string]string{reasons, types} {
		for value, name := range names {
			if !inTable[value] {
				t.Errorf("no row of reasonTable has %s, %q", name, value)
			}
		}
	}
}
