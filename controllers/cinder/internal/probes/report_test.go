// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package probes

import (
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestHealthyMessage_SaysThatAnAPIHasNoAuthentication(t *testing.T) {
	t.Parallel()
	const open = "the API answers on /healthcheck, without authentication: everybody who can connect to it can delete every volume; set spec.keystoneEndpoint and spec.serviceUser"
	for keystone, want := range map[string]string{"": open, "https://keystone.example.org/v3": "the API answers on /healthcheck"} {
		if got := healthyMessage(&v1alpha1.Cinder{Spec: v1alpha1.CinderSpec{KeystoneEndpoint: keystone}}); got != want {
			t.Errorf("with Keystone at %q: %q", keystone, got)
		}
	}
}
