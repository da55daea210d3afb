// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package registration

import (
	"encoding/base64"
	"fmt"
	"maps"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/servertest"
)

func withoutUser(t *testing.T, cluster fields) []byte {
	t.Helper()
	c := fields{"server": "https://api.example.org:6443"}
	maps.Copy(c, cluster)
	return marshal(t, fields{
		"current-context": "main",
		"contexts":        []any{fields{"name": "main", "context": fields{"cluster": "c"}}},
		"clusters":        []any{fields{"name": "c", "cluster": c}},
	})
}

func TestAudience_IdentifiesOneServer(t *testing.T) {
	const ca = "certificate-authority-data"
	audience := func(name string, cluster fields) string {
		reg, refusal := parseKubeconfig(rawRegistration{Name: name, Kubeconfig: withoutUser(t, cluster)}, ParseOptions{})
		if refusal != nil {
			t.Fatal(refusal)
		}
		return reg.Audience
	}
	other, err := servertest.NewAuthority()
	if err != nil {
		t.Fatal(err)
	}
	one, two := string(servertest.CA(t).CertPEM), string(other.CertPEM)
	both := audience("edge", fields{ca: encode([]byte(one + two))})
	seen := map[string]string{}
	for name, got := range map[string]string{
		"the system's CAs":    audience("edge", nil),
		"another name":        audience("edge-2", nil),
		"another port":        audience("edge", fields{"server": "https://api.example.org:443"}),
		"another path":        audience("edge", fields{"server": "https://api.example.org:6443/clusters/b"}),
		"another server name": audience("edge", fields{"tls-server-name": "b.example.org"}),
		"a CA":                audience("edge", fields{ca: encode([]byte(one))}),
		"an added CA":         both,
	} {
		if seen[got] != "" {
			t.Errorf("%s and %s have the audience %q", name, seen[got], got)
		}
		seen[got] = name
	}
	retyped := fields{"server": "https://api.example.org:6443/", ca: encode([]byte(strings.ReplaceAll(two+"\n"+one, "\n", "\r\n")))}
	if got := audience("edge", retyped); got != both {
		t.Errorf("the same server has the audiences %q and %q", got, both)
	}
}

// The API servers of targets store the audience.
func TestAudience_NeverChanges(t *testing.T) {
	reg := &Registration{}
	reg.Server = servertest.ParseURL(t, "https://api.example.org:6443")
	reg.ServerName = "kubernetes"
	reg.CA = []byte("-----BEGIN CERTIFICATE-----\nYWJj\n-----END CERTIFICATE-----\n")
	if got, want := audienceOf("edge", &reg.Endpoint), "cinder-operator:edge:96a64e32a6c3ecba187ce304f2161f30"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestHubToken_NeedsAVerifiedServer(t *testing.T) {
	raw := rawRegistration{Kubeconfig: withoutUser(t, fields{"insecure-skip-tls-verify": true})}
	if _, refusal := parseKubeconfig(raw, ParseOptions{AllowInsecure: true}); refusal == nil || refusal.Reason != v1alpha1.ReasonInsecureKubeconfig {
		t.Errorf("got the refusal %v", refusal)
	}
}

func TestParseClusterAPI_FollowsTheAnnotation(t *testing.T) {
	program := document(t, nil, fields{"exec": fields{"command": "login"}})
	if reg, refusal := ParseClusterAPI("edge", program, " hubtoken\n", ParseOptions{}); refusal != nil || reg.Audience == "" || reg.Token != "" {
		t.Errorf("hub tokens must ignore the user; got %+v, %v", reg, refusal)
	}
	if _, refusal := ParseClusterAPI("edge", program, v1alpha1.AuthenticationImpersonation, ParseOptions{}); refusal == nil {
		t.Error("impersonation accepts a program")
	}
	if _, refusal := ParseClusterAPI("edge", document(t, nil, nil), "impersonate", ParseOptions{}); refusal == nil || refusal.Field != v1alpha1.AnnotationAuthentication {
		t.Errorf("a misspelled value must not select the administrator; got the refusal %v", refusal)
	}
}

func TestCredential_SaysWhenItExpires(t *testing.T) {
	jwt := func(claims string) fields {
		return fields{"token": "e30." + base64.RawURLEncoding.EncodeToString([]byte(claims)) + ".c2ln"}
	}
	cert := servertest.CA(t).Issue(t, "client")
	for name, tc := range map[string]struct {
		user fields
		want string
	}{
		"the token of a Secret": {jwt(`{"sub":"a"}`), "never"},
		"a requested token":     {jwt(`{"exp":1900000000}`), "1900000000"},
		"after the year 9999":   {jwt(`{"exp":1e30}`), "never"},
		"an opaque token":       {nil, "unknown"},
		"a certificate": {
			fields{"token": "", "client-certificate-data": encode(cert.CertPEM), "client-key-data": encode(cert.KeyPEM)},
			fmt.Sprint(cert.TLS(t).Leaf.NotAfter.Unix()),
		},
	} {
		reg, refusal := parseKubeconfig(rawRegistration{Kubeconfig: document(t, nil, tc.user)}, ParseOptions{})
		if refusal != nil {
			t.Fatal(refusal)
		}
		got := "unknown"
		if c := reg.Credential(); c.ExpirationTime != nil {
			got = fmt.Sprint(c.ExpirationTime.Unix())
		} else if c.NeverExpires {
			got = "never"
		}
		if got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}
