// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package image tests the operator's container image: it builds the archive as
// make image does, unpacks it, and runs the operator in it. No container engine
// is needed.
package image
