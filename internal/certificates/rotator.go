// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificates

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"
	"time"

	certcontroller "github.com/open-policy-agent/cert-controller/pkg/rotator"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	keyAuthority    = "ca.crt"
	keyAuthorityKey = "ca.key"
	// keyPrevious holds the previous CAs while replicas may still serve their certificates.
	keyPrevious = "previous-ca.crt"

	authorityName = "cinder-operator-webhook-ca"
	organization  = "cinder-operator"
	// backdated is the time by which a certificate begins before its creation. A client whose clock
	// is slow would otherwise reject a new certificate.
	backdated = time.Hour

	// passTimeout is the deadline of one pass. minBackoff and maxBackoff limit the backoff after a
	// failed pass.
	passTimeout = 30 * time.Second
	minBackoff  = time.Second
	maxBackoff  = time.Minute
)

// rotator renews the certificate in the Secret, and writes the CA into the webhook configurations.
type rotator struct {
	*Certificate
	reader client.Reader
	writer client.Client
	// pending is a new CA that is not in the Secret yet. Retries use it again, and do not create
	// another one.
	pending *certcontroller.KeyPairArtifacts
}

// NeedLeaderElection implements manager.LeaderElectionRunnable. Two rotators would overwrite the CAs
// of each other.
func (r *rotator) NeedLeaderElection() bool { return true }

// Start checks the certificate until ctx ends. It never returns an error, because the manager would
// then stop the whole operator.
func (r *rotator) Start(ctx context.Context) error {
	retry := minBackoff
	for {
		wait := r.opts.Timing.Interval
		if err := r.pass(ctx); err != nil && ctx.Err() == nil {
			r.log.Error(err, "cannot renew the webhook certificate or update its CA bundle; retrying", "in", retry.String())
			wait, retry = retry, min(2*retry, maxBackoff)
		} else {
			retry = minBackoff
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(wait):
		case <-r.changed:
		}
	}
}

// pass checks the certificate once. It writes a new CA into the webhook configurations first, and
// then the certificate into the Secret, because the API server must trust a certificate before a
// replica serves it.
func (r *rotator) pass(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, passTimeout)
	defer cancel()
	secret, err := r.secret(ctx)
	if err != nil {
		return err
	}
	configs, failed := r.configurations(ctx)
	renewed, err := r.renew(secret, configs, failed == nil)
	if err != nil {
		return fmt.Errorf("create the webhook certificate: %w", err)
	}
	authorities := slices.Concat(secret.Data[keyAuthority], encodePEM(unexpired(parsePEM(secret.Data[keyPrevious]), time.Now())))
	// Patch every configuration, even if the patch of another one fails.
	for _, config := range configs {
		failed = errors.Join(failed, r.inject(ctx, config, authorities))
	}
	if failed != nil && renewed.waitForTrust {
		return fmt.Errorf("keeping the current certificate until the webhook configurations have the new CA: %w", failed)
	}
	return errors.Join(failed, r.write(ctx, secret, renewed.change))
}

// secret reads the Secret from the API server. If the Secret does not exist, the function returns a
// new one that is not stored yet.
func (r *rotator) secret(ctx context.Context) (*corev1.Secret, error) {
	secret := &corev1.Secret{}
	key := client.ObjectKey{Namespace: r.opts.Namespace, Name: r.opts.SecretName()}
	err := r.reader.Get(ctx, key, secret)
	switch {
	case apierrors.IsNotFound(err):
		secret = &corev1.Secret{
			Namespace: key.Namespace, Name: key.Name,
			Labels: map[string]string{"app.kubernetes.io/name": "cinder-operator", "app.kubernetes.io/managed-by": "cinder-operator"},
			Type:   corev1.SecretTypeTLS,
		}
	case err != nil:
		return nil, fmt.Errorf("get Secret %s: %w", key, err)
	}
	return secret, nil
}

// write stores the Secret. It does nothing if the description of the change is empty.
func (r *rotator) write(ctx context.Context, secret *corev1.Secret, change string) error {
	key := client.ObjectKeyFromObject(secret)
	switch {
	case change == "":
		return nil
	case secret.ResourceVersion == "":
		if err := r.writer.Create(ctx, secret); err != nil {
			return fmt.Errorf("create Secret %s: %w", key, err)
		}
	default:
		// The update contains the resource version that was read. If another client changed the
		// Secret, the update fails, and the next pass reads the Secret again.
		if err := r.writer.Update(ctx, secret); err != nil {
			return fmt.Errorf("update Secret %s: %w", key, err)
		}
	}
	r.pending = nil
	r.log.Info("updated the Secret of the webhook certificate", "secret", key.String(), "change", change)
	return nil
}

// renewal describes the changes to a Secret that is not stored yet.
type renewal struct {
	// change describes the change for the log. It is empty if nothing changed.
	change string
	// waitForTrust says that the operator serves a valid certificate of a previous CA. The new
	// certificate must then wait until the webhook configurations have the new CA.
	waitForTrust bool
}

