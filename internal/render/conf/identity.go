// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"slices"
	"strconv"
	"strings"

	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/ini"
)

// logins are the sections that get the service user and its password.
var logins = []string{"keystone_authtoken", "nova", "service_user"}

// setIdentity sets the Keystone user of the services. The environment of the pods contains the
// passwords.
func setIdentity(doc *ini.Document, c *v1alpha1.Cinder) {
	user := c.Spec.EffectiveServiceUser()
	if user == nil {
		// The schema requires a service user with Keystone. An object that bypassed the schema gets
		// the default user, so that its file still enables Keystone.
		user = (&v1alpha1.CinderSpec{ServiceUser: &v1alpha1.ServiceUserSpec{}}).EffectiveServiceUser()
	}
	for _, section := range logins {
		set := func(key, value string) { doc.Set(section, key, strings.TrimSpace(value)) }
		set("auth_type", "password")
		set("auth_url", c.Spec.KeystoneEndpoint)
		set("project_domain_name", user.ProjectDomainName)
		set("project_name", user.ProjectName)
		set("user_domain_name", user.UserDomainName)
		set("username", user.Username)
		if region := c.Spec.EffectiveRegion(); region != "" {
			set("region_name", region)
		}
	}
	setRegion(doc, c)
	doc.Set("nova", "interface", "internal")
	// Without a timeout, a Nova that does not answer would hold a volume and its lock forever.
	doc.Set("nova", "timeout", "120")
	doc.Set("service_user", "send_service_user_token", "true")
	// Glance tells the location of an image only to a service, and Ceph clones an image only from its
	// location. auth_section would hide a login that the user has written into [glance].
	if !specSets(&c.Spec, "glance", "auth_type") {
		doc.Set("glance", "auth_type", "password")
		doc.Set("glance", "auth_section", "service_user")
	}
}

// inNovaLogin reports whether an option describes the user whose password is in secretConfig.
func inNovaLogin(spec *v1alpha1.CinderSpec, o setting) bool {
	names := []string{"project_domain_name", "project_name", "user_domain_name", "user_id", "username"}
	return o.section == "nova" && spec.HasNovaPassword() && slices.Contains(names, o.name)
}

// namesOtherUser reports whether an option can replace the service user in a login.
func namesOtherUser(spec *v1alpha1.CinderSpec, o setting) bool {
	user := spec.EffectiveServiceUser()
	if user == nil || !slices.Contains(logins, o.section) {
		return false
	}
	otherName := o.name == "username" && o.value != user.Username
	return o.name == "user_id" || otherName
}

// sharedPassword returns the suffix for an option that names another user, who has no password of its own.
func sharedPassword(section string) string {
	next := "name the user there"
	if section == "nova" {
		next = "set spec.secretConfig.nova.password"
	}
	return " (this user logs in with the password of spec.serviceUser; " + next + ")"
}

// setRegion names the region of Glance and Barbican, in case Cinder looks for them in the catalog.
func setRegion(doc *ini.Document, c *v1alpha1.Cinder) {
	region := c.Spec.EffectiveRegion()
	if region == "" {
		return
	}
	doc.Set("glance", "region_name", region)
	if specSets(&c.Spec, sectionKeyManager, "backend") {
		doc.Set("barbican", "barbican_region_name", region)
	}
}

// setTokenValidation sets how the API checks the tokens of clients.
func setTokenValidation(doc *ini.Document, c *v1alpha1.Cinder, f render.Facts) {
	set := func(key, value string) { doc.Set("keystone_authtoken", key, value) }
	// Without a timeout, a Keystone that drops packets would hold each API worker forever.
	set("http_connect_timeout", "30")
	set("memcached_servers", strings.Join(f.EffectiveCacheServers(c), ","))
	// The API believes what memcached says about a token, and memcached has no login. The key is in the environment.
	set("memcache_security_strategy", "ENCRYPT")
	// Access rules of application credentials name this type. The correction access-rules adds its aliases.
	set("service_type", "volumev3")
	// The default of keystonemiddleware depends on its version.
	set("service_token_roles_required", strconv.FormatBool(c.Spec.API == nil || ptr.Deref(c.Spec.API.ServiceTokenRolesRequired, true)))
	set("www_authenticate_uri", strings.TrimSpace(c.Spec.EffectiveKeystonePublicEndpoint()))
}

// SetsTokenCacheKey reports whether the user gives the key for the tokens in memcached.
func SetsTokenCacheKey(spec *v1alpha1.CinderSpec) bool {
	return specSets(spec, "keystone_authtoken", "memcache_secret_key")
}

func setKeyManager(doc *ini.Document, c *v1alpha1.Cinder) {
	if c.Spec.KeyManager == nil || c.Spec.KeyManager.Barbican == nil {
		return
	}
	doc.Set("key_manager", "backend", "barbican")
	doc.Set("barbican", "auth_endpoint", strings.TrimSpace(c.Spec.KeystoneEndpoint))
	doc.Set("barbican", "barbican_endpoint", strings.TrimSpace(c.Spec.KeyManager.Barbican.Endpoint))
	doc.Set("barbican", "barbican_endpoint_type", "internal")
	if !c.Spec.KeystoneEnabled() {
		return
	}
	// A restore asks for the key at its end, when the token of the user may have expired.
	doc.Set("barbican", "send_service_user_token", "true")
	if !specSets(&c.Spec, "barbican_service_user", "auth_type") {
		doc.Set("barbican_service_user", "auth_section", "service_user")
	}
}
