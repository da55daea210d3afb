// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"net/url"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

func (c *check) endpoints(path *field.Path, spec, before *v1alpha1.CinderSpec) {
	c.endpoint(path.Child("keystoneEndpoint"), spec.KeystoneEndpoint, before.KeystoneEndpoint)
	c.endpoint(path.Child("keystonePublicEndpoint"), spec.KeystonePublicEndpoint, before.KeystonePublicEndpoint)
	c.endpoint(path.Child("glanceEndpoint"), spec.GlanceEndpoint, before.GlanceEndpoint)
	c.endpoint(path.Child("keyManager", "barbican", "endpoint"), barbicanEndpoint(spec), barbicanEndpoint(before))
}

// endpoint refuses a URL without a host, or with a password. The API even sends the URL of Keystone to clients without a token.
func (c *check) endpoint(path *field.Path, endpoint, stored string) {
	switch u, err := url.Parse(strings.TrimSpace(endpoint)); {
	case endpoint == "":
	case err != nil || u.Hostname() == "":
		c.invalid(path, withoutPassword(endpoint), "must be a URL with a host, such as https://service.example.org:8443, and not a list of URLs")
	case withoutPassword(endpoint) != endpoint:
		c.harmful(path, endpoint == stored, "the URL has a password, and anyone who can read this Cinder can see it; remove the password")
	}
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

// keystoneNames checks the names and IDs of Keystone's objects, which become lines of cinder.conf.
func (c *check) keystoneNames(path *field.Path, spec *v1alpha1.CinderSpec) {
	c.typedName(path.Child("region"), spec.Region)
	if u, at := spec.ServiceUser, path.Child("serviceUser"); u != nil {
		c.typedName(at.Child("username"), u.Username)
		c.typedName(at.Child("projectName"), u.ProjectName)
		c.typedName(at.Child("userDomainName"), u.UserDomainName)
		c.typedName(at.Child("projectDomainName"), u.ProjectDomainName)
	}
	if t, at := spec.InternalTenant, path.Child("internalTenant"); t != nil {
		c.typedName(at.Child("projectID"), t.ProjectID)
		c.typedName(at.Child("userID"), t.UserID)
	}
}
