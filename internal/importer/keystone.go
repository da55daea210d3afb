// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"regexp"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// withFamily matches a server of memcached with the prefix for IPv4.
var withFamily = regexp.MustCompile(`^inet:\[?([^\]]*?)\]?(:\d+)?$`)

func (c *converter) keystone() {
	s, main := c.section("keystone_authtoken"), c.section(defaults)
	for _, server := range list(s.changed("memcached_servers", "its servers are in spec.cache")) {
		c.spec.Cache.Servers = append(c.spec.Cache.Servers, withFamily.ReplaceAllString(server, "$1$2"))
	}
	if len(c.spec.Cache.Servers) == 0 {
		c.lacks("", "spec.cache", "add a file with [keystone_authtoken] memcached_servers")
	}
	c.caBundle()
	if strings.HasPrefix(main.get("auth_strategy"), "noauth") {
		main.use("auth_strategy", Decision, "without Keystone, the API answers only port-forward; set spec.keystoneEndpoint, or spec.api.allowUnauthenticated")
		return
	}
	if c.spec.KeystoneEndpoint = s.field("auth_url"); c.spec.KeystoneEndpoint == "" {
		c.lacks("", "spec.keystoneEndpoint", "add the file with [keystone_authtoken] auth_url")
	}
	c.spec.KeystonePublicEndpoint = cmp.Or(s.field("www_authenticate_uri"), s.changed("auth_uri", "it is spec.keystonePublicEndpoint"))
	c.spec.Region = cmp.Or(s.field("region_name"), c.section("nova").get("region_name"))
	user, password := login(s)
	user.SecretRef.Name = c.secret("keystone", render.KeyPassword, password, "the password of the service user")
	c.spec.ServiceUser = &user
	switch required := s.field("service_token_roles_required"); {
	case isFalse(required):
		c.spec.API = &v1alpha1.APISpec{ServiceTokenRolesRequired: new(false)}
	case required == "":
		c.decide("the new API accepts a service token only with the role service; give Nova's user this role")
	}
	c.novaLogin()
	// The operator has no password for another user here.
	tokens := c.section("service_user")
	if name := tokens.get("username"); name != "" && name != user.Username {
		tokens.use("username", Decision, "the user of [keystone_authtoken] sends the service tokens instead; give it the role service")
	}
	for _, name := range tokens.names() {
		if partOfLogin.MatchString(name) {
			tokens.drop(name)
		}
	}
}

var partOfLogin = regexp.MustCompile(`^(auth_(url|type|section)|user|project_|password|application_credential_)`)

// login takes the options of a user of Keystone.
func login(s scope) (user v1alpha1.ServiceUserSpec, password string) {
	domain := func(prefix string) string {
		switch id := s.get(prefix + "_domain_id"); id {
		case "":
		case "default":
			s.changed(prefix+"_domain_id", "the domain has its name Default instead")
			s.drop(prefix + "_domain_name")
			return v1alpha1.DefaultServiceDomainName
		default:
			s.use(prefix+"_domain_id", Decision, "the operator needs names instead of IDs; write them into the manifest")
		}
		return s.field(prefix + "_domain_name")
	}
	user = v1alpha1.ServiceUserSpec{Username: s.field("username"), ProjectName: s.field("project_name"), UserDomainName: domain("user"), ProjectDomainName: domain("project")}
	if strings.HasSuffix(s.get("auth_type"), "password") {
		s.drop("auth_type")
	}
	for _, name := range []string{"auth_type", "auth_section", "user_id", "project_id", "system_scope"} {
		s.use(name, Decision, "the operator logs in with the name and the password of a user, and the name of a project; write them into the manifest")
	}
	for _, name := range []string{"application_credential_id", "application_credential_name", "application_credential_secret"} {
		s.use(name, Decision, "the operator cannot use an application credential; it needs spec.serviceUser with the password of that user")
	}
	return user, s.use("password", InSecret, "")
}

// novaLogin keeps a separate user for the calls to Nova.
func (c *converter) novaLogin() {
	user, password := login(c.section("nova"))
	own := *c.spec.ServiceUser
	if own.SecretRef = user.SecretRef; password == "" || user == own {
		return
	}
	c.setSecret("nova", "password", password)
	for name, value := range map[string]string{
		"username": user.Username, "project_name": user.ProjectName, "user_domain_name": user.UserDomainName, "project_domain_name": user.ProjectDomainName,
	} {
		if value != "" {
			c.setExtra("nova", name, value)
		}
	}
}

// caBundle replaces the options that name the first CA file. An option with another file needs a decision later.
func (c *converter) caBundle() {
	var file string
	for _, at := range [][2]string{
		{"keystone_authtoken", "cafile"}, {"service_user", "cafile"}, {"nova", "cafile"}, {"glance", "cafile"},
		{defaults, "glance_ca_certificates_file"}, {"barbican", "verify_ssl_path"},
	} {
		s := c.section(at[0])
		if file = cmp.Or(file, s.get(at[1])); file == s.get(at[1]) {
			s.use(at[1], InSecret, noteFile)
		} else {
			s.use(at[1], Decision, "spec.caBundle has another file; add the certificates of this one to its Secret")
		}
	}
	if file != "" {
		c.spec.CABundle = &v1alpha1.CABundleSpec{SecretRef: &v1alpha1.KeyRefSpec{Name: c.fileSecret("ca", keyCA, file)}}
	}
}
