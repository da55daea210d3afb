// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package certificates forwards to the operator's internal package for the webhook certificate.
//
// Deprecated: The package is not part of the API and gets no new features.
package certificates
