// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package harness runs the lab and the operator for the e2e suites. It starts one hub and some
// target clusters through the lab's command line, creates the operator's account on each cluster,
// and runs the operator as a process. It also reads the results from the clusters and from their
// audit logs.
//
// The tests of a package share the lab that Main starts. A test that changes the clusters themselves
// starts a lab of its own with Start.
package harness
