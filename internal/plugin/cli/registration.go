// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"golang.org/x/oauth2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/transport"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
)

// anyAddress also accepts insecure and local addresses. The flags of the operator decide about these,
// and the plugin does not know them.
var anyAddress = clusters.ParseOptions{AllowInsecure: true, AllowLocal: true}

// ReadRegistration reads a registration Secret from the hub. If the registration is refused, the
// error contains the reason.
func ReadRegistration(ctx context.Context, hub client.Reader, key client.ObjectKey) (*clusters.Registration, error) {
	secret := &corev1.Secret{}
	if err := hub.Get(ctx, key, secret); err != nil {
		return nil, err
	}
	return unlessRefused(ParseRegistration(secret))
}

func unlessRefused(reg *clusters.Registration, refusal *clusters.Refusal) (*clusters.Registration, error) {
	if refusal != nil {
		return nil, fmt.Errorf("the registration is refused: %s", refusal)
	}
	return reg, nil
}

// ParseRegistration parses a registration Secret, and accepts insecure and local addresses.
func ParseRegistration(secret *corev1.Secret) (*clusters.Registration, *clusters.Refusal) {
	return clusters.ParseRegistrationSecret(secret, anyAddress)
}

// AuthenticationOf returns how the operator authenticates to a cluster. Older operators do not report this.
func AuthenticationOf(tc *v1alpha1.TargetCluster) v1alpha1.Authentication {
	if tc.Status.Credential == nil {
		return v1alpha1.AuthenticationKubeconfig
	}
	return tc.Status.Credential.Authentication
}

// ConnectAsOperator connects to a target cluster with the credential that the operator uses.
func (e *Env) ConnectAsOperator(ctx context.Context, hub *Cluster, name string, reg *clusters.Registration) (*Cluster, error) {
	cfg := RESTConfig(reg)
	if reg.Audience != "" {
		// A command may outlive a token, and cleans up on the target after an interrupt.
		tokens := transport.NewCachedTokenSource(tokenFunc(func() (*oauth2.Token, error) {
			token, err := clusters.RequestHubToken(context.WithoutCancel(ctx), hub, e.ClustersNamespace, reg.Audience)
			return &oauth2.Token{AccessToken: token, Expiry: time.Now().Add(clusters.HubTokenLifetime / 2)}, err
		}))
		if _, err := tokens.Token(); err != nil {
			return nil, fmt.Errorf("target cluster %q: %w", name, err)
		}
		cfg.Wrap(transport.TokenSourceWrapTransport(tokens))
	}
	return e.Connect(name, cfg)
}

type tokenFunc func() (*oauth2.Token, error)

// Token implements oauth2.TokenSource.
func (f tokenFunc) Token() (*oauth2.Token, error) { return f() }

// RESTConfig returns a plain client configuration for a cluster. The operator itself does not use it:
// the operator runs for months and needs its own transport, which limits the harm that a hostile
// cluster can do.
func RESTConfig(r *clusters.Registration) *rest.Config {
	cfg := &rest.Config{
		Host:        r.Server.String(),
		BearerToken: r.Token,
		Impersonate: rest.ImpersonationConfig{UserName: r.Impersonate},
		ServerName:  r.ServerName, CAData: r.CA, Insecure: r.Insecure, CertData: r.Cert, KeyData: r.Key,
	}
	if r.Proxy != nil {
		cfg.Proxy = http.ProxyURL(r.Proxy)
	}
	return cfg
}
