// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package verify

import (
	"path/filepath"
	"strings"
	"testing"
)

var smallRepository = map[string]string{
	".gitignore": "_output\n",
	"go.mod":     "module c5c3.io/cinder-operator\n",
	"hack/levels.ini": `[groups]
gate = smoke
labs = one two
every-release = gate labs
[change]
a = one
a/b = two
[release]
a = soak
`,
	"Makefile": `smoke:
	@: go test -run '^TestPasses' ./test/e2e/a
one:
	@: go test -skip TestLost ./test/e2e/a
two:
	@test -z "$$BROKEN"
soak:
`,
	"hack/releases.txt": "# A comment.\nv1.0.0 abc\n",
	"CHANGELOG.md":      "## [Unreleased]\n## [1.0.0]\n",
	"test/e2e/a/a_test.go": "package a\nimport \"testing\"\n" +
		"func TestPasses(t *testing.T) { t.Log(`noise`) }\n" +
		"func TestFails(t *testing.T) { t.Run(`a`, func(t *testing.T) { t.Error(`the reason`) }) }\n" +
		"func TestCrashes(t *testing.T) { go panic(`the crash`); select {} }\n" +
		"func TestSkips(t *testing.T) { t.Skip() }\n",
}

// Each case is a shell script in a small repository. A "!" marks a command that must fail.
func TestSuiteScripts(t *testing.T) {
	hack, err := filepath.Abs("..")
	if err != nil {
		t.Fatal(err)
	}
	const prelude = `export PATH="$0:$PATH" CI=true LEAVE_OUT= CINDER_SEED= MAKEFLAGS= TEST_SUITE=one TEST_TIMES=_output
commit() { git add . && git -c user.name=a -c user.email=a@example.org commit -qm a; }
selected() { echo "[$(levels.py list "$1" HEAD | xargs)]"; }
tests() { timed.py go test -vet=off ./test/e2e/a -run "$1"; }
git init -q . && commit && mkdir -p a/b && `
	for _, c := range []struct{ name, script, want string }{
		{"the longest path selects", "touch a/b/c && selected change", "[two]"},
		{"an unknown folder selects all labs", "touch ab && selected change", "[one two]"},
		{"a moved file counts in both folders", "echo a >a/c && commit && git mv a/c a/b && selected change", "[one two]"},
		{"a unit test selects nothing", "touch a/a_test.go && selected change", "[]"},
		{"an unknown base fails", "! levels.py run change nowhere", "nowhere"},
		{"a release names the suites that it leaves out", "LEAVE_OUT=gate levels.py run release HEAD", "Not selected: soak"},
		{"a release has the soak of a changed folder", "touch a/c && selected release", "[smoke one two soak]"},
		{"a second run continues", "! BROKEN=1 levels.py run labs && echo second && levels.py run labs", "second\n== make two"},
		{"a changed file repeats all suites", "levels.py run labs && touch a/c && echo second && levels.py run labs", "second\n== make one"},
		{"a test without a level fails", "levels.py check && echo 'func TestLost(' >test/e2e/a/b_test.go && ! levels.py check", "TestLost in"},
		{"a lost test of the gate fails", "rm test/e2e/a/a_test.go && ! levels.py check", "the gate selects ^TestPasses"},

		{"a passed test has only its time", "tests Passes >log && ! grep noise log && grep ^ok log && cat _output/*", "one  test/e2e/a  TestPasses"},
		{"a failed test shows its output", "! tests Fails", "the reason"},
		{"a crash shows its output", "! tests Crashes", "the crash"},
		{"a failed build shows its output", "echo 'var _ = b' >>test/e2e/a/a_test.go && ! tests Passes", "undefined: b"},
		{"a skipped test fails in CI", "! tests 'Passes|Skips'", "one has left out TestSkips"},
		{"a run without tests fails in CI", "! tests Nothing", "one has left out all tests"},
		{"a named suite may be left out, but not fail", "export LEAVE_OUT='two one' && left-out.sh 77 && ! left-out.sh 1", "left out"},
		{"a suite may be left out outside CI", "CI= left-out.sh 77", "left out"},

		{
			"a closed version counts as a release",
			`cp "$0"/{release,go-env}.sh hack && echo '## [1.1.0]' >CHANGELOG.md && commit && bash hack/release.sh --list`, "v1.0.0 abc\nv1.1.0 ",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			repository := t.TempDir()
			for path, content := range smallRepository {
				write(t, filepath.Join(repository, path), []byte(content), 0o644)
			}
			if out, err := run(t, repository, "bash", "-c", prelude+c.script, hack); err != nil || !strings.Contains(out, c.want) {
				t.Errorf("want %q and no error, got %v:\n%s", c.want, err, out)
			}
		})
	}
}
