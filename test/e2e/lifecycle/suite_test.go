// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package lifecycle tests a Cinder and its children from the first deployment to the deletion,
// including drift, pauses, upgrades and the detaching of backends. It also updates the operator from
// the newest release to the version of the working tree.
package lifecycle

import (
	"flag"
	"fmt"
	"os"
	"testing"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

var lab *harness.Lab

func TestMain(m *testing.M) {
	// Without a logger, controller-runtime prints a warning with a stack trace.
	log.SetLogger(logr.Discard())
	// The cases of TestADeletedCinder run in parallel. They wait far more than they work.
	if err := flag.Set("test.parallel", "6"); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(harness.Main(m, harness.Options{Targets: 2}, &lab))
}
