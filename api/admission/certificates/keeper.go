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

	"github.com/open-policy-agent/cert-controller/pkg/rotator"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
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

	// passTimeout is the deadline of one pass. retryLeast and retryMost limit the backoff after a
	// failed pass.
	passTimeout = 30 * time.Second
	retryLeast  = time.Second
	retryMost   = time.Minute
)

// keeper renews the certificate in the Secret, and writes the CA into the webhook configurations.
type keeper struct {
	*Certificate
	reader client.Reader
	writer client.Client
	// pending is a new CA that is not in the Secret yet. Retries use it again, and do not create
	// another one.
	pending *rotator.KeyPairArtifacts
}

// NeedLeaderElection implements manager.LeaderElectionRunnable. Two keepers would overwrite the CAs
// of each other.
func (k *keeper) NeedLeaderElection() bool { return true }

// Start checks the certificate until ctx ends. It never returns an error, because the manager would
// then stop the whole operator.
func (k *keeper) Start(ctx context.Context) error {
	retry := retryLeast
	for {
		wait := k.opts.Timing.Interval
		if err := k.pass(ctx); err != nil && ctx.Err() == nil {
			k.log.Error(err, "the webhook certificate is not kept; trying again", "in", retry.String())
			wait, retry = retry, min(2*retry, retryMost)
		} else {
			retry = retryLeast
		}
		timer := time.NewTimer(wait)
		select {
		case <-ctx.Done():
			timer.Stop()
			return nil
		case <-timer.C:
		case <-k.changed:
			timer.Stop()
		}
	}
}

// pass checks the certificate once. It writes a new CA into the webhook configurations first, and
// then the certificate into the Secret, because the API server must trust a certificate before a
// replica serves it.
func (k *keeper) pass(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, passTimeout)
	defer cancel()
	secret, err := k.secret(ctx)
	if err != nil {
		return err
	}
	configs, failed := k.configurations(ctx)
	renewed, err := k.renew(secret, configs, failed == nil)
	if err != nil {
		return fmt.Errorf("make the webhook certificate: %w", err)
	}
	authorities := slices.Concat(secret.Data[keyAuthority], encoded(stillGood(parsed(secret.Data[keyPrevious]), time.Now())))
	// Patch every configuration, even if the patch of another one fails.
	for _, config := range configs {
		failed = errors.Join(failed, k.inject(ctx, config, authorities))
	}
	if failed != nil && renewed.holds {
		return fmt.Errorf("the certificate that is served stays until its successor is trusted: %w", failed)
	}
	return errors.Join(failed, k.write(ctx, secret, renewed.what))
}

// secret reads the Secret from the API server. If the Secret does not exist, the function returns a
// new one that is not stored yet.
func (k *keeper) secret(ctx context.Context) (*corev1.Secret, error) {
	secret := &corev1.Secret{}
	key := client.ObjectKey{Namespace: k.opts.Namespace, Name: k.opts.SecretName()}
	err := k.reader.Get(ctx, key, secret)
	switch {
	case apierrors.IsNotFound(err):
		secret = &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{
				Namespace: key.Namespace, Name: key.Name,
				Labels: map[string]string{"app.kubernetes.io/name": "cinder-operator", "app.kubernetes.io/managed-by": "cinder-operator"},
			},
			Type: corev1.SecretTypeTLS,
		}
	case err != nil:
		return nil, fmt.Errorf("get Secret %s: %w", key, err)
	}
	return secret, nil
}

// write stores the Secret. It does nothing if what, the description of the change, is empty.
func (k *keeper) write(ctx context.Context, secret *corev1.Secret, what string) error {
	key := client.ObjectKeyFromObject(secret)
	switch {
	case what == "":
		return nil
	case secret.ResourceVersion == "":
		if err := k.writer.Create(ctx, secret); err != nil {
			return fmt.Errorf("create Secret %s: %w", key, err)
		}
	default:
		// The update contains the resource version that was read. If another client changed the
		// Secret, the update fails, and the next pass reads the Secret again.
		if err := k.writer.Update(ctx, secret); err != nil {
			return fmt.Errorf("update Secret %s: %w", key, err)
		}
	}
	k.pending = nil
	k.log.Info("the Secret of the webhook certificate was written", "secret", key.String(), "what", what)
	return nil
}

// renewal describes the changes to a Secret that is not stored yet.
type renewal struct {
	// what describes the change for the log. It is empty if nothing changed.
	what string
	// holds says that the operator serves a valid certificate of a previous CA. The new certificate
	// must then wait until the webhook configurations have the new CA.
	holds bool
}

