// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package cinder reconciles Cinder resources: it creates the children of a Cinder on the cluster
// that the Cinder names, reports their state in the status, and deletes them with the Cinder.
//
// A reconcile is a pipeline of sequential and parallel steps; steps.go has the table. A small step is
// one file that begins with step_. The others are in the packages backends, database and probes below
// internal. A step reads the spec and the facts that earlier steps found, applies children through the
// pass, and reports through exactly one condition. It never asks whether the cluster is the hub.
//
// A step ends the pass only if the steps after it must not run: while the cluster is unavailable,
// while credentials, configuration or the schema are missing, and during an upgrade until its own
// workload has rolled out. For any other wait, the step sets its condition and a requeue interval,
// and the pass goes on.
//
// After the steps, the conditions of those that did not run are updated from the children
// (observe.go). The pass of a paused Cinder ends after the steps of the credentials, and writes nothing.
package cinder
