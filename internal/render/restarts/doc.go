// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package restarts predicts which services a change of the specs restarts. It runs the assembly of the controller
// twice in memory, first with the earlier specs and then over its result, and compares the pod templates.
//
// It reads nothing from a cluster, and uses stand-ins instead. The name and the key stand for the content of a Secret
// or a ConfigMap, so a reference to another one counts as a restart, even if that has the same value. So does a
// value in the spec that replaces one from outside, such as the port of a MariaDB.
package restarts