// renew replaces the CA and the certificate in the Secret if they are missing, damaged or about to
// expire. It does not store the Secret. If the Secret has no valid CA, renew takes the previous CAs
// from the configurations. all says whether every configuration could be read.
func (k *keeper) renew(secret *corev1.Secret, configs []configuration, all bool) (renewal, error) {
	now := time.Now()
	maker := &rotator.CertRotator{
		CAName: authorityName, CAOrganization: organization,
		DNSName: k.opts.host(), ExtraDNSNames: k.opts.names()[1:], ExtKeyUsages: &serverUsage,
	}
	authority := k.authority(secret, now)
	out, previous := renewal{what: "a certificate was made"}, secret.Data[keyPrevious]
	switch {
	case authority == nil:
		if k.pending == nil {
			anew, err := maker.CreateCACert(now.Add(-backdated), now.Add(k.opts.Timing.Authority))
			if err != nil {
				return renewal{}, err
			}
			k.pending = anew
		}
		before := k.before(secret, configs, now)
		authority, previous = k.pending, encoded(before)
		out = renewal{what: "an authority and a certificate were made", holds: k.serving(secret, before, all, now)}
	case k.valid(secret, now):
		k.pending = nil
		if len(previous) == 0 || now.Before(made(secret).Add(k.opts.Timing.Handover)) {
			return renewal{}, nil
		}
		// Keep the previous CAs while this replica serves a certificate that one of them signed.
		if current := k.current(); current != nil && signedBy(current, parsed(previous), now) {
			return renewal{}, nil
		}
		delete(secret.Data, keyPrevious)
		return renewal{what: "the previous authorities were dropped"}, nil
	}
	// Read the clock again, because the creation of a CA takes time. The handover period begins
	// with the creation of the certificate.
	now = time.Now()
	cert, key, err := maker.CreateCertPEM(authority, now.Add(-backdated), now.Add(k.opts.Timing.Certificate))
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

// made returns the creation time of the certificate in the Secret. The CA may be older, because a
// new CA is not stored before the webhook configurations have it.
func made(secret *corev1.Secret) time.Time {
	certs := parsed(secret.Data[corev1.TLSCertKey])
	if len(certs) == 0 {
		return time.Time{}
	}
	return certs[0].NotBefore.Add(backdated)
}

// before returns the valid CAs that the API server must trust in addition to the new one: the CA in
// the Secret and the previous CAs. If the Secret is missing or has no valid CA, replicas still
// serve the last certificate, so before takes the CAs from the webhook configurations. The result
// has at most mostBefore CAs. Those that signed a certificate of this process come first.
func (k *keeper) before(secret *corev1.Secret, configs []configuration, now time.Time) (out []*x509.Certificate) {
	old := stillGood(parsed(secret.Data[keyAuthority]), now)
	if len(old) == 0 {
		old = parsed(trusted(configs))
	}
	old = slices.DeleteFunc(stillGood(slices.Concat(old, parsed(secret.Data[keyPrevious])), now), k.pending.Cert.Equal)
	met := func(authority *x509.Certificate) bool {
		return slices.ContainsFunc(k.served.Load().all(), func(cert *tls.Certificate) bool {
			return signedBy(cert, []*x509.Certificate{authority}, now)
		})
	}
	for _, first := range []bool{true, false} {
		for _, authority := range old {
			if met(authority) == first {
				out = append(out, authority)
			}
		}
	}
	return out[:min(len(out), mostBefore)]
}

// serving reports whether a replica serves a valid certificate of a previous CA. It checks the
// certificates of this process and of the Secret, which the other replicas serve. If no previous CA
// is known and a configuration could not be read, any certificate of this process that has not
// expired counts as valid.
func (k *keeper) serving(secret *corev1.Secret, before []*x509.Certificate, all bool, now time.Time) bool {
	current := k.current()
	if !all && len(before) == 0 && len(parsed(secret.Data[keyAuthority])) == 0 {
		return current != nil && now.Before(current.Leaf.NotAfter)
	}
	if current != nil && signedBy(current, before, now) {
		return true
	}
	stored, err := keyPair(secret)
	return err == nil && signedBy(stored, before, now)
}

// authority returns the CA in the Secret, or nil if it is missing, damaged or about to expire.
func (k *keeper) authority(secret *corev1.Secret, now time.Time) *rotator.KeyPairArtifacts {
	cert, key := secret.Data[keyAuthority], secret.Data[keyAuthorityKey]
	if ok, err := rotator.ValidCert(cert, cert, key, authorityName, nil, now.Add(k.opts.Timing.Lookahead)); err != nil || !ok {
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
	return &rotator.KeyPairArtifacts{Cert: parsed, Key: parsedKey, CertPEM: cert, KeyPEM: key}
}

// valid reports whether the certificate in the Secret is valid for every DNS name and not about to
// expire.
func (k *keeper) valid(secret *corev1.Secret, now time.Time) bool {
	for _, name := range k.opts.names() {
		ok, err := rotator.ValidCert(secret.Data[keyAuthority], secret.Data[corev1.TLSCertKey], secret.Data[corev1.TLSPrivateKeyKey],
			name, &serverUsage, now.Add(k.opts.Timing.Lookahead))
		if err != nil || !ok {
			return false
		}
	}
	return true
}
