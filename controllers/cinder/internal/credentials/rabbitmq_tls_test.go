// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestBrokerListeners_ChoosePort(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		broker   brokerListeners
		offered  int32
		tls      bool
		port     int32
		mismatch string
	}{
		"neither has TLS":                    {offered: 5672, port: 5672},
		"both have TLS":                      {offered: 5671, tls: true, port: 5671},
		"another port says nothing":          {offered: 5673, tls: true, port: 5673},
		"only the broker has TLS":            {offered: 5671, port: 5672, mismatch: "spec.messaging.tls is not set"},
		"the broker closes its plain port":   {broker: brokerListeners{tlsOnly: true}, offered: 5671, port: 5672, mismatch: "accepts only TLS"},
		"only the Cinder has TLS":            {offered: 5672, tls: true, port: 5671, mismatch: "remove spec.messaging.tls"},
		"with Vault, both ports are open":    {broker: brokerListeners{vaultTLS: true}, offered: 5672, port: 5672},
		"with Vault, TLS has its usual port": {broker: brokerListeners{vaultTLS: true}, offered: 5672, tls: true, port: 5671},
		"with Vault and only TLS":            {broker: brokerListeners{vaultTLS: true, tlsOnly: true}, offered: 5672, port: 5672, mismatch: "accepts only TLS"},
	} {
		port, mismatch := c.broker.choosePort(c.offered, c.tls)
		if port != c.port || (mismatch == "") != (c.mismatch == "") || !strings.Contains(mismatch, c.mismatch) {
			t.Errorf("%s: got %d and %q, want %d and %q", name, port, mismatch, c.port, c.mismatch)
		}
	}
}

func TestUsesBrokerTLS_ReadsExtraConfig(t *testing.T) {
	t.Parallel()
	for value, want := range map[string]bool{"True": true, `"yes"`: true, "false": false} {
		spec := &v1alpha1.CinderSpec{ExtraConfig: map[string]map[string]string{"OSLO_messaging_rabbit": {"ssl": value}}}
		if got := usesBrokerTLS(spec); got != want {
			t.Errorf("ssl = %s: got %t", value, got)
		}
	}
}
