// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import "testing"

// Report makes the fake reporters of a namespace report these faults, such as "full=nfs-a" or
// "stuck". test/lab/README.md lists them. A call without faults ends them. The hub sees a change
// at its next request, which takes up to 30 seconds.
func (c *Cluster) Report(t testing.TB, namespace string, faults ...string) {
	t.Helper()
	c.lab.Run(t, append([]string{"report", c.Name, "--namespace", namespace}, faults...)...)
}
