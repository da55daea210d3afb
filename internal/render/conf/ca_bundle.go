// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/ini"
	"c5c3.io/cinder-operator/internal/storage"
)

// CABundle returns the part of a PEM file that belongs into the ConfigMap: its certificates.
func CABundle(file string) (string, error) { return storage.Certificates(file) }

// setCABundle names the bundle in the option of each client.
func setCABundle(doc *ini.Document, c *v1alpha1.Cinder) {
	if c.Spec.CABundle == nil {
		return
	}
	const file = render.ConfigDir + "/" + render.KeyCABundle
	doc.Set(ini.DefaultSection, "glance_ca_certificates_file", file)
	for _, section := range []string{"glance", "keystone_authtoken", "nova", "service_user"} {
		doc.Set(section, "cafile", file)
	}
	doc.Set("barbican", "verify_ssl_path", file)
}
