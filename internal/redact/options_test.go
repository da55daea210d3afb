// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package redact_test

import (
	"testing"

	"c5c3.io/cinder-operator/internal/redact"
	"c5c3.io/cinder-operator/internal/render/ini"
)

func TestInSecret_FindsTheCredentialsOfOptions(t *testing.T) {
	for _, tc := range []struct {
		name, file, option, value string
		verbatim                  bool
		message, want             string
	}{
		{"a literal value", "secret.conf", "password", ` "a$b=c$$d `, false, `got  "a$b=c$$d .`, "got ***."},
		{"a value that is quoted again", "secret.conf", "password", `a\b"c`, false, `got "a\\b\"c"`, `got "***"`},
		{"a value of extraConfig", "secret.conf", "password", `'made$$up'`, true, "got made$up", "got ***"},
		{"any option of secretConfig", "secret.conf", "licence", "made-up", false, "got made-up", "got ***"},
		{"an ordinary word", "secret.conf", "username", "cinder", false, "cinder-api fails", "cinder-api fails"},
		{"an ordinary word as a password", "secret.conf", "password", "admin", false, "got admin", "got ***"},
		{"the passwords of a URL", "secret.conf", "transport_url", "rabbit://u:made%2Fup@a,u:other@b/v", false, "made/up, other", "***, ***"},
		{"a credential of a backend", "backend.conf", "nas_password", "made-up", false, "got made-up", "got ***"},
		{"a dictionary of a backend", "backend.conf", "replication_device", "backend_id:site,san_password:made-up", false, "site: made-up", "site: ***"},
		{"the access key of S3", "backup.conf", "backup_s3_store_access_key", "made-up", false, "got made-up", "got ***"},
		{"the secret key of S3", "backup.conf", "backup_s3_store_secret_key", "made$up", false, "got made$up", "got ***"},
		{"the password of Swift", "backup.conf", "backup_swift_key", "made-up", false, "got made-up", "got ***"},
		{"another option of a backend", "backend.conf", "rbd_pool", "volumes", false, "no pool volumes", "no pool volumes"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			doc := ini.New()
			if tc.verbatim {
				doc.SetVerbatim("section", tc.option, tc.value)
			} else {
				doc.Set("section", tc.option, tc.value)
			}
			content, err := doc.Render()
			if err != nil {
				t.Fatal(err)
			}
			if got := redact.New(redact.InSecret(map[string][]byte{tc.file: []byte(content)})).Text(tc.message); got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}

func TestInSecret_FindsTheCredentialsOfOtherValues(t *testing.T) {
	for _, tc := range []struct{ name, key, value, message, want string }{
		{"a password with a line break", "password", "made\\$up\n", "made$up is refused", "*** is refused"},
		{"one line under any key", "other", `made\$up`, "made$up is refused", "*** is refused"},
		{"a password with a line break in a URL", "connection", "mysql+pymysql://cinder:made%24up%0A@db/cinder", "made$up is refused", "*** is refused"},
		{"an escaped password", "migration", "mysql+pymysql://cinder:p%40ss%24word@db:3306/cinder?charset=utf8mb4", "p@ss$word, p%40ss%24word, utf8mb4", "***, ***, utf8mb4"},
		{"each host of a URL", "transport_url", "rabbit://one:first-pw@a:5672,two:second-pw@b:5672/v", "first-pw, second-pw", "***, ***"},
		{"a keyring", "keyring", "[client.cinder]\n\tkey = made-up==\n", "made-up== is no key of client.cinder", "*** is no key of client.cinder"},
		{"an NFS export", "shares", "nfs.example.org:/a\n", "NFS export nfs.example.org:/a: Permission denied", "NFS export nfs.example.org:/a: Permission denied"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if got := redact.New(redact.InSecret(map[string][]byte{tc.key: []byte(tc.value)})).Text(tc.message); got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}
