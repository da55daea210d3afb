// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package jobstatus reads the conditions of a Job, for the renderers, the controller and the plugin. A Job may be nil.
package jobstatus
