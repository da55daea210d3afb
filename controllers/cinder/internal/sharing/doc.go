// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package sharing finds Cinders that use the same database, virtual host or NFS export. Each Cinder stores
// hashes of its own in status.connections. A field index finds the other Cinders with the same hash. Hold keeps
// a Cinder from what another one uses, and Report warns those that share it nevertheless.
package sharing
