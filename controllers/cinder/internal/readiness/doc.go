// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package readiness derives the conditions that describe children.
//
// A step sets its condition. But a step does not run while the Cinder is paused or being deleted, or when the pass ends before it.
// Its Observer then keeps the condition true to the children. Each Observer stands beside its step, and shares a Condition
// with it if the children have pods.
package readiness
