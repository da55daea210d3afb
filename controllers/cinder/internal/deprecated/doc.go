// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package deprecated has the types that programs can reach through the deprecated cinder.Facts. They
// are copies, so that package render can change. The controller does not use them.
package deprecated
