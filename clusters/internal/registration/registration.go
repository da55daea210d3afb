// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package registration

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/clusters/internal/transport"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"

	capikubeconfig "sigs.k8s.io/cluster-api/util/kubeconfig"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Registration is an accepted registration. Clients of the cluster are made from these fields only.
type Registration struct {
	transport.Endpoint
	// Namespaces are the only namespaces of the target that the operator uses, sorted. Empty means
	// all.
	Namespaces []string
	// AllowedNamespaces are the namespaces of the hub whose custom resources may use the cluster,
	// sorted. The entry "*" allows all. nil means that the registration does not set them: see
	// Allows.
	AllowedNamespaces []string
	// APIServerCIDRs are the networks from which the target's API servers reach pods. If empty, the
	// operator asks the cluster for the addresses of its API servers.
	APIServerCIDRs []netip.Prefix
}

// AllNamespaces is the entry of AllowedNamespaces that allows every namespace of the hub.
const AllNamespaces = v1alpha1.AdmitsAll

// Allows reports whether custom resources in a namespace of the hub may use the cluster. If the
// registration does not set AllowedNamespaces, Allows returns true, or false if requireList is set.
func (r *Registration) Allows(hubNamespace string, requireList bool) bool {
	if r.AllowedNamespaces == nil {
		return !requireList
	}
	return slices.Contains(r.AllowedNamespaces, AllNamespaces) || slices.Contains(r.AllowedNamespaces, hubNamespace)
}

// AllowedSummary returns the namespaces that Allows accepts as a short text. It shortens a long
// list in the same way as kubectl.
func (r *Registration) AllowedSummary(requireList bool) string {
	const most = 3
	switch names := r.AllowedNamespaces; {
	case names == nil && requireList:
		return v1alpha1.AdmitsNone
	case names == nil, slices.Contains(names, AllNamespaces):
		return v1alpha1.AdmitsAll
	case len(names) > most:
		return fmt.Sprintf("%s + %d more...", strings.Join(names[:most], ","), len(names)-most)
	default:
		return strings.Join(names, ",")
	}
}

// Covers reports whether the operator may use a namespace of the target. If Namespaces is empty, it
// may use all.
func (r *Registration) Covers(namespace string) bool {
	return len(r.Namespaces) == 0 || slices.Contains(r.Namespaces, namespace)
}

// WatchedNamespaces returns the namespaces of the target that the operator watches. If limited is
// false, it watches all. If limited is true and there are no namespaces, it watches none. The
// parameter only is the single namespace that the operator serves, or empty if the operator serves
// all.
func (r *Registration) WatchedNamespaces(only string) (namespaces []string, limited bool) {
	switch {
	case only == "":
		return r.Namespaces, len(r.Namespaces) > 0
	case r.Covers(only):
		return []string{only}, true
	}
	return nil, true
}

// Host returns scheme, host and port of the server. Only this part of the address is shown to
// users.
func (r *Registration) Host() string {
	return r.Server.Scheme + "://" + r.Server.Host
}

// SameConnection reports whether a connection that was made for r can also serve o. The tokens may
// differ, because a connection can change its token.
func (r *Registration) SameConnection(o *Registration) bool {
	return r.Server.String() == o.Server.String() &&
		r.ServerName == o.ServerName &&
		bytes.Equal(r.CA, o.CA) &&
		r.Insecure == o.Insecure &&
		proxyString(r.Proxy) == proxyString(o.Proxy) &&
		bytes.Equal(r.Cert, o.Cert) &&
		bytes.Equal(r.Key, o.Key) &&
		(r.Token == "") == (o.Token == "") &&
		slices.Equal(r.Namespaces, o.Namespaces) &&
		slices.Equal(r.APIServerCIDRs, o.APIServerCIDRs)
}

// sameAllowedNamespaces reports whether r and o allow the same namespaces of the hub.
func (r *Registration) sameAllowedNamespaces(o *Registration) bool {
	return (r.AllowedNamespaces == nil) == (o.AllowedNamespaces == nil) &&
		slices.Equal(r.AllowedNamespaces, o.AllowedNamespaces)
}

func proxyString(u *url.URL) string {
	if u == nil {
		return ""
	}
	return u.String()
}

// Refusal says why a registration is refused.
type Refusal struct {
	// Reason is the reason of the condition Accepted.
	Reason string
	// Field is the invalid field: a key of the registration, or a path into its kubeconfig.
	Field string
	// Message says what is wrong with the field. It never contains the value, which may be a
	// credential.
	Message string
}

func (r *Refusal) String() string {
	return r.Reason + ": " + r.Detail()
}

// Detail returns the reason as one sentence for a condition.
func (r *Refusal) Detail() string {
	return strings.TrimSpace(r.Field + " " + r.Message)
}

