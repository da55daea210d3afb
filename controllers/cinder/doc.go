// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package cinder reconciles Cinder resources: it creates the children of a Cinder on the cluster
// that the Cinder names, reports their state in the status, and deletes them with the Cinder.
//
// This package has the table of steps (steps.go), the pass around it (reconcile.go, run_steps.go), the watches,
// the choice of the cluster (target.go) and deletion. Each step is in a package below internal.
// docs/contributing/the-controller.md names the file that decides each condition.
//
// A step reads the spec and the facts that earlier steps found, applies children through the pass, and
// reports through one condition. It never asks whether the cluster is the hub.
//
// A step ends the pass only if the steps after it must not run: while the cluster is unavailable,
// while credentials, configuration or the schema are missing, and during an upgrade until its own
// pods are replaced. For any other wait, the step sets its condition and a requeue interval,
// and the pass goes on.
//
// After the steps, observers update the conditions of those that did not run. The pass of a paused
// Cinder ends after the steps of the credentials, and writes nothing. For a stopped Cinder, package stop replaces all steps.
package cinder
