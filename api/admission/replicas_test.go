// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"fmt"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestValidateCinderBackend_WarnsOfReplicasThatCannotRun(t *testing.T) {
	parent := newCinder()
	parent.Spec.Coordination = &v1alpha1.CoordinationSpec{}
	for class, refused := range map[string]bool{
		"cinder.volume.drivers.pure.PureISCSIDriver":                        false,
		"cinder.volume.drivers.lvm.LVMVolumeDriver":                         true,
		"cinder.volume.drivers.dell_emc.powerstore.nfs.PowerStoreNFSDriver": true,
		"vendor.Driver": false,
	} {
		b := &v1alpha1.CinderBackend{Spec: v1alpha1.CinderBackendSpec{Replicas: new(int32(2)), Driver: &v1alpha1.DriverBackendSpec{Class: class}}}
		warnings, _ := ValidateCinderBackend(b, nil, CinderBackendFacts{Parent: parent})
		if strings.Contains(fmt.Sprint(warnings), "does not support active/active") != refused {
			t.Errorf("%s has the warnings %q", class, warnings)
		}
	}
}
