// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package demo runs the script of "make demo": on each target of a lab, a Cinder becomes Ready.
package demo
