// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package pass has the state of one reconcile of a Cinder, and what all steps do with it: apply
// children, set conditions and queue events. The packages deployments, jobs, inputs and livepods build on it.
//
// A step reads the spec and the Facts of earlier steps. It never writes the status to the API server.
// While the Cinder is paused, Apply, DeleteChild and Digest change nothing, so that the steps of the
// credentials can run.
package pass
