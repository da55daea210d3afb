// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// dataDigestKey is the data key of the HMAC key in the Secret that DigestKeyName names.
const dataDigestKey = "key"

// DigestKeyName returns the name of the Secret that holds the HMAC key for the digests of an owner.
func DigestKeyName(owner string) string { return owner + "-digest-key" }

// Digest returns the hex HMAC of a text that may contain credentials. The digest may be shown to
// people who cannot read Secrets: without the key they cannot test a guess.
//
// The key is random. It is stored in a Secret on the target, so every operator that serves this
// owner computes the same digest. Digest creates the Secret if it does not exist.
func (s *Scope) Digest(ctx context.Context, text []byte) (string, error) {
	if key := s.digestKey.Load(); key != nil && s.cacheShows(ctx, key) {
		return KeyedDigest(key, text), nil
	}
	render := func(live *corev1.Secret) *corev1.Secret {
		var key []byte
		if live != nil {
			key = live.Data[dataDigestKey]
		}
		if len(key) == 0 {
			key = make([]byte, sha256.Size)
			_, _ = rand.Read(key) // never fails
		}
		return &corev1.Secret{
			Name: DigestKeyName(s.owner.Name),
			Type: corev1.SecretTypeOpaque,
			// With this the API server rejects every later change of the key, whoever makes it.
			Immutable: new(true),
			Data:      map[string][]byte{dataDigestKey: key},
		}
	}
	secret, err := ApplyFrom(ctx, s, render)
	if apierrors.IsInvalid(err) {
		// Another process created the Secret after this one had found none: read and use that key.
		secret, err = ApplyFrom(ctx, s, render)
	}
	if err != nil {
		return "", err
	}
	s.digestKey.Store(secret)
	return KeyedDigest(secret, text), nil
}

// cacheShows reports whether the cache has a Secret in this version.
func (s *Scope) cacheShows(ctx context.Context, secret *corev1.Secret) bool {
	cached := &corev1.Secret{}
	err := s.GetShared(ctx, secret.Name, cached)
	return err == nil && cached.UID == secret.UID && cached.ResourceVersion == secret.ResourceVersion
}

// ReadDigest is Digest without a write. It returns a NotFound error if the key does not exist.
func (s *Scope) ReadDigest(ctx context.Context, text []byte) (string, error) {
	secret := &corev1.Secret{}
	if err := s.GetShared(ctx, DigestKeyName(s.owner.Name), secret); err != nil {
		return "", err
	}
	return KeyedDigest(secret, text), nil
}

// KeyedDigest is Scope.Digest for a caller that has read the Secret of DigestKeyName.
func KeyedDigest(key *corev1.Secret, text []byte) string {
	mac := hmac.New(sha256.New, key.Data[dataDigestKey])
	mac.Write(text)
	return hex.EncodeToString(mac.Sum(nil))
}
