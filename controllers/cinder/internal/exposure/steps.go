// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package exposure

import (
	"crypto/x509"

	"c5c3.io/cinder-operator/clusters"
)

// Steps are the steps of this package, for one pass.
type Steps struct {
	// OperatorNamespace is the namespace of the operator's pods, if it runs on the hub.
	OperatorNamespace string
	// ProbesDirectly reports whether the operator connects to the APIs of a cluster, and not through its API server.
	ProbesDirectly func(clusters.Target) bool

	// certificate is that of spec.api.tls, or nil. authority has its ca.crt, or is empty.
	certificate *x509.Certificate
	authority   string
	// certificateProblem says why the API keeps its last certificate, and routeTLSProblem why a Gateway cannot verify it.
	certificateProblem, routeTLSProblem string
}

// CertificateProblem says why the API keeps its last certificate; empty if it does not.
func (s *Steps) CertificateProblem() string { return s.certificateProblem }
