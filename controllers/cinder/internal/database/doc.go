// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package database manages the database of a Cinder. Its entry point is Steps:
//
//  1. Connect renders the Secret with the URL.
//  2. Migrate sets DatabaseReady. It creates the database and its user on a managed MariaDB (mariadb*.go). Then it
//     migrates the schema, or runs the next phase of an upgrade, as package upgrade decides. A backup comes before each
//     change of the schema (backup.go), and a check of the schema before the start of a stopped Cinder (start.go). While one of
//     its Jobs holds a change, the later steps keep serving the installed release (upgrade_hold.go).
//  3. Purge applies the CronJob that deletes old rows, and sets DBPurgeReady from its runs.
//
// LoadRelease and ReleaseRecord.Store surround all steps of a pass. They keep the installed release, the phase of an
// upgrade, the schema and a stop in a record beside the children. ReportLastBackup sets DBBackupReady at the end
// of a pass. Finalize runs when the Cinder is deleted.
package database
