// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"testing"

	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

func TestReporter_GetsOnlyItsConnectionsAndTheDigestOfTheToken(t *testing.T) {
	c, f := full()
	var secrets []string
	values := map[string]string{}
	for _, env := range workload.Reporter(c, f, "token").Spec.Template.Spec.Containers[0].Env {
		values[env.Name] = env.Value
		if env.ValueFrom != nil {
			secrets = append(secrets, env.Name)
		}
	}
	if want := []string{"OS_DATABASE__CONNECTION", "OS_DEFAULT__TRANSPORT_URL"}; !slices.Equal(secrets, want) {
		t.Errorf("the variables from Secrets are %v, want %v", secrets, want)
	}
	if got, want := values["REPORT_TOKEN_SHA256"], fmt.Sprintf("%x", sha256.Sum256([]byte("token"))); got != want {
		t.Errorf("REPORT_TOKEN_SHA256 is %q, want %q", got, want)
	}
}

// Both URLs and cinder.conf name files in these mounts.
func TestReporter_MountsTheCertificatesOfDatabaseAndBroker(t *testing.T) {
	c, f := full()
	var paths []string
	for _, mount := range workload.Reporter(c, f, "token").Spec.Template.Spec.Containers[0].VolumeMounts {
		paths = append(paths, mount.MountPath)
	}
	for _, want := range []string{render.DatabaseTLSDir, render.BrokerCADir} {
		if !slices.Contains(paths, want) {
			t.Errorf("the mounts are %v, want %s among them", paths, want)
		}
	}
}
