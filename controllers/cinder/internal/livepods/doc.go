// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package livepods reads the pods and the events of a Cinder from the API server, and removes credentials from their messages.
package livepods
