// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package checks keeps the services from specs that would break them. A pass uses a Run in this order:
//
//  1. Wanted checks the objects that an edit changes, for change.Decide. Each needs its Secrets (inputs.go), an image with
//     the features that it uses (image.go), exports that keep their group (fs_group.go), and its data at the new place (data.go).
//     A backup target that goes must strand no backup (backups.go).
//  2. Begun does the same for the specs of the plan. These have usually passed already. The exceptions are a first
//     installation, a move during a stop, a move to a managed database, and new content of a Secret.
//     The steps then wait, or keep what the pods mount.
//  3. RunJobs deletes obsolete Jobs, and starts the missing ones (jobs.go). The first two calls only read.
//
// Takeover holds the first start on the database of another Cinder. One Job for each backend compares its names and finds its
// volumes. Then a last Job looks for volumes without a backend.
package checks
