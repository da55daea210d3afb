// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/workload"
)

func TestAPI_KnowsThePrefixThatItsRouteSends(t *testing.T) {
	for path, want := range map[string]string{
		"/":                "",
		"/v3":              "",
		"/volume/":         "/volume",
		"/block%20storage": "/block storage",
		"/$(HOME)":         "/$$(HOME)",
	} {
		c, f := full()
		c.Spec.Gateway = &v1alpha1.GatewaySpec{Path: path}
		got := ""
		for _, env := range workload.API(c, f).Spec.Template.Spec.Containers[0].Env {
			if env.Name == "CINDER_API_PREFIX" {
				got = env.Value
			}
		}
		if got != want {
			t.Errorf("with the path %s, the prefix is %q, want %q", path, got, want)
		}
	}
}
