// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission_test

import (
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestCinderBackend_GetsAClusterOrAZoneLaterOnlyWithTheValueInEffect(t *testing.T) {
	parent := &v1alpha1.Cinder{Spec: v1alpha1.CinderSpec{
		OpenStackRelease: "2026.1", AvailabilityZone: "az1", ExtraConfig: map[string]map[string]string{"DEFAULT": {"cluster": "ceph"}},
	}}
	for name, c := range map[string]struct {
		option, cluster string
		zone            v1alpha1.AvailabilityZone
		errors          int
	}{
		"those of the Cinder":    {"", "ceph", "az1", 0},
		"the zone of its option": {"az2", "", "az2", 0},
		"other ones":             {"", "other", "az2", 2},
		"the zone of the Cinder, although it has an option": {"az2", "", "az1", 1},
	} {
		old := &v1alpha1.CinderBackend{Spec: v1alpha1.CinderBackendSpec{
			CinderRef: v1alpha1.CinderRefSpec{Name: "cinder"}, Type: v1alpha1.CinderBackendTypeDriver, Driver: &v1alpha1.DriverBackendSpec{Class: "vendor.Driver"},
			ExtraOptions: map[string]string{"backend_availability_zone": c.option},
		}}
		b := old.DeepCopy()
		b.Spec.Names, b.Spec.AvailabilityZone, b.Spec.ExtraOptions = &v1alpha1.BackendNames{Cluster: c.cluster}, c.zone, nil
		if _, errs := admission.ValidateCinderBackend(b, old, admission.CinderBackendFacts{Parent: parent}); len(errs) != c.errors {
			t.Errorf("%s: the errors are %v, want %d", name, errs, c.errors)
		}
		old.Status.NamesMutable = true
		if _, errs := admission.ValidateCinderBackend(b, old, admission.CinderBackendFacts{Parent: parent}); len(errs) > 0 {
			t.Errorf("%s: the errors before the first start are %v", name, errs)
		}
	}
}

func TestCinderBackend_WarnsOfARemovedAndOfARepeatedExport(t *testing.T) {
	withSecond := func(path string) *v1alpha1.CinderBackend {
		return &v1alpha1.CinderBackend{Spec: v1alpha1.CinderBackendSpec{Type: v1alpha1.CinderBackendTypeNFS, NFS: &v1alpha1.NFSBackendSpec{
			Server: "nfs", Path: "/a", AdditionalExports: []v1alpha1.DriverExport{{Server: "nfs", Path: path}},
		}}}
	}
	warnings, _ := admission.ValidateCinderBackend(withSecond("/a/"), withSecond("/b"), admission.CinderBackendFacts{})
	if len(warnings) != 2 || !strings.Contains(warnings[0], "nfs:/a/ is listed twice") || !strings.Contains(warnings[1], "nfs:/b is removed") {
		t.Errorf("the warnings are %q", warnings)
	}
}
