// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package backups implements "kubectl cinder backups", which lists the proof that the backups of a fleet can be restored.
// It reads only the hub, with two requests for any number of Cinders.
package backups
