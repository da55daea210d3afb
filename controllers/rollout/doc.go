// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package rollout decides when the waiting change of a Cinder may begin, by the rules of CinderRollouts.
//
// The decision is the pure function decide. Its steps:
//
//  1. gather puts the Cinders into their waves (rule.go), each with its record from the last status (record.go).
//  2. obeyAnnotations applies an approval and a resume.
//  3. advance follows each Cinder through its change and its soak (progress.go).
//  4. countFailures stops the rollout, or lets it go on after a repair.
//  5. release lets changes begin, wave by wave (release.go).
//  6. report writes the next status (report.go).
//
// The controller stores that status with an optimistic lock. The Gate answers from a watch of the stored
// objects (watch.go), so a Cinder acts only on a release that the next leader finds too.
package rollout
