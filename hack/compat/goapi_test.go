// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"strings"
	"testing"
)

func TestCompareGoAPI_RefusesBreaksAndAcceptsAdditions(t *testing.T) {
	const (
		everything = `import "io"
			const (Third = 1.0 / 3; Letter = 'a'; Text = "«"; Typed Mode = 2)
			type Mode int
			type hidden struct{ Promoted io.Reader }
			type Box[T comparable] struct{ *hidden; Value T; cache map[T]int }
			type Alias = Box[string]
			type Sealed interface{ io.Closer; seal() }
			func (b *Box[T]) Get(...int) (value T, ok bool) { return }
			func Map[T, U any](T, func(T) U) hidden { return hidden{} }
			var Err error`
		alias = `import "example.org/m/internal/%s"; type T = p.T`
	)
	// Each case is a package. An empty source means that the package does not exist.
	cases := []struct{ folder, released, now, want string }{
		{"unchanged", everything, everything, ""},
		{"additions", "type T struct{ A int }", "type T struct{ A, B int }; func (T) M() {}; func F() {}", ""},
		{"forward", "type Old struct{}", "type New struct{}; type Old = New", ""},
		{"package", "func F() {}", "", "removed"},
		{"function", "func F() {}", "func G() {}", "F: removed"},
		{"signature", "func F() {}", "func F(int) {}", "F: changed from func() to func(int)"},
		{"method", "type T int; func (T) M() {}", "type T int", "T.M: removed"},
		{"field", "type T struct{ A int }", "type T struct{}", "T.A: removed"},
		{"comparable", "type T struct{ a int }", "type T struct{ a []int }", "T: old is comparable, new is not"},
		{"interface", "type I interface{ A() }", "type I interface{ A(); B() }", "I.B: added"},
		{"constant", `const C = "a"`, `const C = "b"`, "C: value changed"},
		{"alias", alias, alias, ""},
		{"internal/alias", "type T struct{ A int }; func Unexposed() {}", "type T struct{}", "T.A: removed"},
		{"internal/private", "func F() {}", "", ""},
		{"test/helper", "func F() {}", "", ""},
	}
	var apis [2]*goAPI
	for i := range apis {
		files := map[string]string{"go.mod": "module example.org/m\n\ngo 1.26\n"}
		for _, tt := range cases {
			if source := []string{tt.released, tt.now}[i]; source != "" {
				files[tt.folder+"/p.go"] = "package p\n" + strings.ReplaceAll(source, "%s", tt.folder)
			}
		}
		var err error
		if apis[i], err = loadGoAPI(t.Context(), writeFiles(t, files)); err != nil {
			t.Fatal(err)
		}
	}
	breaks, err := compareGoAPI(apis[0].declarations(), apis[1])
	if err != nil {
		t.Fatal(err)
	}
	report, wanted := strings.Join(breaks, "\n"), 0
	for _, tt := range cases {
		if tt.want != "" {
			wanted++
			if line := "Go package " + tt.folder + ": " + tt.want; !strings.Contains(report, line) {
				t.Errorf("the report lacks %q", line)
			}
		}
	}
	if len(breaks) != wanted {
		t.Errorf("got %d breaks, want %d:\n%s", len(breaks), wanted, report)
	}
}
