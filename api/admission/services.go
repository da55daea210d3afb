// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"net/url"
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// The CEL rules of the schema use the same expressions.
var (
	imageTag = regexp.MustCompile(`:[^/]*$`)
	hostPort = regexp.MustCompile(`^[^:]*:[0-9]*$`)
)

func (c *check) image(path *field.Path, image v1alpha1.ImageSpec) {
	c.required(path.Child("repository"), image.Repository, 0, patternRepository)
	// An image reference can have both a tag and a digest, so a tag is an error only without a
	// digest.
	if image.Digest == "" && imageTag.MatchString(image.Repository) {
		c.invalid(path.Child("repository"), image.Repository, "must not contain a tag; set image.tag instead")
	}
	c.optional(path.Child("tag"), image.Tag, 0, patternTag)
	c.optional(path.Child("digest"), image.Digest, 0, patternDigest)
	if image.Tag == "" && image.Digest == "" {
		c.invalid(path, image.Repository, "at least one of image.tag or image.digest must be set")
	}
	enum(c, path.Child("pullPolicy"), image.PullPolicy, false, corev1.PullAlways, corev1.PullIfNotPresent, corev1.PullNever)
}

func (c *check) database(path *field.Path, d v1alpha1.DatabaseSpec) {
	if d.ClusterRef != nil {
		c.reference(path.Child("clusterRef"), d.ClusterRef.Name)
	}
	if (d.ClusterRef != nil) == (d.Host != "") {
		c.invalid(path, d.Database, "exactly one of clusterRef or host must be set")
	}
	c.optional(path.Child("host"), d.Host, 0, patternHost)
	if hostPort.MatchString(d.Host) {
		c.invalid(path.Child("host"), d.Host, "must not contain a port; set database.port instead")
	}
	atLeast(c, path.Child("port"), d.Port, 1)
	atMost(c, path.Child("port"), d.Port, 65535)
	c.required(path.Child("database"), d.Database, 64, patternDatabase)
	if d.ReservedDatabase() {
		c.invalid(path.Child("database"), d.Database, "MariaDB reserves this database for its own data; choose another name")
	}
	c.secret(path.Child("secretRef"), d.SecretRef)
	enum(c, path.Child("credentialsMode"), d.CredentialsMode, false, v1alpha1.CredentialsModeStatic, v1alpha1.CredentialsModeDynamic)
	if d.CredentialsMode == v1alpha1.CredentialsModeDynamic && d.ClusterRef == nil {
		c.invalid(path, d.CredentialsMode, "credentialsMode Dynamic requires clusterRef (managed mode)")
	}
	if d.TLS != nil {
		tls := path.Child("tls")
		enum(c, tls.Child("mode"), d.TLS.Mode, false, v1alpha1.DatabaseTLSDisabled, v1alpha1.DatabaseTLSPrefer,
			v1alpha1.DatabaseTLSRequire, v1alpha1.DatabaseTLSVerifyCA, v1alpha1.DatabaseTLSVerifyFull)
		if d.TLS.CABundleSecretRef != nil {
			c.secret(tls.Child("caBundleSecretRef"), *d.TLS.CABundleSecretRef)
		}
		if d.TLS.ClientCertSecretRef != nil {
			c.secret(tls.Child("clientCertSecretRef"), *d.TLS.ClientCertSecretRef)
		}
	}
	atLeast(c, path.Child("burstConnections"), d.BurstConnections, 0)
	atMost(c, path.Child("burstConnections"), d.BurstConnections, 100000)
	enum(c, path.Child("deletionPolicy"), d.DeletionPolicy, false, v1alpha1.DatabaseDeletionPolicyDelete, v1alpha1.DatabaseDeletionPolicyRetain)
	atLeast(c, path.Child("replicas"), d.Replicas, 1)
	c.optional(path.Child("storageSize"), d.StorageSize, 0, patternStorageSize)
}

// secret checks a reference to a Secret.
func (c *check) secret(path *field.Path, ref v1alpha1.SecretRefSpec) {
	if ref == (v1alpha1.SecretRefSpec{}) {
		c.errs = append(c.errs, field.Required(path, ""))
	}
	c.subdomain(path, ref.Name)
}

func (c *check) cache(path *field.Path, cache v1alpha1.CacheSpec) {
	if cache.ClusterRef != nil {
		c.reference(path.Child("clusterRef"), cache.ClusterRef.Name)
		if controlIn(cache.ClusterRef.Name) == msgNewline {
			c.invalid(path, cache.ClusterRef.Name, "clusterRef.name must not contain a newline")
		}
	}
	if (cache.ClusterRef != nil) == (len(cache.Servers) > 0) {
		c.invalid(path, cache.Backend, "exactly one of clusterRef or servers must be set")
	}
	servers := path.Child("servers")
	c.count(servers, len(cache.Servers), 0, 32)
	for i, server := range cache.Servers {
		if server == "" {
			c.match(servers.Index(i), server, patternOneLine)
		}
		c.optional(servers.Index(i), server, maxNameLength, patternOneLine)
	}
	c.noControl(path.Child("backend"), cache.Backend, cache.Backend)
	atLeast(c, path.Child("replicas"), cache.Replicas, 1)
}

