// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"math/big"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/clusters"
)

func TestEndOf_IsTheFirstEndOfCertificateAndToken(t *testing.T) {
	early, late := time.Unix(1800000000, 0), time.Unix(1900000000, 0)
	token := func(claims string) string {
		return "e30." + base64.RawURLEncoding.EncodeToString([]byte(claims)) + ".c2ln"
	}
	ends := func(end time.Time) string { return token(fmt.Sprintf(`{"exp":%d}`, end.Unix())) }
	withToken := func(token string) *clusters.Registration {
		reg := &clusters.Registration{}
		reg.Token = token
		return reg
	}
	withCertificate := func(pem []byte) *clusters.Registration {
		reg := &clusters.Registration{}
		reg.Cert = pem
		return reg
	}
	both := withToken(ends(early))
	both.Cert = certificate(t, late)
	for _, c := range []struct {
		name string
		reg  *clusters.Registration
		want time.Time
	}{
		{"a token without an end", withToken(token(`{"sub":"a"}`)), time.Time{}},
		{"a token that is no JSON Web Token", withToken("abc"), time.Time{}},
		{"a token", withToken(ends(late)), late},
		{"a certificate", withCertificate(certificate(t, early)), early},
		{"both", both, early},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := endOf(c.reg); !got.Equal(c.want) {
				t.Errorf("got %s, want %s", got, c.want)
			}
		})
	}
}

func certificate(t *testing.T, end time.Time) []byte {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: end}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
}

func TestRenewed(t *testing.T) {
	now := time.Unix(1800000000, 0)
	c := &checker{now: now}
	for _, one := range []struct {
		name   string
		holder string
		since  time.Duration
		want   bool
	}{
		{"a moment ago", "operator-0", time.Second, true},
		{"within the grace", "operator-0", 40 * time.Second, true},
		{"long ago", "operator-0", time.Minute, false},
		{"given back", "", time.Second, false},
	} {
		t.Run(one.name, func(t *testing.T) {
			lease := &coordinationv1.Lease{Spec: coordinationv1.LeaseSpec{
				HolderIdentity: &one.holder, LeaseDurationSeconds: new(int32(15)), RenewTime: &metav1.MicroTime{Time: now.Add(-one.since)}}}
			if got := c.renewed(lease); got != one.want {
				t.Errorf("got %t", got)
			}
		})
	}
}

func TestResult_TheWorstComesFirstAndThenWhatMayBeTheCause(t *testing.T) {
	r := &Result{}
	for _, f := range []Finding{{Level: Warning, Check: "Operator"}, {Level: Critical, Check: "Cinder"}, {Level: Critical, Check: "TargetCluster"}} {
		r.add(f)
	}
	r.finish()
	if r.Status != Critical || r.Findings[0].Check != "TargetCluster" || r.Findings[1].Check != "Cinder" || r.Findings[2].Check != "Operator" {
		t.Errorf("got %+v", r)
	}
}
