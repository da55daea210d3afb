// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package database manages the database of a Cinder. Its entry point is Reconciler, which has three steps:
//
//  1. Connect renders the Secret with the URL.
//  2. Migrate creates the database and its user on a managed MariaDB (mariadb*.go). Then it migrates the
//     schema, or runs the next phase of an upgrade. The pure function in upgrade_decision.go chooses.
//  3. Purge applies the CronJob that deletes old rows, and reports its runs.
//
// WithReleaseRecord surrounds all steps of a pass. It keeps the installed release, the phase of an upgrade
// and the schema in a record beside the children. HoldOf says why an upgrade must not start.
// Finalize runs when the Cinder is deleted.
package database
