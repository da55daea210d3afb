// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package jobs runs the Jobs of a Cinder. Its entry point is Run. A step uses it in this order:
//
//  1. Run creates the Job, or replaces an outdated one that does no work, and returns its phase.
//  2. Result.Describe says what the Job does, or why it has failed.
//  3. Report.Once counts the Job, and lets the step record one event about it.
//  4. Due says when an ended Job may run again.
//
// Read and delete a Job with Get and Delete, because the cluster may have removed it: see removed.go.
// Compare only EndTime with the operator's clock, because the cluster has its own: see clock.go.
package jobs
