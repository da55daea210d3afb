// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package clusters tests the operator with target clusters: their registration, their outages and
// their identity, a second hub, and clusters or tenants that attack the operator.
package clusters

import (
	"os"
	"testing"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

var lab *harness.Lab

func TestMain(m *testing.M) { os.Exit(harness.Main(m, harness.Options{Targets: 2}, &lab)) }
