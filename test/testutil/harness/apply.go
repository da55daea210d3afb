// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"path/filepath"
	"testing"
)

// ApplySample applies a file of config/samples without changes. It has no cleanup, so the test must
// delete the objects on the hub.
func (c *Cluster) ApplySample(t testing.TB, file string) {
	t.Helper()
	if err := c.applyFile(t.Context(), filepath.Join(c.lab.root, "config", "samples", file)); err != nil {
		t.Fatal(err)
	}
}
