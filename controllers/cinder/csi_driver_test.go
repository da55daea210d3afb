// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"strings"
	"testing"

	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/controllers/cinder/internal/backends"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/podstatus"
)

// readBy is a target whose account reads through the given client.
type readBy struct {
	lagging
	reader client.Reader
}

func (r readBy) APIReader() client.Reader { return r.reader }

// CSIDrivers have no namespace, so no other test may create one on suite.full.
func TestCSIDriver_MissingNFSSupportIsReported(t *testing.T) {
	t.Parallel()
	const remedy = `, so no pod with an NFS export starts: install csi-driver-nfs there with feature.enableInlineVolume=true`
	expect := func(when string, reader client.Client, want string) {
		t.Helper()
		// The most likely cause comes first.
		for kind, want := range map[podstatus.Kind]string{"": want + " pod", podstatus.MountFailed: want + " pod", podstatus.Unschedulable: "pod " + want} {
			got := backends.WithNFSDriverHint(t.Context(), &pass.Pass{Target: readBy{reader: reader}}, []string{"pod"}, podstatus.Cause{Kind: kind})
			if strings.Join(got, " ") != strings.TrimSpace(want) {
				t.Errorf("%s, with the cause %q: got %q, want %q", when, kind, got, want)
			}
		}
	}
	expect("without a driver", suite.full, "the CSI driver nfs.csi.k8s.io is not installed on the hub"+remedy)

	for _, c := range []struct {
		when  string
		modes []storagev1.VolumeLifecycleMode
		want  string
	}{
		{"as csi-driver-nfs installs it", []storagev1.VolumeLifecycleMode{storagev1.VolumeLifecyclePersistent},
			"the CSI driver nfs.csi.k8s.io does not support inline volumes on the hub" + remedy},
		{"with inline volumes", []storagev1.VolumeLifecycleMode{storagev1.VolumeLifecyclePersistent, storagev1.VolumeLifecycleEphemeral}, ""},
	} {
		driver := &storagev1.CSIDriver{Name: "nfs.csi.k8s.io", Spec: storagev1.CSIDriverSpec{VolumeLifecycleModes: c.modes}}
		if err := suite.full.Create(t.Context(), driver); err != nil {
			t.Fatal(err)
		}
		expect(c.when, suite.full, c.want)
		if err := suite.full.Delete(t.Context(), driver); err != nil {
			t.Fatal(err)
		}
	}

	unprivileged := rest.CopyConfig(suite.fullConfig)
	unprivileged.Impersonate = rest.ImpersonationConfig{UserName: "nobody"}
	refused, err := client.New(unprivileged, client.Options{Scheme: suite.scheme})
	if err != nil {
		t.Fatal(err)
	}
	expect("an account that may not ask", refused, "")
}
