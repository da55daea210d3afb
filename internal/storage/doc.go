// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package storage says what the storage of a CinderBackend or CinderBackupBackend needs. Each kind
// of storage has one file with its Driver, and drivers.go selects the Driver by spec.type. All
// other code works from the Plan that the Driver returns. The package is pure.
package storage