func (c *check) messaging(path *field.Path, m v1alpha1.MessagingSpec) {
	if m.ClusterRef != nil {
		c.reference(path.Child("clusterRef"), m.ClusterRef.Name)
	}
	if m.SecretRef != nil {
		c.secret(path.Child("secretRef"), *m.SecretRef)
	}
	if (m.ClusterRef != nil) == (m.SecretRef != nil) {
		c.invalid(path, "", "exactly one of clusterRef or secretRef must be set")
	}
	if m.TLS != nil {
		c.secret(path.Child("tls", "caBundleSecretRef"), m.TLS.CABundleSecretRef)
	}
	atLeast(c, path.Child("replicas"), m.Replicas, 1)
}

// endpoint checks a URL, which must have a host. An empty value is an error only if must is set.
func (c *check) endpoint(path *field.Path, endpoint string, must bool) {
	if endpoint == "" {
		if must {
			c.errs = append(c.errs, field.Required(path, ""))
		}
		return
	}
	if !patternEndpoint.MatchString(endpoint) {
		c.match(path, withoutPassword(endpoint), patternEndpoint)
		return
	}
	if u, err := url.Parse(strings.TrimSpace(endpoint)); err != nil || u.Hostname() == "" {
		c.invalid(path, withoutPassword(endpoint), "must be a URL with a host, such as https://service.example.org:8443, and not a list of URLs")
	}
}

// endpointPasswords refuses a password in a URL. The API even sends the URL of Keystone to clients without a token.
func (c *check) endpointPasswords(path *field.Path, spec, before *v1alpha1.CinderSpec) {
	compare := func(at *field.Path, now, was string) {
		if withoutPassword(now) != now && !c.refused(at) {
			c.harmful(at, now == was, "the URL has a password, and anyone who can read this Cinder can see it; remove the password")
		}
	}
	compare(path.Child("keystoneEndpoint"), spec.KeystoneEndpoint, before.KeystoneEndpoint)
	compare(path.Child("keystonePublicEndpoint"), spec.KeystonePublicEndpoint, before.KeystonePublicEndpoint)
	compare(path.Child("glanceEndpoint"), spec.GlanceEndpoint, before.GlanceEndpoint)
	compare(path.Child("keyManager", "barbican", "endpoint"), barbicanEndpoint(spec), barbicanEndpoint(before))
}

func barbicanEndpoint(spec *v1alpha1.CinderSpec) string {
	if spec.KeyManager == nil || spec.KeyManager.Barbican == nil {
		return ""
	}
	return spec.KeyManager.Barbican.Endpoint
}

// withoutPassword returns a URL in the form that a message may show.
func withoutPassword(endpoint string) string {
	for _, password := range catalog.Passwords("", endpoint) {
		endpoint = strings.ReplaceAll(endpoint, password, "xxxxx")
	}
	return endpoint
}

// keyRef checks a reference to a key of a Secret or a ConfigMap.
func (c *check) keyRef(path *field.Path, ref *v1alpha1.KeyRefSpec) {
	if ref == nil {
		return
	}
	c.subdomain(path, ref.Name)
	c.optional(path.Child("key"), ref.Key, maxNameLength, patternDataKey)
}

func (c *check) caBundle(path *field.Path, b *v1alpha1.CABundleSpec) {
	if b == nil {
		return
	}
	if (b.SecretRef != nil) == (b.ConfigMapRef != nil) {
		c.invalid(path, "", "exactly one of secretRef or configMapRef must be set")
	}
	c.keyRef(path.Child("secretRef"), b.SecretRef)
	c.keyRef(path.Child("configMapRef"), b.ConfigMapRef)
}

func (c *check) serviceUser(path *field.Path, u *v1alpha1.ServiceUserSpec) {
	if u == nil {
		return
	}
	for _, f := range []struct{ name, value string }{
		{"username", u.Username},
		{"projectName", u.ProjectName},
		{"userDomainName", u.UserDomainName},
		{"projectDomainName", u.ProjectDomainName},
	} {
		c.typedName(path.Child(f.name), f.value)
	}
	c.secret(path.Child("secretRef"), u.SecretRef)
}

func (c *check) keyManager(path *field.Path, k *v1alpha1.KeyManagerSpec, keystone bool) {
	if k == nil {
		return
	}
	enum(c, path.Child("type"), k.Type, true, v1alpha1.KeyManagerBarbican)
	if (k.Type == v1alpha1.KeyManagerBarbican) != (k.Barbican != nil) {
		c.invalid(path, k.Type, "barbican must be set exactly when type is Barbican")
	}
	if k.Barbican != nil {
		c.endpoint(path.Child("barbican", "endpoint"), k.Barbican.Endpoint, true)
	}
	if !keystone {
		c.invalid(path, k.Type, "keyManager requires keystoneEndpoint (castellan authenticates against Keystone)")
	}
}

func (c *check) secretStore(path *field.Path, s *v1alpha1.SecretStoreRefSpec) {
	if s == nil {
		return
	}
	enum(c, path.Child("kind"), s.Kind, false, v1alpha1.SecretStoreKindCluster, v1alpha1.SecretStoreKindNamespaced)
	c.required(path.Child("name"), s.Name, 0, nil)
}
