// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"context"
	"encoding/json"
	"fmt"
	"net/url"
	"strings"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/internal/plugin/cli"
)

// issuerPath is where an API server describes its ServiceAccount issuer.
const issuerPath = "/.well-known/openid-configuration"

const chooseIssuer = "Give the hub's API server --service-account-issuer=https://HOST:PORT with an address of the hub that the targets reach. " +
	"Keep its present issuer as a second flag, so that existing tokens stay valid"

func (r *register) hubAccount() *corev1.ServiceAccount {
	return &corev1.ServiceAccount{
		APIVersion: "v1", Kind: "ServiceAccount",
		Namespace: r.env.ClustersNamespace, Name: v1alpha1.HubServiceAccount,
	}
}

// tryHubToken presents a hub token to the target, and returns the name that the target gives its user.
// If the target does not accept the token, tryHubToken prints the configuration that it needs.
func (r *register) tryHubToken(ctx context.Context) (user string, err error) {
	if err := r.hub.Create(ctx, r.hubAccount(), cli.FieldOwner); client.IgnoreAlreadyExists(err) != nil {
		return "", fmt.Errorf("create %s on the hub: %w", nameOf(r.hubAccount()), err)
	}
	if r.wanted.Token, err = clusters.RequestHubToken(ctx, r.hub, r.env.ClustersNamespace, r.wanted.Audience); err != nil {
		return "", err
	}
	as, err := r.found.as(r.wanted)
	if err != nil {
		return "", err
	}
	review := &authenticationv1.SelfSubjectReview{}
	switch err := as.Create(ctx, review); {
	case err == nil:
		r.progress.Done("The target accepts the tokens of the hub")
		// The target may know the keys only from its cache.
		if trusted, err := r.readTrust(ctx); err == nil {
			r.checkDiscovery(ctx, trusted)
		}
		return review.Status.UserInfo.Username, nil
	case !apierrors.IsUnauthorized(err):
		return "", fmt.Errorf("present a token of the hub to the target: %w", err)
	}
	needed, err := r.readTrust(ctx)
	if err != nil {
		return "", err
	}
	fmt.Fprintln(r.env.Out, needed)
	r.checkDiscovery(ctx, needed)
	return "", fmt.Errorf("%s does not accept the tokens of the hub, so the registration is unchanged. Give its API servers the printed configuration, and run the command again. "+
		"If they have had it for a minute, compare the audience, check that they can read the two printed addresses without a credential, and search their logs for \"oidc\". "+
		"If the hub has a new signing key, wait up to an hour or restart them", r.target)
}

// issuer is the ServiceAccount issuer of a cluster.
type issuer struct {
	URL  string `json:"issuer"`
	Keys string `json:"jwks_uri"`
}

func (i issuer) discoveryURL() string { return strings.TrimSuffix(i.URL, "/") + issuerPath }

// readIssuer returns an empty issuer if the cluster publishes none, because its issuer is no https address.
func readIssuer(ctx context.Context, of *cli.Cluster) (found issuer, err error) {
	c, err := discovery.NewDiscoveryClientForConfig(of.Config)
	if err != nil {
		return found, err
	}
	body, err := c.RESTClient().Get().AbsPath(issuerPath).DoRaw(ctx)
	if err == nil {
		err = json.Unmarshal(body, &found)
	}
	if client.IgnoreNotFound(err) != nil {
		return found, fmt.Errorf("get %s on %s: %w", issuerPath, of, err)
	}
	return found, nil
}

// trust is what the API server of a target needs to accept hub tokens.
type trust struct {
	issuer
	subject, audience string
	// ca is set if the hub's API server itself serves the issuer's address with a private CA.
	ca []byte
}

func (r *register) readTrust(ctx context.Context) (*trust, error) {
	hub, err := readIssuer(ctx, r.hub)
	if err != nil {
		return nil, err
	}
	target, err := readIssuer(ctx, r.target)
	if err != nil {
		return nil, err
	}
	at, err := url.Parse(hub.URL)
	switch {
	case err != nil, at.Scheme != "https":
		return nil, fmt.Errorf("the ServiceAccount issuer of the hub is not an https address. %s", chooseIssuer)
	// An API server does not start with its own issuer in the configuration.
	case hub.URL == target.URL, strings.HasPrefix(at.Hostname()+".", "kubernetes.default."):
		return nil, fmt.Errorf("the target cannot trust the hub's ServiceAccount issuer %s, because that address means the target itself there. %s", hub.URL, chooseIssuer)
	}
	subject := "system:serviceaccount:" + r.env.ClustersNamespace + ":" + v1alpha1.HubServiceAccount
	return &trust{issuer: hub, subject: subject, audience: r.wanted.Audience, ca: issuerCA(r.hub, at)}, nil
}

// issuerCA returns the CA of the hub's kubeconfig, if the hub's API server serves the issuer.
func issuerCA(hub *cli.Cluster, at *url.URL) []byte {
	cfg := rest.AnonymousClientConfig(hub.Config)
	if rest.LoadTLSFiles(cfg) != nil {
		return nil
	}
	found, err := candidate{server: at}.reach(hub, [][]byte{cfg.CAData})
	if err != nil {
		return nil
	}
	return found.ca
}

// userPrefix keeps the user apart from the ServiceAccounts of the target and of other hubs. The
// --oidc flags of an API server have the same default.
func (t *trust) userPrefix() string { return t.URL + "#" }

func (t *trust) user() string { return t.userPrefix() + t.subject }

// String returns a file for the flag --authentication-config. Kubernetes 1.30 has no newer version of it.
func (t *trust) String() string {
	ca := "# The certificate of the issuer must have this host. If its CA is private, add the PEM as certificateAuthority."
	if len(t.ca) > 0 {
		const indent = "\n      "
		ca = "certificateAuthority: |" + indent + strings.ReplaceAll(strings.TrimSpace(string(t.ca)), "\n", indent)
	}
	return fmt.Sprintf(`# For --authentication-config of each API server of the target. If it has such a file, add the
# entry of jwt. If that file has this issuer, add only the audience and the missing rules.
# The API servers must be able to read these addresses without a credential:
#   %s
#   %s
apiVersion: apiserver.config.k8s.io/v1beta1
kind: AuthenticationConfiguration
jwt:
- issuer:
    url: %q
    audiences: [%q]
    audienceMatchPolicy: MatchAny
    %s
  claimValidationRules:
  - {claim: sub, requiredValue: %q}
  - {expression: "int(claims.exp) - int(claims.iat) <= %d", message: "the token lasts longer than those of the operator"}
  claimMappings:
    username: {claim: sub, prefix: %q}`,
		t.discoveryURL(), t.Keys, t.URL, t.audience, ca, t.subject, int(clusters.HubTokenLifetime.Seconds()), t.userPrefix())
}
