// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package restarts predicts which services a change of the specs restarts. It renders the pods before and
// after the change, and compares them by the rules of the controller.
//
// It reads no Secret and no ConfigMap. The name and the key stand for the content, so a reference to
// another Secret counts as a restart, even if that Secret has the same value.
package restarts
