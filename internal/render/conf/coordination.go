// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"errors"
	"maps"
	"net/url"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/ini"
	"c5c3.io/cinder-operator/internal/render/urls"
)

const (
	sectionCoordination = "coordination"
	optionLockURL       = "backend_url"
)

// CoordinationSecret renders the part of secret.conf with the URL of the lock server.
func CoordinationSecret(spec *v1alpha1.CoordinationSpec, server urls.LockServer) (string, error) {
	if spec.TLS != nil && server.Scheme == urls.SchemeEtcd {
		return "", errors.New("the URL has no TLS, although tls is set; let it start with " + urls.SchemeEtcdTLS)
	}
	parameters := lockServerTLS(spec.TLS, server)
	maps.Copy(parameters, server.Parameters)
	doc := ini.New()
	doc.Set(sectionCoordination, optionLockURL, strings.TrimSuffix(server.Base+"?"+parameters.Encode(), "?"))
	return doc.Render()
}

func lockServerTLS(tls *v1alpha1.CoordinationTLSSpec, server urls.LockServer) url.Values {
	parameters := url.Values{}
	if tls == nil {
		return parameters
	}
	ca, certificate, key := "ca_cert", "cert_cert", "cert_key"
	if server.Scheme == urls.SchemeValkey {
		ca, certificate, key = "ssl_ca_certs", "ssl_certfile", "ssl_keyfile"
		parameters.Set("ssl", "true")
	}
	if server.Parameters.Has("sentinel") {
		parameters.Set("sentinel_ssl", "true")
	}
	parameters.Set(ca, render.LockServerTLSDir+"/ca.crt")
	if tls.ClientCertSecretRef != nil {
		parameters.Set(certificate, render.LockServerTLSDir+"/tls.crt")
		parameters.Set(key, render.LockServerTLSDir+"/tls.key")
	}
	return parameters
}

// LockServer returns a digest of the address of the lock server in a rendered configuration, or an empty string.
func LockServer(text string) string {
	var last string
	for option := range renderedOptions(text) {
		if option.section == sectionCoordination && option.name == optionLockURL {
			last = v1alpha1.Unquote(option.value)
		}
	}
	server, err := urls.ParseLockServer(last)
	if err != nil {
		return ""
	}
	return render.Digest(server.Address)[:16]
}
