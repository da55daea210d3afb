// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"fmt"
	"net/http"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	capikubeconfig "sigs.k8s.io/cluster-api/util/kubeconfig"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
)

// ReadRegistration reads the registration of a target cluster from the hub: from the registration
// Secret, or from the kubeconfig Secret of Cluster API. If the registration is refused, the error
// contains the reason.
func ReadRegistration(ctx context.Context, hub client.Reader, source v1alpha1.TargetClusterSource, key client.ObjectKey) (*clusters.Registration, error) {
	secret := &corev1.Secret{}
	if source == v1alpha1.TargetClusterSourceClusterAPI {
		raw, err := capikubeconfig.FromSecret(ctx, hub, key)
		if err != nil {
			return nil, err
		}
		secret.Data = map[string][]byte{v1alpha1.RegistrationKeyKubeconfig: raw}
	} else if err := hub.Get(ctx, key, secret); err != nil {
		return nil, err
	}
	reg, refusal := ParseRegistration(secret)
	if refusal != nil {
		return nil, fmt.Errorf("the registration is refused: %s", refusal)
	}
	return reg, nil
}

// ParseRegistration also accepts insecure and local addresses. The flags of the operator decide about
// these, and the plugin does not know them.
func ParseRegistration(secret *corev1.Secret) (*clusters.Registration, *clusters.Refusal) {
	return clusters.ParseRegistrationSecret(secret, clusters.ParseOptions{AllowInsecure: true, AllowLocal: true})
}

// RESTConfig returns a plain client configuration for a cluster. The operator itself does not use it:
// the operator runs for months and needs its own transport, which limits the harm that a hostile
// cluster can do.
func RESTConfig(r *clusters.Registration) *rest.Config {
	cfg := &rest.Config{
		Host:        r.Server.String(),
		BearerToken: r.Token,
		TLSClientConfig: rest.TLSClientConfig{
			ServerName: r.ServerName, CAData: r.CA, Insecure: r.Insecure, CertData: r.Cert, KeyData: r.Key,
		},
	}
	if r.Proxy != nil {
		cfg.Proxy = http.ProxyURL(r.Proxy)
	}
	return cfg
}
