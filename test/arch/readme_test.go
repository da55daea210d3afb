// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package arch

import (
	"bytes"
	"os"
	"testing"
)

func TestReadme_HasAtMost100Lines(t *testing.T) {
	readme, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	if lines := bytes.Count(readme, []byte("\n")); lines > 100 {
		t.Errorf("README.md has %d lines, want at most 100: move details to a page in docs", lines)
	}
}
