// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package registration

import (
	"context"
	"crypto/sha256"
	"encoding/pem"
	"fmt"
	"slices"
	"strings"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters/internal/transport"
)

// HubTokenLifetime is how long a hub token is valid. A target cannot revoke a single token.
// The API servers of targets refuse longer tokens, so it must never grow.
const HubTokenLifetime = 15 * time.Minute

// RequestHubToken asks the hub for a new token. namespace is the namespace of the registrations.
func RequestHubToken(ctx context.Context, hub client.Client, namespace, audience string) (string, error) {
	account := &corev1.ServiceAccount{Namespace: namespace, Name: v1alpha1.HubServiceAccount}
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{
		Audiences:         []string{audience},
		ExpirationSeconds: new(int64(HubTokenLifetime.Seconds())),
	}}
	if err := hub.SubResource("token").Create(ctx, account, request); err != nil {
		return "", fmt.Errorf("request a token of ServiceAccount %s/%s on the hub: %w", namespace, account.Name, err)
	}
	return request.Status.Token, nil
}

// audienceOf returns the audience of the hub tokens for a cluster. It depends on all settings that
// identify the server. So a registration that leads to another server gets another audience, even
// with the same name and address, and that server cannot use its tokens anywhere else.
//
// The API servers of targets have the result in their configuration. It must never change.
func audienceOf(name string, at *transport.Endpoint) string {
	var authorities []string
	for block, rest := pem.Decode(at.CA); block != nil; block, rest = pem.Decode(rest) {
		authorities = append(authorities, fmt.Sprintf("%x", sha256.Sum256(block.Bytes)))
	}
	slices.Sort(authorities)
	lines := []string{strings.TrimSuffix(at.Server.String(), "/"), at.ServerName}
	lines = append(lines, slices.Compact(authorities)...)
	sum := sha256.Sum256([]byte(strings.Join(lines, "\n")))
	return fmt.Sprintf("cinder-operator:%s:%x", name, sum[:16])
}
