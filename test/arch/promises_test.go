// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package arch

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// namedTest is a link to a test: its name, and the file that it is in.
var namedTest = regexp.MustCompile("\\[`(Test\\w+)`\\]\\(([^)]+)\\)")

func TestSecurityModel_EachPromiseHasItsTests(t *testing.T) {
	const folder = "../../docs/concepts"
	page, err := os.ReadFile(filepath.Join(folder, "security.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, list, _ := strings.Cut(string(page), "\n1. ")
	list, _, _ = strings.Cut(list, "\n## ")
	promises := regexp.MustCompile(`\n\d\. `).Split(list, -1)
	if len(promises) != 5 {
		t.Fatalf("the page makes %d promises, want 5", len(promises))
	}
	for i, promise := range promises {
		tests := namedTest.FindAllStringSubmatch(promise, -1)
		if len(tests) == 0 {
			t.Errorf("promise %d names no test", i+1)
		}
		for _, test := range tests {
			source, err := os.ReadFile(filepath.Join(folder, test[2]))
			if err != nil || !strings.Contains(string(source), "\nfunc "+test[1]+"(") {
				t.Errorf("promise %d names %s, which is not in %s", i+1, test[1], test[2])
			}
		}
	}
}
