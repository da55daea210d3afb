// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package stop implements "kubectl cinder stop" and "kubectl cinder start".
package stop