// renew replaces the CA and the certificate in the Secret if they are missing, damaged or about to
// expire. It does not store the Secret. If the Secret has no valid CA, renew takes the previous CAs
// from the configurations. allRead says whether every configuration could be read.
func (r *rotator) renew(secret *corev1.Secret, configs []configuration, allRead bool) (renewal, error) {
	now := time.Now()
	issuer := &certcontroller.CertRotator{
		CAName: authorityName, CAOrganization: organization,
		DNSName: r.opts.host(), ExtraDNSNames: r.opts.names()[1:], ExtKeyUsages: &serverUsage,
	}
	authority := r.authority(secret, now)
	out, previous := renewal{change: "new certificate"}, secret.Data[keyPrevious]
	switch {
	case authority == nil:
		if r.pending == nil {
			created, err := issuer.CreateCACert(now.Add(-backdated), now.Add(r.opts.Timing.Authority))
			if err != nil {
				return renewal{}, err
			}
			r.pending = created
		}
		old := r.previousCAs(secret, configs, now)
		authority, previous = r.pending, encodePEM(old)
		out = renewal{change: "new CA and certificate", waitForTrust: r.serving(secret, old, allRead, now)}
	case r.valid(secret, now):
		r.pending = nil
		if len(previous) == 0 || now.Before(issuedAt(secret).Add(r.opts.Timing.Handover)) {
			return renewal{}, nil
		}
		// Keep the previous CAs while this replica serves a certificate that one of them signed.
		if current := r.current(); current != nil && signedBy(current, parsePEM(previous), now) {
			return renewal{}, nil
		}
		delete(secret.Data, keyPrevious)
		return renewal{change: "previous CAs removed"}, nil
	}
	// Read the clock again, because the creation of a CA takes time. The handover period begins
	// with the creation of the certificate.
	now = time.Now()
	cert, key, err := issuer.CreateCertPEM(authority, now.Add(-backdated), now.Add(r.opts.Timing.Certificate))
	if err != nil {
		return renewal{}, err
	}
	if secret.Data == nil {
		secret.Data = map[string][]byte{}
	}
	secret.Data[keyAuthority], secret.Data[keyAuthorityKey] = authority.CertPEM, authority.KeyPEM
	secret.Data[corev1.TLSCertKey], secret.Data[corev1.TLSPrivateKeyKey] = cert, key
	delete(secret.Data, keyPrevious)
	if len(previous) > 0 {
		secret.Data[keyPrevious] = previous
	}
	return out, nil
}

// issuedAt returns the creation time of the certificate in the Secret. The CA may be older, because a
// new CA is not stored before the webhook configurations have it.
func issuedAt(secret *corev1.Secret) time.Time {
	certs := parsePEM(secret.Data[corev1.TLSCertKey])
	if len(certs) == 0 {
		return time.Time{}
	}
	return certs[0].NotBefore.Add(backdated)
}

// previousCAs returns the valid CAs of the Secret, which the API server must trust in addition to
// the new one. If the Secret is missing or has no valid CA, replicas still serve the last
// certificate, so the function takes the CAs from the webhook configurations. It returns at most
// maxPreviousCAs. Those that signed a certificate of this process come first.
func (r *rotator) previousCAs(secret *corev1.Secret, configs []configuration, now time.Time) (out []*x509.Certificate) {
	old := unexpired(parsePEM(secret.Data[keyAuthority]), now)
	if len(old) == 0 {
		old = parsePEM(caBundles(configs))
	}
	old = slices.DeleteFunc(unexpired(slices.Concat(old, parsePEM(secret.Data[keyPrevious])), now), r.pending.Cert.Equal)
	inUse := func(authority *x509.Certificate) bool {
		return slices.ContainsFunc(r.served.Load().all(), func(cert *tls.Certificate) bool {
			return signedBy(cert, []*x509.Certificate{authority}, now)
		})
	}
	for _, first := range []bool{true, false} {
		for _, authority := range old {
			if inUse(authority) == first {
				out = append(out, authority)
			}
		}
	}
	return out[:min(len(out), maxPreviousCAs)]
}

// serving reports whether a replica serves a valid certificate of a previous CA. It checks the
// certificates of this process and of the Secret, which the other replicas serve. If no previous CA
// is known and a configuration could not be read, any certificate of this process that has not
// expired counts as valid.
func (r *rotator) serving(secret *corev1.Secret, previous []*x509.Certificate, allRead bool, now time.Time) bool {
	current := r.current()
	if !allRead && len(previous) == 0 && len(parsePEM(secret.Data[keyAuthority])) == 0 {
		return current != nil && now.Before(current.Leaf.NotAfter)
	}
	if current != nil && signedBy(current, previous, now) {
		return true
	}
	stored, err := keyPair(secret)
	return err == nil && signedBy(stored, previous, now)
}

// authority returns the CA in the Secret, or nil if it is missing, damaged or about to expire.
func (r *rotator) authority(secret *corev1.Secret, now time.Time) *certcontroller.KeyPairArtifacts {
	cert, key := secret.Data[keyAuthority], secret.Data[keyAuthorityKey]
	if ok, err := certcontroller.ValidCert(cert, cert, key, authorityName, nil, now.Add(r.opts.Timing.Lookahead)); err != nil || !ok {
		return nil
	}
	certBlock, _ := pem.Decode(cert)
	keyBlock, _ := pem.Decode(key)
	if certBlock == nil || keyBlock == nil {
		return nil
	}
	parsed, err := x509.ParseCertificate(certBlock.Bytes)
	if err != nil {
		return nil
	}
	parsedKey, err := x509.ParsePKCS1PrivateKey(keyBlock.Bytes)
	if err != nil {
		return nil
	}
	return &certcontroller.KeyPairArtifacts{Cert: parsed, Key: parsedKey, CertPEM: cert, KeyPEM: key}
}

// valid reports whether the certificate in the Secret is valid for every DNS name and not about to
// expire.
func (r *rotator) valid(secret *corev1.Secret, now time.Time) bool {
	for _, name := range r.opts.names() {
		ok, err := certcontroller.ValidCert(secret.Data[keyAuthority], secret.Data[corev1.TLSCertKey], secret.Data[corev1.TLSPrivateKeyKey],
			name, &serverUsage, now.Add(r.opts.Timing.Lookahead))
		if err != nil || !ok {
			return false
		}
	}
	return true
}
