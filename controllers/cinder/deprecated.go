// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

// Deps configure the Cinder controller.
//
// Deprecated: Use Options.
type Deps = Options
