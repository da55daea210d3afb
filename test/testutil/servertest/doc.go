// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package servertest has HTTPS servers, certificates and hostile responses for tests.
package servertest
