// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificates

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"slices"
	"time"
)

// maxPreviousCAs limits how many old CAs stay in the webhook configurations.
const maxPreviousCAs = 4

var serverUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}

// parsePEM returns the certificates in PEM data. It skips all other blocks, because the API server
// rejects a caBundle that contains them.
func parsePEM(content []byte) (out []*x509.Certificate) {
	for block, rest := pem.Decode(content); block != nil; block, rest = pem.Decode(rest) {
		if cert, err := x509.ParseCertificate(block.Bytes); err == nil && block.Type == "CERTIFICATE" {
			out = append(out, cert)
		}
	}
	return out
}

// unexpired returns the certificates that have not expired, without duplicates.
func unexpired(certs []*x509.Certificate, now time.Time) (out []*x509.Certificate) {
	for _, cert := range certs {
		if now.Before(cert.NotAfter) && !slices.ContainsFunc(out, cert.Equal) {
			out = append(out, cert)
		}
	}
	return out
}

// encodePEM returns the certificates as PEM data.
func encodePEM(certs []*x509.Certificate) (out []byte) {
	for _, cert := range certs {
		out = append(out, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert.Raw})...)
	}
	return out
}

// signedBy reports whether a certificate is valid and one of the CAs signed it, directly or through
// the intermediate certificates in its chain.
func signedBy(cert *tls.Certificate, authorities []*x509.Certificate, now time.Time) bool {
	roots, intermediates := x509.NewCertPool(), x509.NewCertPool()
	for _, authority := range authorities {
		roots.AddCert(authority)
	}
	for _, der := range cert.Certificate[1:] {
		// Skip an unreadable intermediate certificate, as TLS clients do.
		if parsed, err := x509.ParseCertificate(der); err == nil {
			intermediates.AddCert(parsed)
		}
	}
	_, err := cert.Leaf.Verify(x509.VerifyOptions{Roots: roots, Intermediates: intermediates, CurrentTime: now, KeyUsages: serverUsage})
	return err == nil
}