// Parsed is the result of parsing the registration of one cluster. It holds either the accepted
// Registration or the Refusal.
type Parsed struct {
	// Source says whether a Secret or Cluster API registers the cluster.
	Source v1alpha1.TargetClusterSource
	// Ref is the object that registers the cluster. It owns the TargetCluster, and events are
	// recorded on it.
	Ref     corev1.ObjectReference
	Reg     *Registration // nil if refused
	Refusal *Refusal
	// Ignored is another object that registers the same name. It is usually empty.
	Ignored corev1.ObjectReference
	// UnknownKeys lists the keys of the Secret that the operator ignores.
	UnknownKeys string
}

// ObjectName returns kind, namespace and name of the object that users must correct.
func (p *Parsed) ObjectName() string { return ObjectName(p.Ref) }

// ObjectName returns kind, namespace and name of an object for messages.
func ObjectName(ref corev1.ObjectReference) string {
	return fmt.Sprintf("%s %s/%s", ref.Kind, ref.Namespace, ref.Name)
}

// Equal reports whether both have the same content.
func (p *Parsed) Equal(o *Parsed) bool {
	if p.Source != o.Source || p.Ref.UID != o.Ref.UID || p.Ignored.UID != o.Ignored.UID || p.UnknownKeys != o.UnknownKeys || (p.Refusal == nil) != (o.Refusal == nil) {
		return false
	}
	if p.Refusal != nil {
		return *p.Refusal == *o.Refusal
	}
	return p.Reg.Token == o.Reg.Token && p.Reg.SameConnection(o.Reg) && p.Reg.sameAllowedNamespaces(o.Reg)
}

func rawFromSecret(secret *corev1.Secret) rawRegistration {
	missing := ""
	if len(secret.Data) > 0 {
		missing = fmt.Sprintf("is missing or empty; the Secret has %s", strings.Join(slices.Sorted(maps.Keys(secret.Data)), ", "))
	}
	return rawRegistration{
		Kubeconfig:        secret.Data[v1alpha1.RegistrationKeyKubeconfig],
		Missing:           missing,
		Namespaces:        optionalValue(secret.Data, v1alpha1.RegistrationKeyNamespaces),
		AllowedNamespaces: optionalValue(secret.Data, v1alpha1.RegistrationKeyAllowedNamespaces),
		APIServerCIDRs:    optionalValue(secret.Data, v1alpha1.RegistrationKeyAPIServerCIDRs),
		UnknownKeys:       strings.Join(unknownKeys(secret.Data), ", "),
	}
}

// unknownKeys returns the keys that the operator ignores, sorted. A misspelled allowedNamespaces
// would otherwise open the cluster to all namespaces without a word.
func unknownKeys(data map[string][]byte) []string {
	known := []string{
		v1alpha1.RegistrationKeyKubeconfig, v1alpha1.RegistrationKeyNamespaces,
		v1alpha1.RegistrationKeyAllowedNamespaces, v1alpha1.RegistrationKeyAPIServerCIDRs,
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(data)), func(key string) bool { return slices.Contains(known, key) })
}

func optionalValue(data map[string][]byte, key string) *string {
	raw, ok := data[key]
	if !ok {
		return nil
	}
	s := string(raw)
	return &s
}

// ParseOptions allow registrations that are refused by default. Each field is a flag of the
// operator.
type ParseOptions struct {
	// AllowInsecure accepts a kubeconfig that does not verify the server's certificate.
	AllowInsecure bool
	// AllowLocal accepts a server or proxy with a loopback or link-local address.
	AllowLocal bool
}

// ParseSecret parses a registration Secret by the same rules as the operator. It does
// not call any cluster. Exactly one of the results is nil.
func ParseSecret(secret *corev1.Secret, opts ParseOptions) (*Registration, *Refusal) {
	return parseKubeconfig(rawFromSecret(secret), opts)
}

// Read reads the registration of a target cluster from the hub: from the registration
// Secret, or from the kubeconfig Secret of Cluster API. If the registration is refused, the error
// contains the reason.
func Read(ctx context.Context, hub client.Reader, source v1alpha1.TargetClusterSource, key client.ObjectKey, opts ParseOptions) (*Registration, error) {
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
	reg, refusal := ParseSecret(secret, opts)
	if refusal != nil {
		return nil, fmt.Errorf("the registration is refused: %s", refusal)
	}
	return reg, nil
}

// Config returns a plain client configuration for the cluster. The operator itself does not use it:
// the operator runs for months and needs its own transport, which limits the harm that a hostile
// cluster can do.
func (r *Registration) Config() *rest.Config {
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

// ServiceAccountNamespace returns the namespace of the ServiceAccount that a token was issued for.
// It returns an empty string for any other credential. It does not verify the signature, because
// the API server does.
func ServiceAccountNamespace(token string) string {
	parts := strings.Split(token, ".")
	if len(parts) != 3 {
		return ""
	}
	payload, err := base64.RawURLEncoding.DecodeString(parts[1])
	if err != nil {
		return ""
	}
	var claims struct {
		Subject string `json:"sub"`
	}
	if err := json.Unmarshal(payload, &claims); err != nil {
		return ""
	}
	account, ok := strings.CutPrefix(claims.Subject, "system:serviceaccount:")
	if !ok {
		return ""
	}
	namespace, _, _ := strings.Cut(account, ":")
	return namespace
}
