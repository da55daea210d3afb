// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package network_test

import (
	"reflect"
	"slices"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/network"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

func TestServicePolicies_OpenObjectStorageForTheBackupPodAlone(t *testing.T) {
	c := guarded(rendertest.Cinder())
	for target, want := range map[*v1alpha1.CinderBackupBackend][]int32{
		rendertest.S3Backup("s3"): {8443}, rendertest.SwiftBackup("swift"): {443, 8080, 5001},
	} {
		f := rendertest.Facts()
		f.Backups = nil
		without, _ := network.Policy(c, f, network.Peers{})
		f.Backups = rendertest.BackupTargets(target, "s", "k")
		if with, err := network.Policy(c, f, network.Peers{}); err != nil || !reflect.DeepEqual(with, without) {
			t.Errorf("%s changes the policy of all pods to %+v (%v)", target.Name, with, err)
		}
		own := network.ServicePolicies(c, f)
		if len(own) != 1 || own[0].Name != render.BackupName(c.Name) {
			t.Fatalf("%s has the policies %+v", target.Name, own)
		}
		var got []int32
		for _, port := range own[0].Spec.Egress[0].Ports {
			got = append(got, port.Port.IntVal)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s opens the ports %v, want %v", target.Name, got, want)
		}
	}
}
