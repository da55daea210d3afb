// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package backends runs the volume services and the backup services of a Cinder. Its entry point is
// Reconciler, which has four steps:
//
//  1. ConfigureBackends inspects the service of each CinderBackend: it renders its Secret, or reads what its pods mount (service.go).
//     The pure function in decision.go says what happens to it. Then it adds the backends of spec.migrateTo to each configuration (migration.go).
//  2. ConfigureBackupBackend chooses the CinderBackupBackend of each zone, and does the same for its service.
//  3. RunVolumeServices carries out the decisions. For a deleted backend, it counts the volumes
//     (usage.go), and removes the service from the database when there are none (detach.go).
//  4. RunBackupService applies or deletes the backup Deployments.
//
// Each replica of a service has its own Deployment (replicas.go). replica_decision.go says which one may change.
//
// An error of one backend does not keep a step from handling the others.
package backends
