// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package api tests everything that a user writes, installs or reads: the custom resources, the
// charts, and the commands of the documentation.
package api

import (
	"os"
	"testing"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// lab serves the tests of the custom resources and of the documentation. Commands of the
// documentation change roles and nodes there, so TestCharts starts a lab of its own.
var lab *harness.Lab

func TestMain(m *testing.M) {
	log.SetLogger(logr.Discard())
	os.Exit(harness.Main(m, harness.Options{Targets: 2}, &lab))
}
