// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package applynow implements "kubectl cinder apply-now", which lets a waiting change of one Cinder begin.
package applynow
