// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package preview says what a hub and its operator would do with a set of manifests. It reads no file and no cluster.
//
// Of takes these steps:
//
//  1. Each manifest passes the stages of an API server: the schema of its CRD (package crdschema), and the webhooks (admit.go).
//     The webhooks read the other objects from memory (namespace.go).
//  2. Package change predicts what the accepted objects do to each Cinder (cinder.go), and package placement finds its
//     wave (rollouts.go).
//  3. The plan lists the losses (losses.go, successors.go, registrations.go), the mistakes between objects (mistakes.go),
//     and the old and new values (values.go).
//
// Where kubectl, Flux and Argo CD differ, it reports the worst result: it sends manifests with server-side apply
// (empty_keys.go), and a deletion must be harmless before and after them.
//
// test/corpus compares step 1 with a real API server, and the table of restarts in controllers/cinder compares step 2 with the controller.
package preview
