// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package network_test

import (
	"slices"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/network"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

func TestPolicy_OpensThePortsOfObjectStorage(t *testing.T) {
	ports := func(target *v1alpha1.CinderBackupBackend) (all []int32) {
		f := rendertest.Facts()
		if target != nil {
			f.Backup = rendertest.BackupTarget(target, "s", "k")
		}
		policy, err := network.Policy(guarded(rendertest.Cinder()), f, network.Peers{})
		if err != nil {
			t.Fatal(err)
		}
		for _, rule := range policy.Spec.Egress {
			for _, port := range rule.Ports {
				all = append(all, port.Port.IntVal)
			}
		}
		return all
	}
	without := ports(nil)
	for target, want := range map[*v1alpha1.CinderBackupBackend][]int32{
		rendertest.S3Backup("s3"): {8443}, rendertest.SwiftBackup("swift"): {443, 8080, 5001},
	} {
		if got := slices.DeleteFunc(ports(target), func(port int32) bool { return slices.Contains(without, port) }); !slices.Equal(got, want) {
			t.Errorf("%s opens the ports %v, want %v", target.Name, got, want)
		}
	}
}
