// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificates

import (
	"bytes"
	"crypto/tls"
	"slices"
	"testing"
	"time"

	certcontroller "github.com/open-policy-agent/cert-controller/pkg/rotator"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
)

func newRotator(t *testing.T, served *tls.Certificate) *rotator {
	t.Helper()
	r := &rotator{Certificate: newCertificate(t)}
	if served != nil {
		r.serve(served, nil)
	}
	return r
}

func trusting(bundles ...[]byte) []configuration {
	config := &admissionregistrationv1.MutatingWebhookConfiguration{}
	for _, bundle := range bundles {
		config.Webhooks = append(config.Webhooks, admissionregistrationv1.MutatingWebhook{
			ClientConfig: admissionregistrationv1.WebhookClientConfig{CABundle: bundle},
		})
	}
	return []configuration{{"MutatingWebhookConfiguration", config}}
}

// renewed returns the renewed Secret, and whether its update must wait for the webhook
// configurations.
func renewed(t *testing.T, r *rotator, secret *corev1.Secret, configs []configuration, all bool) (_ *corev1.Secret, holds bool) {
	t.Helper()
	out, err := r.renew(secret, configs, all)
	if err != nil {
		t.Fatal(err)
	}
	if out.change == "" || !r.valid(secret, time.Now()) {
		t.Fatalf("the Secret holds no good certificate afterwards: %q", out.change)
	}
	return secret, out.waitForTrust
}

func TestRotator_LimitsTrustedAuthoritiesAndKeepsTheCurrentOne(t *testing.T) {
	authorities := make([]*issued, 2*maxPreviousCAs)
	bundle := []byte("nonsense\n")
	for i := range authorities {
		authorities[i] = newAuthority(t)
		bundle = append(bundle, authorities[i].pem()...)
	}
	ended := issue(t, "authority", nil, true, -time.Minute)
	last := authorities[len(authorities)-1]
	r := newRotator(t, last.server(t, day))
	configs := trusting(slices.Concat(ended.pem(), bundle), nil, bundle)

	secret, holds := renewed(t, r, &corev1.Secret{}, configs, true)
	if !holds {
		t.Error("the certificate that is served is given up before the new authority is trusted")
	}
	want := slices.Concat(last.pem(), authorities[0].pem(), authorities[1].pem(), authorities[2].pem())
	if got := secret.Data[keyPrevious]; !bytes.Equal(got, want) {
		t.Errorf("%d authorities are kept, or others than the one that is met and the first ones", len(parsePEM(got)))
	}

	// The authority was added to the configurations, but the Secret was not written.
	again, _ := renewed(t, r, &corev1.Secret{}, trusting(slices.Concat(secret.Data[keyAuthority], secret.Data[keyPrevious])), true)
	if !bytes.Equal(again.Data[keyAuthority], secret.Data[keyAuthority]) {
		t.Error("the next try makes one more authority")
	}
	if !bytes.Equal(again.Data[keyPrevious], want) {
		t.Error("the next try takes others for the authorities before")
	}
}

func TestRotator_HoldsTheSecretOnlyWhileAValidCertificateIsServed(t *testing.T) {
	old := newAuthority(t)
	good, ended := old.server(t, day), old.server(t, -time.Minute)
	withKeyLost := &corev1.Secret{Data: map[string][]byte{keyAuthority: old.pem()}}
	for name, tt := range map[string]struct {
		served      *tls.Certificate
		secret      *corev1.Secret
		configs     []configuration
		all         bool
		holds, kept bool
	}{
		"gone, and served still":                              {good, &corev1.Secret{}, trusting(old.pem()), true, true, true},
		"gone, and nothing is served":                         {nil, &corev1.Secret{}, trusting(old.pem()), true, false, true},
		"gone, and what is served has ended":                  {ended, &corev1.Secret{}, trusting(old.pem()), true, false, true},
		"gone, and nothing is trusted":                        {good, &corev1.Secret{}, trusting(nil), true, false, false},
		"gone, served, and not known what is trusted":         {good, &corev1.Secret{}, nil, false, true, false},
		"gone, ended, and not known what is trusted":          {ended, &corev1.Secret{}, nil, false, false, false},
		"gone, nothing served, and not known what is trusted": {nil, &corev1.Secret{}, nil, false, false, false},
		"the key is lost, and served still":                   {good, withKeyLost, nil, true, true, true},
		"the key is lost, and nothing is served":              {nil, withKeyLost, nil, true, false, true},
		"the key is lost, and what is served has ended":       {ended, withKeyLost, nil, true, false, true},
	} {
		secret, holds := renewed(t, newRotator(t, tt.served), tt.secret.DeepCopy(), tt.configs, tt.all)
		if holds != tt.holds {
			t.Errorf("%s: it waits: %t, want %t", name, holds, tt.holds)
		}
		if tt.kept != bytes.Equal(secret.Data[keyPrevious], old.pem()) {
			t.Errorf("%s: the authorities before are %q", name, secret.Data[keyPrevious])
		}
	}
}

// An authority may be old before it is used, because it waits until it is trusted. It is still kept
// for the full time.
func TestRotator_KeepsPreviousAuthoritiesForAWhile(t *testing.T) {
	old := newAuthority(t)
	r := newRotator(t, old.server(t, day))
	issuer := &certcontroller.CertRotator{CAName: authorityName, CAOrganization: organization}
	pending, err := issuer.CreateCACert(time.Now().Add(-backdated-2*time.Hour), time.Now().Add(365*day))
	if err != nil {
		t.Fatal(err)
	}
	r.pending = pending
	secret, _ := renewed(t, r, &corev1.Secret{}, trusting(old.pem()), true)
	if !bytes.Equal(secret.Data[keyAuthority], pending.CertPEM) {
		t.Fatal("another authority was made")
	}
	before := r.current()
	next, err := keyPair(secret)
	if err != nil {
		t.Fatal(err)
	}
	for name, tt := range map[string]struct {
		handover time.Duration
		served   *tls.Certificate
		kept     bool
	}{
		"during the handover": {time.Hour, next, true},
		"after it":            {time.Nanosecond, next, false},
		"after it, while the old certificate is served": {time.Nanosecond, before, true},
	} {
		r.opts.Timing.Handover = tt.handover
		r.serve(tt.served, nil)
		after := secret.DeepCopy()
		if _, err := r.renew(after, nil, true); err != nil {
			t.Fatal(err)
		}
		if kept := len(after.Data[keyPrevious]) > 0; kept != tt.kept {
			t.Errorf("%s: the previous authorities are kept: %t, want %t", name, kept, tt.kept)
		}
	}
}
