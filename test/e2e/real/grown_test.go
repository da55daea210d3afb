// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"fmt"
	"os"
	"testing"
)

const (
	// The numbers of volumes of a usual and of a large backend.
	usualSize, largeSize = 5_000, 50_000
	// grownPrefix begins the IDs that grow adds. These volumes and snapshots have no data.
	grownPrefix = "9404e000-"
)

// grow gives a backend the rows of a region with that many volumes. sql is f.sql or f.smallSQL.
func (f *fixture) grow(t *testing.T, sql func(*testing.T, string) string, backend string, size int) {
	t.Helper()
	script, err := os.ReadFile("testdata/grow.sql")
	must(t, err)
	model := f.createVolume(t, backend)
	// A command of the lab has a time limit.
	for count := 0; count < size; {
		count = min(count+usualSize, size)
		sql(t, fmt.Sprintf("USE cinder; SET @volumes = %d, @model = '%s';\n%s", count, model.id, script))
	}
	f.delete(t, model.resource)
}
