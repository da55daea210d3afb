// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package corpus

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// unreachable are messages of api/admission that no manifest can cause.
var unreachable = map[string]string{
	"can be added only with the value of cluster in spec.extraConfig of the Cinder, which is %q":           "it needs the Cinder of the backend; api/admission tests this rule",
	"can be added only with the value that is in effect, which is %q, because the volumes keep their zone": "the same",
	"name must not contain @ or #":          "API servers reject such a name before; api/admission tests this rule",
	"must have 1 to 16 items":               "the schemas reject such a list before; the rule is for a backup target without them",
	"must be a duration, such as 4h or 90m": "the schemas reject such a value before; the rule is for a stored one",
}

// Each message of a rule in api/admission needs a manifest that expects it. This test fails for a
// new rule without a manifest.
func TestCorpus_CoversEveryMessage(t *testing.T) {
	var expected strings.Builder
	for _, r := range slices.Concat(Rejections(t, schemaCorpora), Rejections(t, webhookCorpora)) {
		expected.WriteString(strings.Join(r.Expect, "\n") + "\n")
	}
	messages := messagesOf(t, filepath.Join("..", "..", "api", "admission"))
	if len(messages) < 50 {
		t.Fatalf("the test found only %d messages: %q", len(messages), messages)
	}
	for _, message := range messages {
		if unreachable[message] == "" && !pattern(message).MatchString(expected.String()) {
			t.Errorf("no manifest expects the message %q", message)
		}
	}
}

// verb matches a verb in a format of package fmt.
var verb = regexp.MustCompile(`%[a-z]|%%`)

// pattern returns a pattern for the texts of a format. An expectation may contain only the
// beginning of a message, so the pattern ignores a verb at the end of the format.
func pattern(format string) *regexp.Regexp {
	var parts []string
	for _, part := range verb.Split(format, -1) {
		parts = append(parts, regexp.QuoteMeta(part))
	}
	return regexp.MustCompile(strings.TrimSuffix(strings.Join(parts, ".*"), ".*"))
}

// messagesOf returns the messages in the source files of a folder: the strings in the arguments of
// functions that report violations.
func messagesOf(t *testing.T, folder string) []string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(folder, "*.go"))
	if err != nil {
		t.Fatal(err)
	}
	var out []string
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(parsed, func(n ast.Node) bool {
			call, ok := n.(*ast.CallExpr)
			if !ok {
				return true
			}
			fun, ok := call.Fun.(*ast.SelectorExpr)
			if !ok || (fun.Sel.Name != "invalid" && fun.Sel.Name != "Forbidden" && fun.Sel.Name != "Invalid") {
				return true
			}
			for _, argument := range call.Args[1:] {
				for _, text := range literals(argument) {
					if strings.Contains(text, " ") {
						out = append(out, text)
					}
				}
			}
			return true
		})
	}
	return out
}

// literals returns the strings in an expression.
func literals(e ast.Expr) []string {
	switch e := e.(type) {
	case *ast.BasicLit:
		if text, err := strconv.Unquote(e.Value); err == nil && e.Kind == token.STRING {
			return []string{text}
		}
	case *ast.BinaryExpr:
		return append(literals(e.X), literals(e.Y)...)
	}
	return nil
}
