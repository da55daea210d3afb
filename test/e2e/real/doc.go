// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package real runs Cinder's own processes in containers on real nodes. The other suites have fake
// nodes, whose pods run nothing. docs/contributing/real-cinder.md describes the cases and their results.
//
// To work on one case, keep the environment between the runs:
//
//	make real-up
//	make e2e-life CINDER_E2E_RUNNING=$PWD/_output/lab TESTFLAGS='-run TestFleet/rollout'
//	make lab-down
//
// For `make e2e-shared-fleet`, start it with `make real-up EXTRA_IMAGES='2025.1 radosgw glance tempest'`. TEMPEST_TESTS is a
// regular expression that picks some of Tempest's tests. The takeover needs a new environment, and TestNova one with
// UNMANAGED=1 EXTRA_IMAGES='glance tempest compute'.
package real
