// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import "testing"

func TestNoTwoProcessesGetOneAddress(t *testing.T) {
	seen := map[string]bool{}
	for range 500 {
		address := freeAddress(t)
		if seen[address] {
			t.Fatalf("%s was given twice", address)
		}
		seen[address] = true
	}
}
