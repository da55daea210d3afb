// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package annotations keeps the annotations with which users instruct the operator, such as that of a
// pause, on objects that Flux manages. It does the same for spec.stopped.
//
// Flux takes over the fields of each field manager whose name starts with "kubectl", and then removes
// those that are not in Git. The API server keeps a field while another manager has it. So the operator
// becomes a second manager of these annotations. It never changes a value, and a user's update or patch
// still removes the annotation.
//
// The package also writes the time at which the annotation abandon-children expires.
package annotations
