// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package orphans counts, on each target cluster, the children whose Cinder no longer exists on this hub.
// It never deletes them: they may be all that is left of a user's volumes.
package orphans
