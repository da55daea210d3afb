// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package storage

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// objectStore is the common part of the drivers for S3 and Swift.
type objectStore struct {
	spec *v1alpha1.CinderBackupBackendSpec
	// ca is nil if the service trusts the authorities of its image.
	ca *v1alpha1.KeyRefSpec
}

func (o objectStore) caKey() v1alpha1.KeyRefSpec {
	return v1alpha1.KeyRefSpec{Name: o.ca.Name, Key: cmp.Or(o.ca.Key, v1alpha1.DefaultCABundleKey)}
}

// secrets returns the credentials, and the CA bundle if there is one. block is the field of the driver.
func (o objectStore) secrets(block string, credentials ...SecretRef) []SecretRef {
	for i := range credentials {
		credentials[i].Path = []string{block, "credentialsSecretRef"}
	}
	if o.ca == nil {
		return credentials
	}
	ref := o.caKey()
	return append(credentials, SecretRef{KeyRefSpec: ref, Path: []string{block, "caBundleSecretRef"}, Noun: "CA bundle", File: true, Parse: func(raw []byte) (string, error) {
		bundle, err := Certificates(string(raw))
		if err != nil {
			return "", fmt.Errorf("the key %s of Secret %q is not a CA bundle: %w", ref.Key, ref.Name, err)
		}
		return bundle, nil
	}})
}

// plan has the options that both drivers have. Their names start with prefix.
func (o objectStore) plan(class, prefix string, values Values) Plan {
	plan := Plan{Class: class, Options: []Option{
		{Name: "backup_compression_algorithm", Value: string(o.spec.EffectiveCompression())},
		{Name: prefix + "object_size", Value: strconv.FormatInt(o.spec.EffectiveFileSize(), 10)},
	}}
	if o.ca != nil {
		bundle := File{Key: "ca.crt", Path: "/etc/cinder/backup-ca/ca.crt", Content: values[o.caKey()]}
		plan.Pod.Files = []File{bundle}
		plan.Options = append(plan.Options, Option{Name: prefix + "ca_cert_file", Value: bundle.Path})
	}
	return plan
}

// oneLine names a credential that becomes the value of an option. Line breaks at its end are
// dropped, because `kubectl create secret --from-file` keeps them.
func oneLine(ref v1alpha1.KeyRefSpec, noun string) SecretRef {
	return SecretRef{KeyRefSpec: ref, Noun: noun, Parse: func(raw []byte) (string, error) {
		switch value := strings.TrimRight(string(raw), "\r\n"); {
		case strings.TrimSpace(value) == "":
			return "", fmt.Errorf("the key %s of Secret %q is empty", ref.Key, ref.Name)
		case !utf8.ValidString(value) || strings.ContainsFunc(value, unicode.IsControl):
			return "", fmt.Errorf("the key %s of Secret %q is not one line of text", ref.Key, ref.Name)
		default:
			return value, nil
		}
	}}
}

// checkURL refuses a port with which the API server would refuse the whole NetworkPolicy.
func checkURL(field string, url v1alpha1.ServerURL) error {
	if url.Port() == 0 {
		return fmt.Errorf("%s is not a URL with a host and a port between 1 and 65535", field)
	}
	return nil
}
