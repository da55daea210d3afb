// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package storage

import (
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func s3Target(endpoint v1alpha1.ServerURL) Driver {
	return ForBackup(&v1alpha1.CinderBackupBackend{Spec: v1alpha1.CinderBackupBackendSpec{
		Type: v1alpha1.CinderBackupBackendTypeS3,
		S3: &v1alpha1.S3BackupBackendSpec{
			Endpoint: endpoint, CredentialsSecretRef: v1alpha1.SecretNameRefSpec{Name: "s"}, CABundleSecretRef: &v1alpha1.KeyRefSpec{Name: "ca"},
		},
	}})
}

func TestObjectStore_ParsesItsSecrets(t *testing.T) {
	const certificate = "-----BEGIN CERTIFICATE-----\nMAMCAQE=\n-----END CERTIFICATE-----\n"
	refs := s3Target("").Secrets()
	key, ca := refs[1], refs[2]
	for name, c := range map[string]struct {
		ref                SecretRef
		raw, want, problem string
	}{
		"a key from a file":        {key, " made up\r\n", " made up", ""},
		"an empty key":             {key, " \n", "", `the key secretKey of Secret "s" is empty`},
		"two lines":                {key, "made\nup", "", `the key secretKey of Secret "s" is not one line of text`},
		"binary data":              {key, "made\xff", "", `the key secretKey of Secret "s" is not one line of text`},
		"a bundle with other text": {ca, "made up\n" + certificate, certificate, ""},
		"no certificate":           {ca, "made up", "", `the key ca.crt of Secret "ca" is not a CA bundle: it contains no certificate`},
	} {
		got, err := c.ref.Parse([]byte(c.raw))
		if got != c.want || (err == nil) != (c.problem == "") || err != nil && (!strings.HasPrefix(err.Error(), c.problem) || strings.Contains(err.Error(), "made")) {
			t.Errorf("%s: got %q and %v, want %q and %q", name, got, err, c.want, c.problem)
		}
	}
}

func TestS3_OpensThePortOfItsEndpoint(t *testing.T) {
	for endpoint, want := range map[v1alpha1.ServerURL]int32{
		"https://s3": 443, "http://s3/path": 80, "http://s3:65535": 65535, "http://s3:65536": 0, "http://s3:0": 0, "s3": 0,
	} {
		driver := s3Target(endpoint)
		if err, got := driver.Validate(nil), driver.Plan(nil).Egress.Ports[0].First; (err != nil) != (want == 0) || err == nil && got != want {
			t.Errorf("%s: got the port %d and %v, want %d", endpoint, got, err, want)
		}
	}
}
