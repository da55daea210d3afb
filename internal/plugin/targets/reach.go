// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/internal/plugin/cli"
)

// candidate is a possible address of the target's API server for the registration.
type candidate struct {
	// server is the address for the registration.
	server *url.URL
	// serverName is the name that the server's certificate must contain. If it is empty, the
	// certificate must contain the host of server.
	serverName string
	// named is true if the address comes from the user or from the kubeconfig of the target.
	// Otherwise it comes from the previous registration and may belong to another cluster. The new
	// token must not go there, so the server's certificate must then come from a CA of the target.
	named bool
}

// reached is the result of a successful check of a candidate.
type reached struct {
	// config is a client configuration without credentials.
	config *rest.Config
	// ca is the CA that signed the server's certificate. It is empty for a CA that this machine
	// trusts.
	ca []byte
	// through is the address that the check used instead, if this machine does not reach the
	// candidate's own address.
	through string
}

// reach checks that the server has a valid certificate for its name, and finds the CA that signed
// it. It sends no credentials.
//
// If only the hub can reach the address, reach connects to the address in the administrator's
// kubeconfig instead. Both addresses lead to the same server, and its certificate lists all valid
// names.
func (c candidate) reach(target *cli.Cluster, authorities [][]byte) (*reached, error) {
	own, err := address(target.Config)
	if err != nil {
		return nil, err
	}
	if c.named {
		// nil stands for the CAs that this machine trusts.
		authorities = append(slices.Clip(authorities), nil)
	}
	err = x509.UnknownAuthorityError{}
	for _, at := range []*url.URL{c.server, own} {
		for _, ca := range authorities {
			cfg := c.config(target, at, ca)
			if err = answers(cfg); err == nil {
				r := &reached{config: cfg, ca: ca}
				if at.Host != c.server.Host {
					r.through = at.String()
				}
				return r, nil
			}
			if !isUnknownAuthority(err) {
				break
			}
		}
		if !isNetwork(err) || own.Host == c.server.Host {
			break
		}
	}
	return nil, c.explain(err)
}

func (c candidate) config(target *cli.Cluster, at *url.URL, ca []byte) *rest.Config {
	cfg := rest.AnonymousClientConfig(target.Config)
	cfg.Host = at.String()
	name := c.serverName
	if name == "" && at.Host != c.server.Host {
		name = c.server.Hostname()
	}
	cfg.TLSClientConfig = rest.TLSClientConfig{ServerName: name, CAData: ca}
	return cfg
}

// authorities returns the CAs that may have signed the certificate of the target's API server: the
// CA of the cluster, and the CA in the administrator's kubeconfig.
func authorities(ctx context.Context, target *cli.Cluster) ([][]byte, error) {
	var out [][]byte
	own := &corev1.ConfigMap{}
	err := target.Get(ctx, client.ObjectKey{Namespace: metav1.NamespaceSystem, Name: "kube-root-ca.crt"}, own)
	if client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read the certificate authority of the target: %w", err)
	}
	if ca := own.Data[corev1.ServiceAccountRootCAKey]; ca != "" {
		out = append(out, []byte(ca))
	}
	cfg := rest.CopyConfig(target.Config)
	if err := rest.LoadTLSFiles(cfg); err != nil {
		return nil, fmt.Errorf("read the certificate authority of the target's kubeconfig: %w", err)
	}
	if len(cfg.CAData) > 0 {
		out = append(out, cfg.CAData)
	}
	return out, nil
}

func address(cfg *rest.Config) (*url.URL, error) {
	u, _, err := rest.DefaultServerUrlFor(cfg)
	if err != nil {
		return nil, fmt.Errorf("read the server's address in the target's kubeconfig: %w", err)
	}
	u.Path = strings.TrimSuffix(u.Path, "/")
	return u, nil
}

// answers returns nil if an API server responds, even if it rejects the request as unauthorized or
// forbidden.
func answers(cfg *rest.Config) error {
	c, err := discovery.NewDiscoveryClientForConfig(cfg)
	if err != nil {
		return err
	}
	_, err = c.ServerVersion()
	if apierrors.IsUnauthorized(err) || apierrors.IsForbidden(err) {
		return nil
	}
	return err
}

func isUnknownAuthority(err error) bool {
	_, ok := errors.AsType[x509.UnknownAuthorityError](err)
	return ok
}

// isNetwork reports whether the error means that no server responded.
func isNetwork(err error) bool {
	op, isOp := errors.AsType[*net.OpError](err)
	_, isDNS := errors.AsType[*net.DNSError](err)
	timeout, isNet := errors.AsType[net.Error](err)
	dialFailed := isOp && op.Op == "dial"
	timedOut := isNet && timeout.Timeout()
	return isDNS || dialFailed || timedOut
}

func (c candidate) explain(err error) error {
	hostname, wrongName := errors.AsType[x509.HostnameError](err)
	switch {
	case wrongName:
		return fmt.Errorf("the hub would not trust %s: the server's certificate is valid for %s, and not for %q. Use one of these names in --server or --tls-server-name",
			c.server, names(hostname.Certificate), hostname.Host)
	case isUnknownAuthority(err) && !c.named:
		return fmt.Errorf("the server %s of the existing registration is not the target cluster: another CA signed its certificate. Give the address of the target with --server: %w", c.server, err)
	case isUnknownAuthority(err):
		return fmt.Errorf("the hub would not trust %s: neither the cluster's own certificate authority nor that of the kubeconfig signed the server's certificate: %w", c.server, err)
	case isNetwork(err):
		return fmt.Errorf("no API server answers at %s; give the address that the hub reaches with --server: %w", c.server, err)
	}
	return fmt.Errorf("ask %s for its version: %w", c.server, err)
}

func names(certificate *x509.Certificate) string {
	out := slices.Clone(certificate.DNSNames)
	for _, ip := range certificate.IPAddresses {
		out = append(out, ip.String())
	}
	return strings.Join(out, ", ")
}

// as returns a client of the target cluster that uses the credential of a registration.
func (r *reached) as(reg *clusters.Registration) (client.Client, error) {
	cfg := rest.CopyConfig(r.config)
	cfg.BearerToken = reg.Token
	cfg.CertData, cfg.KeyData = reg.Cert, reg.Key
	cfg.Impersonate.UserName = reg.Impersonate
	c, err := client.New(cfg, client.Options{Scheme: cli.Scheme})
	if err != nil {
		return nil, fmt.Errorf("connect to the target with the new account: %w", err)
	}
	return c, nil
}

// permitted returns a description of the permissions that the account lacks, or an empty string. An
// API server learns of new roles and tokens through a watch, so the caller must repeat the check
// for a while.
func (a *access) permitted(ctx context.Context, as client.Client) (lacks string, err error) {
	missing, err := clusters.MissingPermissions(ctx, as, a.needs, a.namespaces)
	switch {
	case apierrors.IsUnauthorized(err):
		return "the target does not accept the new token: " + err.Error(), nil
	case err != nil:
		return "", fmt.Errorf("check the permissions of the new account on the target: %w", err)
	case len(missing) == 0:
		return "", nil
	}
	return fmt.Sprintf("%s on the target has its roles, but the target still denies these permissions:\n%s\nAsk the administrator of the target whether another authorizer than RBAC denies them",
		a.subject(), permissionList(missing)), nil
}
