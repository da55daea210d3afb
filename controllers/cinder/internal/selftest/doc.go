// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package selftest runs the test of "kubectl cinder test" for spec.volumeTest and for CinderRollouts, and sets the
// condition VolumeTestPassed. With spec.volumeTest, it also tests each backup target, and sets status.backupTests.
//
//  1. Prepare runs before the steps, so that they open the NetworkPolicy.
//  2. Run follows them, when the status says what is applied. It starts the Jobs, and shows their results.
//
// An ended Job is the memory: its key says what it has tested. A stop calls Interrupt instead.
package selftest
