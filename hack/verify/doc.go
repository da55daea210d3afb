// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package verify tests the scripts of "make verify", which are in the same folder.
package verify
