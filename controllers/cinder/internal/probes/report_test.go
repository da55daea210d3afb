// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package probes

import (
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestHealthyMessage_SaysThatAnAPIHasNoAuthentication(t *testing.T) {
	t.Parallel()
	for open, want := range map[bool]string{
		true:  "the API answers on /healthcheck, without authentication: spec.api.allowUnauthenticated lets everybody who can connect to it delete every volume",
		false: "the API answers on /healthcheck",
	} {
		if got := healthyMessage(&v1alpha1.Cinder{Spec: v1alpha1.CinderSpec{API: &v1alpha1.APISpec{AllowUnauthenticated: &open}}}); got != want {
			t.Errorf("with allowUnauthenticated %t: %q", open, got)
		}
	}
}
