// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
)

// The commands of the shared lab have proxy variables; see runTests.
func TestProcesses_DoNotInheritAProxy(t *testing.T) {
	for _, pid := range pids(shared.status(t)) {
		environ, err := os.ReadFile(fmt.Sprintf("/proc/%d/environ", pid))
		if err != nil {
			t.Fatal(err)
		}
		for variable := range strings.SplitSeq(string(environ), "\x00") {
			if slices.Contains(shared.env, variable) {
				t.Errorf("process %d has %s", pid, variable)
			}
		}
	}
}
