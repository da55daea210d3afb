// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package pass has the state of one reconcile of a Cinder, and the tools that all steps share: they
// apply children, read inputs and pods, set conditions and queue events.
//
// A step reads the spec and the Facts of earlier steps. It never writes the status to the API server.
// While the Cinder is paused, Apply, DeleteChild and Digest change nothing, so that the steps of the
// credentials can run.
package pass
