// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package audit implements "kubectl cinder audit".
//
// It runs the program of pods/plugin in temporary Jobs beside the Cinder: one for each backend on Ceph or NFS, one
// for each backup target, and one for the checks that need only the database. The steps for a Cinder are:
//
//  1. parts.go chooses the Jobs, and notes what none of them can check.
//  2. workload.AuditPod makes the pod of each from the Deployment of its service, which exists also while the Cinder is stopped.
//  3. run.go reads a report from the termination message. The pod serves a longer one, which download.go gets
//     through the API server: the account of a registration cannot read logs.
//  4. findings.go turns the facts of the reports into messages and commands.
package audit
