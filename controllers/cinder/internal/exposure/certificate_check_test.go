// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package exposure

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"math/big"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
)

func TestAPICertificate_CheckAsSuccessor(t *testing.T) {
	now := time.Now()
	issue := func(change func(*x509.Certificate)) apiCertificate {
		template := &x509.Certificate{NotBefore: now.Add(-time.Hour), NotAfter: now.Add(3 * time.Hour), DNSNames: []string{"service", "public"}}
		issuer := *template
		change(template)
		public, private, keyErr := ed25519.GenerateKey(nil)
		certificate, signErr := x509.CreateCertificate(rand.Reader, template, &issuer, public, private)
		key, marshalErr := x509.MarshalPKCS8PrivateKey(private)
		parsed, err := parseAPICertificate(map[string][]byte{
			corev1.TLSCertKey:       pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}),
			corev1.TLSPrivateKeyKey: pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}),
		})
		if err := errors.Join(keyErr, signErr, marshalErr, err); err != nil {
			t.Fatal(err)
		}
		return parsed
	}
	good := issue(func(*x509.Certificate) {})
	signed := issue(func(c *x509.Certificate) { c.Subject.CommonName = "not the issuer" })
	future := issue(func(c *x509.Certificate) { c.NotBefore = now.Add(2 * time.Hour) })
	expired := issue(func(c *x509.Certificate) { c.NotAfter = now.Add(-time.Minute) })
	renamed := issue(func(c *x509.Certificate) { c.DNSNames = []string{"public"} })
	forClients := issue(func(c *x509.Certificate) { c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth} })
	weak := issue(func(*x509.Certificate) {})
	weak.leaf.PublicKey = &rsa.PublicKey{N: big.NewInt(3233), E: 17}
	for name, c := range map[string]struct {
		last, next apiCertificate
		want       string
	}{
		"a renewal":                    {good, issue(func(*x509.Certificate) {}), "<nil>"},
		"from the future":              {good, future, "not valid before"},
		"self-signed":                  {signed, good, "self-signed"},
		"without the name in use":      {good, renamed, "lacks the name service"},
		"back to the name in use":      {renamed, issue(func(c *x509.Certificate) { c.DNSNames = []string{"service"} }), "<nil>"},
		"with a short key":             {good, weak, "fewer than 2048 bits"},
		"only for clients":             {good, forClients, "incompatible key usage"},
		"the first one":                {apiCertificate{}, future, "<nil>"},
		"after one that does not work": {expired, renamed, "<nil>"},
	} {
		if got := fmt.Sprint(c.next.checkAsSuccessor(c.last.data, []string{"service"}, now)); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
