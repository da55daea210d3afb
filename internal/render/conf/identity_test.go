// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf_test

import (
	"slices"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

func TestCinderConf_TrimsURLsAndNames(t *testing.T) {
	c := rendertest.FullCinder()
	c.Spec.ServiceUser.Username = "cinder"
	want := joined(shared(t, c, ""))
	for _, field := range []*string{
		&c.Spec.KeystoneEndpoint, &c.Spec.KeystonePublicEndpoint, &c.Spec.GlanceEndpoint, &c.Spec.KeyManager.Barbican.Endpoint, &c.Spec.ServiceUser.Username,
	} {
		*field = " " + *field + "\n"
	}
	if got := joined(shared(t, c, "")); got != want {
		t.Errorf("white space changes the files:\n%s", got)
	}
}

func TestCABundle_IsNamedForEachClient(t *testing.T) {
	c := rendertest.KeystoneCinder()
	c.Spec.CABundle = &v1alpha1.CABundleSpec{SecretRef: &v1alpha1.KeyRefSpec{Name: "ca"}}
	data, _, err := conf.Shared(c, render.Facts{CABundle: "certificates"}, "")
	if err != nil || data["ca-bundle.crt"] != "certificates" {
		t.Fatalf("the bundle is %q, and the error %v", data["ca-bundle.crt"], err)
	}
	var got []string
	for section := range strings.SplitSeq(data["cinder.conf"], "\n\n") {
		if before, _, found := strings.Cut(section, " = /etc/cinder/cinder.conf.d/ca-bundle.crt"); found {
			lines := strings.Split(before, "\n")
			got = append(got, lines[0]+lines[len(lines)-1])
		}
	}
	const want = "[DEFAULT]glance_ca_certificates_file [barbican]verify_ssl_path [glance]cafile [keystone_authtoken]cafile [nova]cafile [service_user]cafile"
	if strings.Join(got, " ") != want {
		t.Errorf("the bundle is in the options %v", got)
	}
}

func TestCABundle_HasOnlyCertificates(t *testing.T) {
	const one, key = "-----BEGIN CERTIFICATE-----\nMAMCAQE=\n-----END CERTIFICATE-----\n", "-----BEGIN PRIVATE KEY-----\na2V5\n-----END PRIVATE KEY-----\n"
	for name, tc := range map[string]struct{ file, want, err string }{
		"with a key and a comment": {"# the root\n" + one + key + one, one + one, ""},
		"saved on Windows":         {"\ufeff" + strings.ReplaceAll(one, "\n", "\r\n"), one, ""},
		"indented":                 {strings.ReplaceAll("\n"+one, "\n", "\n  "), one, ""},
		"only a key":               {key, "", "no certificate"},
		"on one line":              {one + strings.ReplaceAll(one, "\n", " "), "", "damaged"},
		"cut short":                {one + strings.Replace(one, "AQE=", "", 1), "", "damaged"},
		"too large":                {strings.Repeat(one, 10000), "", "512 KiB"},
	} {
		got, err := conf.CABundle(tc.file)
		if got != tc.want || (err == nil) != (tc.err == "") || err != nil && !strings.Contains(err.Error(), tc.err) {
			t.Errorf("%s: got %q and the error %v", name, got, err)
		}
	}
}

func TestCinderConf_ChecksTheRoleOfServiceTokensUnlessToldOtherwise(t *testing.T) {
	for field, want := range map[*bool]string{nil: "true", new(true): "true", new(false): "false"} {
		c := rendertest.KeystoneCinder()
		c.Spec.API = &v1alpha1.APISpec{ServiceTokenRolesRequired: field}
		if !strings.Contains(joined(shared(t, c, "")), "service_token_roles_required = "+want) {
			t.Errorf("the option is not %s", want)
		}
	}
}

func TestCinderConf_KeepsAnOwnLoginForBarbican(t *testing.T) {
	c := rendertest.FullCinder()
	c.Spec.ExtraConfig = map[string]map[string]string{"barbican_service_user": {"auth_type": "password"}}
	if text := joined(shared(t, c, "")); !strings.Contains(text, "[barbican_service_user]\nauth_type = password\n\n") {
		t.Errorf("the login is hidden:\n%s", text)
	}
}

func TestCinderConf_AnotherUserNeedsItsOwnPassword(t *testing.T) {
	c := rendertest.KeystoneCinder()
	c.Spec.ExtraConfig = map[string]map[string]string{"nova": {"username": "nova"}, "service_user": {"user_id": "1"}}
	expect := func(want ...string) {
		t.Helper()
		if _, extra, err := conf.Cinder(c, render.Facts{}); err != nil || !slices.Equal(extra.Overridden, want) {
			t.Errorf("the overridden options are %q (%v), want %q", extra.Overridden, err, want)
		}
	}
	const serviceUser = "[service_user] user_id (this user logs in with the password of spec.serviceUser; name the user there)"
	expect("[nova] username (this user logs in with the password of spec.serviceUser; set spec.secretConfig.nova.password)", serviceUser)

	c.Spec.SecretConfig = map[string]v1alpha1.SecretOptions{"Nova": {"password": {Name: "nova"}}}
	expect(serviceUser)
	text, err := conf.Secret(&c.Spec, map[conf.SecretOption]string{conf.SecretOptions(&c.Spec)[0]: "made-up"})
	if err != nil || text != "[nova]\npassword = made-up\n" {
		t.Errorf("secret.conf is %q (%v)", text, err)
	}
}
