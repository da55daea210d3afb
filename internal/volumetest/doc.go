// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package volumetest reads the results of pods.VolumeTest and pods.BackupTest, for the plugin and the operator.
package volumetest
