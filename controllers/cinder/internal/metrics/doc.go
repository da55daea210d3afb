// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package metrics exports the conditions of the Cinders (conditions.go), and what is wrong in the fleet and since when (state.go).
package metrics
