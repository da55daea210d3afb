// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package redact

import (
	"encoding/base64"
	"fmt"
	"net/url"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func redactorOf(data map[string]string) *Redactor {
	secret := corev1.Secret{Data: map[string][]byte{}}
	for key, value := range data {
		secret.Data[key] = []byte(value)
	}
	return New(InAnySecret([]corev1.Secret{secret}, []string{"cinder"}))
}

func TestRedactor_RemovesAKnownSecretInEveryForm(t *testing.T) {
	const password = `p/w&"€+ord-1`
	hide := redactorOf(map[string]string{"username": "cinder", "password": password, "port": "5672"})
	for _, c := range []struct{ name, text string }{
		{"as it is", password},
		{"query escape", url.QueryEscape(password)},
		{"path escape", url.PathEscape(password)},
		{"lower-case escape", `p%2fw%26%22%e2%82%ac%2bord-1`},
		{"JSON", `p/w&\"€+ord-1`},
		{"JSON for HTML", `p/w\u0026\"€+ord-1`},
		{"base64", base64.StdEncoding.EncodeToString([]byte(password))},
		{"base64 within a text", base64.StdEncoding.EncodeToString([]byte("cinder:" + password + "@host"))},
		{"base64 for URLs", base64.URLEncoding.EncodeToString([]byte("x" + password))},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := hide.Text("before " + c.text + " after cinder 5672")
			if !strings.Contains(got, Hidden) || !strings.HasPrefix(got, "before ") || !strings.HasSuffix(got, " after cinder 5672") || strings.Contains(got, "ord-1") {
				t.Errorf("got %q", got)
			}
		})
	}
}

func TestRedactor_RemovesWhatLooksLikeACredential(t *testing.T) {
	hide := redactorOf(nil)
	for _, c := range []struct{ name, text, want string }{
		{"password in a URL", "connect to mysql+pymysql://cinder:geheim@db:3306/cinder", "connect to mysql+pymysql://***@db:3306/cinder"},
		{"password with an @ in a URL", "rabbit://a:b@c@host/v", "rabbit://***@host/v"},
		{"password with a / in a URL", "rabbit://a:b/c@host/v", "rabbit://***@host/v"},
		{"a port before a digest", "oci://host:5000/cinder@sha256:0", "oci://host:5000/cinder@sha256:0"},
		{"assignment", "password=geheim, next", "password=***, next"},
		{"two options", "san_password = geheim, x-auth-token: abc", "san_password = ***, x-auth-token: ***"},
		{"header", "X-Auth-Token: gAAAA-1 end", "X-Auth-Token: *** end"},
		{"private key", "-----BEGIN RSA PRIVATE KEY-----\nabc\n-----END RSA PRIVATE KEY-----\nend", "***\nend"},
		{"private key that is cut", "-----BEGIN PRIVATE KEY-----\nabc", "***"},
		{"JSON Web Token", "token eyJhbGciOi.eyJzdWIi.c2ln end", "token *** end"},
		{"password with a < in a URL", "rabbit://a:b<c@host/v", "rabbit://***@host/v"},
		{"a password that is a word", "password=password", "password=***"},
		{"value on the next line", "password:\n  geheim", "password:\n  ***"},
		{"nested field", "credentials:\n  password: geheim", "credentials:\n  password: ***"},
		{"a list of Secrets", "imagePullSecrets:\n- name: a", "imagePullSecrets:\n- name: a"},
		{"an error of MySQL", "Access denied (using password: YES)", "Access denied (using password: YES)"},
		{"the name of a Secret", `secret "cinder-db" not found`, `secret "cinder-db" not found`},
		{"a field that is no secret", "automountServiceAccountToken: false", "automountServiceAccountToken: false"},
		{"a volume from a Secret", "secret:\n  secretName: cinder-db", "secret:\n  secretName: cinder-db"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := hide.Text(c.text); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestRedactor_RemovesOptionsFromConfigurationFiles(t *testing.T) {
	in := "[nfs-a]\nvolume_driver = nfs\nnas_password = geheim\n  and more\nsan_login = admin\n"
	want := "[nfs-a]\nvolume_driver = nfs\nnas_password = ***\n  ***\nsan_login = admin\n"
	if got := redactorOf(nil).file(in); got != want {
		t.Errorf("got %q", got)
	}
}

func TestInAnySecret_FindsCredentialsInsideOfValues(t *testing.T) {
	for _, c := range []struct{ name, value, want string }{
		{"URL", "rabbit://cinder:gehe%2Fim@a:5672,cinder:other@b:5672/v", "gehe/im"},
		{"second host of a URL", "rabbit://cinder:geheim@a:5672,cinder:other@b:5672/v", "other"},
		{"kubeconfig", "users:\n- name: a\n  user:\n    token: abc-123-geheim\n", "abc-123-geheim"},
		{"INI", "default_user = x1\ndefault_pass = geheim\n", "geheim"},
		{"keyring", "[client.cinder]\n\tkey = AQgeheim==\n", "AQgeheim=="},
		{"JSON", `{"auth": {"password": "geheim"}}`, "geheim"},
	} {
		t.Run(c.name, func(t *testing.T) {
			hide := redactorOf(map[string]string{"value": c.value})
			if got := hide.known().Replace("it is " + c.want); got != "it is "+Hidden {
				t.Errorf("got %q", got)
			}
		})
	}
}

func TestRedactor_HidesTheValuesOfUnknownOptions(t *testing.T) {
	object := map[string]any{
		"extraConfig":  map[string]any{"nova": map[string]any{"pasword": "made-up-1", "timeout": "10"}},
		"extraOptions": map[string]any{"nas_pasword": "abc", "nfs_sparsed_volumes": "true", "backup_file_size": "20"},
	}
	hide := New(InObject(object))
	if got := hide.Text("made-up-1\nnas_pasword = abc\nabc"); got != "***\n***\nabc" {
		t.Errorf("got %q", got)
	}
	want := "map[extraConfig:map[nova:map[pasword:*** timeout:10]] extraOptions:map[backup_file_size:20 nas_pasword:*** nfs_sparsed_volumes:true]]"
	if got := fmt.Sprint(hide.Object(object)); got != want {
		t.Errorf("got %s", got)
	}
}

func TestInObject_TakesNoOrdinaryValueForACredential(t *testing.T) {
	if got := InObject(map[string]any{
		"imageID":     "docker-pullable://registry.example.org:5000/cinder@sha256:0",
		"cinder.conf": "[DEFAULT]\nauth_url = https://keystone:5000/v3\nhost = cinder@nfs-a\n",
		"annotations": map[string]any{"example.org/cert-secret-name": "cinder-tls", "external-secrets.io/owner": "team-a", "cinder.c5c3.io/rerun-key": "2026.1-2026.2"},
	}); len(got) > 0 {
		t.Errorf("got %q", got)
	}
}
