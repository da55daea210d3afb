// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package registration

import (
	"crypto/tls"
	"encoding/base64"
	"encoding/json"
	"errors"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// lastTimestamp is the end of the year 9999. The API server refuses a status with a later time.
const lastTimestamp = 253402300799

// ParseAuthentication reads a value in any letter case. An empty value stays empty. The text of the
// error follows the name of the field.
func ParseAuthentication(value string) (v1alpha1.Authentication, error) {
	for _, known := range []v1alpha1.Authentication{"", v1alpha1.AuthenticationKubeconfig, v1alpha1.AuthenticationHubToken, v1alpha1.AuthenticationImpersonation} {
		if strings.EqualFold(strings.TrimSpace(value), string(known)) {
			return known, nil
		}
	}
	return "", errors.New("has an unsupported value; write HubToken, Impersonation or Kubeconfig")
}

// Credential describes the credential, as far as the registration alone shows it.
func (r *Registration) Credential() *v1alpha1.TargetClusterCredential {
	if r.Audience != "" {
		return &v1alpha1.TargetClusterCredential{Authentication: v1alpha1.AuthenticationHubToken, Audience: r.Audience}
	}
	c := &v1alpha1.TargetClusterCredential{Authentication: v1alpha1.AuthenticationKubeconfig}
	if r.Impersonate != "" {
		c.Authentication = v1alpha1.AuthenticationImpersonation
	}
	var expires time.Time
	if pair, err := tls.X509KeyPair(r.Cert, r.Key); err == nil && pair.Leaf != nil {
		expires = pair.Leaf.NotAfter
	}
	// With a token and a certificate, the one that lasts longer counts.
	if claims, ok := claimsOf(r.Token); ok {
		c.NeverExpires = claims.Expires == 0 || claims.Expires > lastTimestamp
		if end := time.Unix(int64(claims.Expires), 0); end.After(expires) {
			expires = end
		}
	}
	if !c.NeverExpires && !expires.IsZero() {
		c.ExpirationTime = new(metav1.NewTime(expires))
	}
	return c
}

type tokenClaims struct {
	Subject string  `json:"sub"`
	Expires float64 `json:"exp"`
}

// claimsOf returns false if the token is not a JSON Web Token. It does not verify the signature,
// because the API server does.
func claimsOf(token string) (claims tokenClaims, ok bool) {
	parts := strings.Split(token, ".")
	if len(parts) != 3 {
		return claims, false
	}
	payload, err := base64.RawURLEncoding.DecodeString(parts[1])
	ok = err == nil && json.Unmarshal(payload, &claims) == nil
	return claims, ok
}

// ServiceAccountNamespace returns the namespace of the ServiceAccount that a token was issued for.
// It returns an empty string for any other credential.
func ServiceAccountNamespace(token string) string {
	claims, _ := claimsOf(token)
	if subject := strings.Split(claims.Subject, ":"); len(subject) > 2 && subject[0] == "system" && subject[1] == "serviceaccount" {
		return subject[2]
	}
	return ""
}
