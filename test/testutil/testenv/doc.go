// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package testenv is the kit for tests on real API servers: it starts and stops them, and waits for what they show.
//
// The tests of a package share their servers through Main, and a single test gets its own from Start. The binaries come from
// KUBEBUILDER_ASSETS, which "make test" and "make suite" set. Package harness is the kit for tests on the lab.
package testenv
