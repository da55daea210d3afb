// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// The defaults of references and addresses.
const (
	DefaultDatabasePort      int32 = 3306
	MemcachedPort                  = "11211"
	DefaultCacheBackend            = "dogpile.cache.pymemcache"
	DefaultPasswordKey             = "password"
	DefaultCABundleKey             = "ca.crt"
	DefaultSecretStoreName         = "openbao-cluster-store"
	DefaultGatewayPath             = "/"
	DefaultServiceUsername         = "cinder"
	DefaultServiceProject          = "service"
	DefaultServiceDomainName       = "Default"
)

// Reference returns what a container's image field takes: repository@digest, or repository:tag.
func (i ImageSpec) Reference() string {
	if i.Digest != "" {
		return i.Repository + "@" + i.Digest
	}
	return i.Repository + ":" + i.Tag
}

// EffectivePullPolicy returns when a node pulls the image: what the image says, else fallback, else IfNotPresent for a
// digest, which never changes, and Always for a tag.
func (i ImageSpec) EffectivePullPolicy(fallback corev1.PullPolicy) corev1.PullPolicy {
	policy := corev1.PullAlways
	if i.Digest != "" {
		policy = corev1.PullIfNotPresent
	}
	return or(i.PullPolicy, or(fallback, policy))
}

// EffectiveKey returns the key that is read: the one the reference names, or fallback.
func (r SecretRefSpec) EffectiveKey(fallback string) string {
	return or(r.Key, fallback)
}

// EffectiveKey returns the key that is read: the one the reference names, or fallback.
func (r KeyRefSpec) EffectiveKey(fallback string) string {
	return or(r.Key, fallback)
}

// Managed says whether mariadb-operator resources provide the database. A brownfield database is one that is not.
func (d DatabaseSpec) Managed() bool {
	return d.ClusterRef != nil
}

// The accounts and databases of a managed server that MariaDB and mariadb-operator need for themselves.
var (
	reservedAccounts  = []string{"mariadb.sys", "mysql", "repl", "root"}
	reservedDatabases = []string{"information_schema", "mysql", "performance_schema", "sys"}
)

// ReservedAccount tells whether the account that a Cinder of this name gets on a managed server is one of the server's own.
// Its password would be changed to the one of the Cinder.
func (d DatabaseSpec) ReservedAccount(cinder string) bool {
	return d.Managed() && d.EffectiveCredentialsMode() == CredentialsModeStatic && slices.Contains(reservedAccounts, cinder)
}

// ReservedDatabase tells whether the database is one of a managed server's own. The Cinder could change the accounts of
// others there, and its deletion would delete them.
func (d DatabaseSpec) ReservedDatabase() bool {
	return d.Managed() && slices.Contains(reservedDatabases, strings.ToLower(d.Database))
}

// EffectivePort returns the TCP port of the database: 3306 when unset.
func (d DatabaseSpec) EffectivePort() int32 {
	return ptr.Deref(d.Port, DefaultDatabasePort)
}

// EffectiveCredentialsMode returns the mode, Static when unset.
func (d DatabaseSpec) EffectiveCredentialsMode() CredentialsMode {
	return or(d.CredentialsMode, CredentialsModeStatic)
}

// Retained says whether the database stays when its Cinder is deleted.
func (d DatabaseSpec) Retained() bool {
	return !d.Managed() || d.DeletionPolicy != DatabaseDeletionPolicyDelete
}

// EffectiveMode returns the mode of a tls block. It defaults to verify-full with a CA, and to require without one. It is empty on nil.
func (t *DatabaseTLSSpec) EffectiveMode() DatabaseTLSMode {
	if t == nil {
		return ""
	}
	if t.CABundleSecretRef != nil {
		return or(t.Mode, DatabaseTLSVerifyFull)
	}
	return or(t.Mode, DatabaseTLSRequire)
}

// IgnoresCA says whether the block names a CA, and its mode encrypts without verifying the server. It may be called on nil.
func (t *DatabaseTLSSpec) IgnoresCA() bool {
	mode := t.EffectiveMode()
	unverified := mode == DatabaseTLSPrefer || mode == DatabaseTLSRequire
	return unverified && t.CABundleSecretRef != nil
}

// Enabled says whether connections to the database use TLS: there is a tls block, and it is not disabled. It may be
// called on nil.
func (t *DatabaseTLSSpec) Enabled() bool {
	return t != nil && t.EffectiveMode() != DatabaseTLSDisabled
}

