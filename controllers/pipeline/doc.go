// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package pipeline runs the steps of a reconcile over one custom resource.
//
// The sequential steps run first. The pass ends at the first result that is not zero, and at an
// error of a step whose outcome later steps need. Then the parallel steps all run, each on its own
// copy of the resource. A step can also ask for another pass later without ending this one. The
// engine requeues after the shortest interval that was asked for. When a pass ends early, LogEarlyEnd
// logs the step and the cause at debug level.
//
// Steps set conditions and status fields in memory only. The controller writes the status once, at
// the end of every pass, and only if it differs from the stored one. Store makes sure that the next
// pass sees this write.
//
// The package knows nothing about Cinder.
package pipeline
