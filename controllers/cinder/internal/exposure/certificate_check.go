// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package exposure

import (
	"bytes"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
)

// apiCertificate is the content of the Secret of spec.api.tls. No probe verifies it, so only the checks of this
// file tell that clients would fail.
type apiCertificate struct {
	// leaf and top are the first and the last certificate of tls.crt.
	leaf, top *x509.Certificate
	// chain is tls.crt and authority is ca.crt, both as PEM. authority is empty for a public one.
	chain, authority string
	// data is that of the copy for the pods.
	data map[string][]byte
}

func parseAPICertificate(data map[string][]byte) (c apiCertificate, err error) {
	certificate, key := data[corev1.TLSCertKey], data[corev1.TLSPrivateKeyKey]
	pair, err := tls.X509KeyPair(certificate, key)
	if err != nil {
		return c, err
	}
	c.leaf = pair.Leaf
	if c.top, err = x509.ParseCertificate(pair.Certificate[len(pair.Certificate)-1]); err != nil {
		return c, err
	}
	if authority := data[v1alpha1.DefaultCABundleKey]; len(authority) > 0 {
		if c.authority, err = conf.CABundle(string(authority)); err != nil {
			return c, fmt.Errorf("the key %q: %w", v1alpha1.DefaultCABundleKey, err)
		}
	}
	c.chain, err = conf.CABundle(string(certificate))
	c.data = map[string][]byte{
		corev1.TLSCertKey: certificate, corev1.TLSPrivateKeyKey: key, render.KeyTrustedCertificates: []byte(c.chain + c.authority),
	}
	return c, err
}

// verify does what a client does, apart from the host name. It takes a public authority for granted.
func (c apiCertificate) verify(now time.Time) error {
	if now.Before(c.leaf.NotBefore) {
		return fmt.Errorf("the certificate is not valid before %s", c.leaf.NotBefore.Format(time.RFC3339))
	}
	if key, ok := c.leaf.PublicKey.(*rsa.PublicKey); ok && key.N.BitLen() < 2048 {
		return errors.New("its RSA key has fewer than 2048 bits, which OpenSSL refuses")
	}
	options := x509.VerifyOptions{Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool(), CurrentTime: now}
	options.Intermediates.AppendCertsFromPEM([]byte(c.chain))
	if !options.Roots.AppendCertsFromPEM([]byte(c.authority)) {
		options.Roots.AddCert(c.top)
	}
	_, err := c.leaf.Verify(options)
	if invalid, ok := errors.AsType[x509.CertificateInvalidError](err); ok && invalid.Reason == x509.Expired {
		// The text of this error has the current time, so the status would change in each pass.
		return fmt.Errorf("the certificate of the authority %q has expired or is not valid yet", invalid.Cert.Subject.CommonName)
	}
	return err
}

// checkAsSuccessor says why the certificate must not replace one that works. mounted is the data of the copy that the pods have.
func (c apiCertificate) checkAsSuccessor(mounted map[string][]byte, knownNames []string, now time.Time) error {
	last, works := workingCertificate(mounted, now)
	if !works {
		return nil
	}
	if err := c.verify(now); err != nil {
		return err
	}
	if c.hasNoAuthority() && !last.hasNoAuthority() {
		return errors.New("the certificate is self-signed, and the last one is not")
	}
	for _, name := range knownNames {
		if last.has(name) && !c.has(name) {
			return fmt.Errorf("the certificate lacks the name %s, which the last one has", name)
		}
	}
	if names := last.leaf.DNSNames; len(names) > 0 && !slices.ContainsFunc(slices.Concat(names, knownNames), c.has) {
		return fmt.Errorf("the certificate has none of the names %s, which the last one has", strings.Join(names, ", "))
	}
	return nil
}

func (c apiCertificate) hasNoAuthority() bool {
	return c.authority == "" && bytes.Equal(c.leaf.RawIssuer, c.leaf.RawSubject)
}

// workingCertificate reads the copy of the pods, and reports whether clients accept it.
func workingCertificate(mounted map[string][]byte, now time.Time) (apiCertificate, bool) {
	c, err := parseAPICertificate(mounted)
	c.authority = string(bytes.TrimPrefix(mounted[render.KeyTrustedCertificates], []byte(c.chain)))
	return c, err == nil && c.verify(now) == nil
}

func (c apiCertificate) has(name string) bool {
	return c.leaf.VerifyHostname(name) == nil || slices.Contains(c.leaf.DNSNames, name)
}