// EffectiveServers returns the memcached servers as host:port: the listed ones, or the managed Memcached's Service.
func (c CacheSpec) EffectiveServers() []string {
	if c.ClusterRef != nil {
		return []string{c.ClusterRef.Name + ":" + MemcachedPort}
	}
	var servers []string
	for _, server := range c.Servers {
		servers = append(servers, strings.TrimSpace(server))
	}
	return servers
}

// KeystoneEnabled says whether the services authenticate against Keystone. When not, auth_strategy is noauth.
func (s *CinderSpec) KeystoneEnabled() bool {
	return s.KeystoneEndpoint != ""
}

// EffectiveKeystoneEndpoint returns the URL of Keystone that the services use, without white space around it.
func (s *CinderSpec) EffectiveKeystoneEndpoint() string {
	return strings.TrimSpace(s.KeystoneEndpoint)
}

// EffectiveKeystonePublicEndpoint returns the URL of Keystone that clients are referred to: keystoneEndpoint when there
// is no other, and "" without Keystone.
func (s *CinderSpec) EffectiveKeystonePublicEndpoint() string {
	return trimmedOr(s.KeystonePublicEndpoint, s.EffectiveKeystoneEndpoint())
}

// EffectiveGlanceEndpoint returns the URL of Glance without white space around it, and "" when unset.
func (s *CinderSpec) EffectiveGlanceEndpoint() string {
	return strings.TrimSpace(s.GlanceEndpoint)
}

// EffectiveBarbicanEndpoint returns the URL of Barbican without white space around it, and "" without Barbican.
func (s *CinderSpec) EffectiveBarbicanEndpoint() string {
	if s.KeyManager == nil || s.KeyManager.Barbican == nil {
		return ""
	}
	return strings.TrimSpace(s.KeyManager.Barbican.Endpoint)
}

// EffectiveRegion returns the region without white space around it, and "" when unset.
func (s *CinderSpec) EffectiveRegion() string {
	return strings.TrimSpace(s.Region)
}

// EffectiveInternalTenant returns the IDs of the internal tenant without white space around them, and nil if the spec has none.
func (s *CinderSpec) EffectiveInternalTenant() *InternalTenantSpec {
	if s.InternalTenant == nil || s.InternalTenant.ProjectName != "" {
		return nil
	}
	return &InternalTenantSpec{ProjectID: strings.TrimSpace(s.InternalTenant.ProjectID), UserID: strings.TrimSpace(s.InternalTenant.UserID)}
}

// EffectiveServiceUser returns the identity of the services with every field set, and nil when the spec has none. The names
// have no white space around them.
func (s *CinderSpec) EffectiveServiceUser() *ServiceUserSpec {
	if s.ServiceUser == nil {
		return nil
	}
	u := *s.ServiceUser
	return &ServiceUserSpec{
		Username:          trimmedOr(u.Username, DefaultServiceUsername),
		ProjectName:       trimmedOr(u.ProjectName, DefaultServiceProject),
		UserDomainName:    trimmedOr(u.UserDomainName, DefaultServiceDomainName),
		ProjectDomainName: trimmedOr(u.ProjectDomainName, DefaultServiceDomainName),
		SecretRef:         SecretRefSpec{Name: u.SecretRef.Name, Key: u.SecretRef.EffectiveKey(DefaultPasswordKey)},
	}
}

// EffectiveSecretStore returns the store that has to be ready before credentials are read, and whether the spec names
// it. One it does not name, the ClusterSecretStore openbao-cluster-store, only counts where secret stores are served.
func (s *CinderSpec) EffectiveSecretStore() (store SecretStoreRefSpec, explicit bool) {
	if s.SecretStoreRef == nil {
		return SecretStoreRefSpec{Kind: SecretStoreKindCluster, Name: DefaultSecretStoreName}, false
	}
	store = *s.SecretStoreRef
	store.Kind = or(store.Kind, SecretStoreKindCluster)
	return store, true
}

// EffectivePath returns the path prefix the API is published at: / when unset.
func (g GatewaySpec) EffectivePath() string {
	return trimmedOr(g.Path, DefaultGatewayPath)
}

// EffectiveHostname returns the host name the API is published at, in lower case and without white space around it.
func (g GatewaySpec) EffectiveHostname() string {
	return strings.ToLower(strings.TrimSpace(g.Hostname))
}

// trimmedOr returns value without white space around it, or fallback when nothing else is left.
func trimmedOr(value, fallback string) string {
	return or(strings.TrimSpace(value), fallback)
}

// or returns value, or fallback when value is the zero value of its type.
func or[T comparable](value, fallback T) T {
	var zero T
	if value == zero {
		return fallback
	}
	return value
}
