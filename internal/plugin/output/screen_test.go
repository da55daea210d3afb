// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package output

import "testing"

func TestFit_CutsToTheTerminal(t *testing.T) {
	text := "first line\nsecond\nthird\n"
	if got := fit(text, 8, 3, false); len(got) != 2 || got[0] != "first l…" || got[1] != "second" {
		t.Errorf("got %q", got)
	}
	if got := fit(text, 8, 3, true); len(got) != 3 || got[0] != "first line" {
		t.Errorf("the last state is cut: %q", got)
	}
}
