// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pass

import "testing"

func TestRedact_HidesAPasswordThatEndsWithALineBreak(t *testing.T) {
	t.Parallel()
	for _, value := range []string{"made\\$up\n", "mysql+pymysql://cinder:made%24up%0A@db/cinder"} {
		if got := redact("made$up is refused", secretsIn(value)); got != "*** is refused" {
			t.Errorf("%q: %s", value, got)
		}
	}
}

func TestRedact_KeepsTheNameOfAnExport(t *testing.T) {
	t.Parallel()
	const message = "storage: NFS export nfs.example.org:/a: Permission denied"
	if got := redact(message, secretsInData(map[string][]byte{"shares": []byte("nfs.example.org:/a\n")})); got != message {
		t.Errorf("got %q", got)
	}
}

func TestNoCredentialIsQuoted(t *testing.T) {
	t.Parallel()
	var secrets []string
	for _, value := range []string{
		"mysql+pymysql://cinder:p%40ss%24word@db:3306/cinder?charset=utf8mb4",
		"rabbit://one:first-pw@a:5672,two:second-pw@b:5672/v",
		`key\$tone`,
		"[client.cinder]\n\tkey = AQBzm0VoQ2x9JBAAeT1n6hV4cRk8yL2oWq5dXg==\n",
	} {
		secrets = append(secrets, secretsIn(value)...)
	}
	for text, want := range map[string]string{
		"cannot log in as cinder with p@ss$word":               "cannot log in as cinder with ***",
		"p%40ss%24word, first-pw and second-pw are refused":    "***, *** and *** are refused",
		"key$tone is wrong":                                    "*** is wrong",
		"AQBzm0VoQ2x9JBAAeT1n6hV4cRk8yL2oWq5dXg== is no key":   "*** is no key",
		"dial amqp://guest:guest@rabbit:5672":                  "dial amqp://***@rabbit:5672",
		"san_password = geheim, x-auth-token: abc":             "san_password = ***, x-auth-token: ***",
		"Access denied for user 'c'@'h' (using password: YES)": "Access denied for user 'c'@'h' (using password: YES)",
		`secret "cinder-db-connection" not found`:              `secret "cinder-db-connection" not found`,
	} {
		if got := redact(text, secrets); got != want {
			t.Errorf("got  %q\nwant %q", got, want)
		}
	}
}
