// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package inputs reads what a Cinder names on the cluster of its children: the Secrets of users, and the objects of other operators.
package inputs
