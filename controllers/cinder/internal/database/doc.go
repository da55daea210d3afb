// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package database manages the database of a Cinder. Steps has three steps: Connect renders the Secret with the URL, Migrate sets
// DatabaseReady, and Purge sets DBPurgeReady. Begin with migrate in database.go. The states below are reasons of these conditions.
//
// # MariaDB
//
// With spec.database.clusterRef, the server comes first, and then its Database, User and Grant (mariadb*.go):
//
//	ClusterNotReady -> WaitingForDatabase -> the schema
//
// An unready server does not end the pass of an installed Cinder that has nothing to migrate. Finalize deletes the three objects with
// the Cinder. The data stays, and a ConfigMap beside it names its release (retained_release.go). The policy Delete drops it, unless it
// is shared, not migrated yet, or that of a former spec.
//
// # The schema
//
// status.schema says which image has migrated which database. If the spec has another one, the db-sync Job runs (sync.go). A first Job
// only accepts a schema that needs no migration. If it succeeds, the way back to the former image needs no Job.
//
//	DBSyncInProgress -> DatabaseSynced, or DBSyncFailed
//
// These states come before the migration:
//
//   - ImageCheck* and DataCheck*: the rare checks that run after the start of a change (package checks).
//   - DatabaseInUse: another Cinder has claimed a new database (package sharing), or sends heartbeats to it (heartbeats.go). A first start then also waits until the names
//     fit, and makes them immutable (takeover.go).
//   - SchemaEmpty, SchemaOlder, SchemaNewer: the database was lost or replaced, and the user must decide (schema_state.go).
//   - DBRestoreInProgress, SchemaCheckInProgress, SchemaCheckFailed: after a stop, a Job reads the schema first (start.go).
//
// # Upgrades
//
// Package upgrade decides whether one starts, continues, is held or is aborted. status.upgradePhase has its state (upgrade.go):
//
//	Expanding -> Migrating -> RollingUpdate -> Contracting -> no phase, and a last db-sync Job
//
// RollingUpdate is the work of the later steps, which call FinishRollingUpdate. Each other phase is one Job. Before the rollout,
// the later steps have the former specs (Pass.Next). An abort leaves the newer schema.
//
// # Backups
//
// With spec.dbBackup, each change of the schema waits for the last entry of status.dbBackups (backup.go):
//
//	requested -> DBBackupInProgress -> completed, cancelled, or DBBackupFailed
//
// A request, a completion and a cancellation each end the pass, so that they are stored before the next Job begins. ReportLastBackup
// sets DBBackupReady from the age of the newest backup.
//
// # The purge
//
// A CronJob deletes old rows (purge.go). It is DBPurgeScheduled or DBPurgeSuspended, and DBPurgeJobFailed while its last run has failed
// or a sidecar keeps one from ending.
//
// # The record
//
// The installed release, the phase, the schema, the backups and a stop cannot be observed again. LoadRelease and ReleaseRecord.Store
// surround all steps, and keep them in a ConfigMap beside the children, which survives the hub (release*.go).
package database
