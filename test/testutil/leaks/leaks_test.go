// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package leaks_test

import (
	"crypto"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"net/url"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/test/testutil/leaks"
)

const (
	password = "a pa$$/word"
	dsn      = "mysql://cinder:a%20pa$$%2Fword@db/cinder"
)

func TestFinder(t *testing.T) {
	f := leaks.New(map[string]string{"the password": password})
	if err := f.DeriveSecrets([]corev1.Secret{
		{Data: map[string][]byte{"connection": []byte(dsn)}},
		{Data: map[string][]byte{"public": []byte("known to all")}},
	}); err != nil {
		t.Fatal(err)
	}
	sum := func(h crypto.Hash, text string) []byte {
		state := h.New()
		state.Write([]byte(text))
		return state.Sum(nil)
	}
	keyed := hmac.New(sha256.New, []byte("a random key"))
	keyed.Write([]byte(password))
	for name, c := range map[string]struct {
		text  string
		found bool
	}{
		"nothing":                      {text: "a password is wrong"},
		"plain":                        {"login with " + password + " failed", true},
		"escaped":                      {"mysql://cinder:" + url.QueryEscape(password) + "@db", true},
		"base64":                       {base64.StdEncoding.EncodeToString([]byte(password)), true},
		"base64, one byte further":     {base64.StdEncoding.EncodeToString([]byte("=" + password + "=")), true},
		"base64 for URLs, two further": {base64.URLEncoding.EncodeToString([]byte(":=" + password + "?")), true},
		"MD5":                          {"hash: " + hex.EncodeToString(sum(crypto.MD5, password)), true},
		"SHA-1 in base64":              {"{SHA}" + base64.StdEncoding.EncodeToString(sum(crypto.SHA1, password)), true},
		"SHA-256 of a derived text":    {"x" + hex.EncodeToString(sum(crypto.SHA256, dsn)), true},
		"SHA-512, 32 digits":           {"database-" + hex.EncodeToString(sum(crypto.SHA512, password))[:32], true},
		"SHA-256 in a name":            {"cinder-backend-a-" + hex.EncodeToString(sum(crypto.SHA256, dsn))[:10] + " is new", true},
		"a digest of a public value":   {text: hex.EncodeToString(sum(crypto.SHA256, "known to all"))},
		"a digest with a key":          {text: hex.EncodeToString(keyed.Sum(nil))},
	} {
		t.Run(name, func(t *testing.T) {
			if got := f.Find(c.text); (len(got) > 0) != c.found {
				t.Errorf("found %q in %q", got, c.text)
			}
		})
	}
}
