// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificates

import "c5c3.io/cinder-operator/internal/certificates"

// Certificate serves the TLS certificate of the webhooks.
//
// Deprecated: Only the operator needs this type. It has no public replacement.
type Certificate = certificates.Certificate

// Options configure a Certificate.
//
// Deprecated: Only the operator needs this type. It has no public replacement.
type Options = certificates.Options

// Timing has the lifetimes and intervals of certificates.
//
// Deprecated: Only the operator needs this type. It has no public replacement.
type Timing = certificates.Timing

// New returns the Certificate of an installation.
//
// Deprecated: Only the operator needs this function. It has no public replacement.
func New(opts Options) (*Certificate, error) { return certificates.New(opts) }
