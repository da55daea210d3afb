// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumetypes"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// createVolumeTypes declares a type for each backend, with the same name. Some tests detach these backends, so the
// types do not have the field backend.
func (f *fixture) createVolumeTypes(t *testing.T, backends ...string) {
	t.Helper()
	var types []v1alpha1.VolumeTypeSpec
	for _, name := range backends {
		types = append(types, v1alpha1.VolumeTypeSpec{Name: v1alpha1.OpenStackName(name), ExtraSpecs: map[string]string{"volume_backend_name": name}})
	}
	f.declareTypes(t, types...)
	f.waitSetUp(t, v1alpha1.ConditionVolumeTypesReady)
}

// declareTypes adds types to the spec, or replaces them.
func (f *fixture) declareTypes(t *testing.T, types ...v1alpha1.VolumeTypeSpec) {
	t.Helper()
	harness.Change(t, f.lab.Hub, f.cinder, func(c *v1alpha1.Cinder) {
		for _, next := range types {
			if i := slices.IndexFunc(c.Spec.VolumeTypes, func(old v1alpha1.VolumeTypeSpec) bool { return old.Name == next.Name }); i >= 0 {
				c.Spec.VolumeTypes[i] = next
			} else {
				c.Spec.VolumeTypes = append(c.Spec.VolumeTypes, next)
			}
		}
	})
}

// waitSetUp waits until a condition is True for the current spec, and no change is left.
func (f *fixture) waitSetUp(t *testing.T, condition string) {
	t.Helper()
	harness.Eventually(t, timeout, condition+" is True", harness.Seldom(func(context.Context) error {
		status := f.status(t)
		c := meta.FindStatusCondition(status.Conditions, condition)
		if c == nil || c.Status != metav1.ConditionTrue || c.ObservedGeneration < f.cinder.Generation || status.Change.Waits() {
			return fmt.Errorf("it is %+v", c)
		}
		return nil
	}))
}

// typeNames returns the types that the user of the fixture sees.
func (f *fixture) typeNames(t *testing.T) (names []string) {
	t.Helper()
	pages, err := volumetypes.List(f.api, nil).AllPages(t.Context())
	must(t, err)
	types, err := volumetypes.ExtractVolumeTypes(pages)
	must(t, err)
	for _, found := range types {
		names = append(names, found.Name)
	}
	slices.Sort(names)
	return names
}

func (s *site) offersItsTypes(t *testing.T) {
	if got := s.member.typeNames(t); !slices.Equal(got, []string{"__DEFAULT__", "gold $(HOME)", "standard"}) {
		t.Errorf("a member sees the types %q", got)
	}
	v := s.member.createVolume(t, "")
	created, err := volumes.Get(t.Context(), s.api, v.id).Extract()
	if err != nil || created.VolumeType != "standard" {
		t.Errorf("a volume without a type is %+v: %v", created, err)
	}
	s.plugin(t, "test cinder --volume-types -n "+namespace, true, `standard +Passed`, `gold \$\(HOME\) +Passed`, `hidden +Passed`)
	s.delete(t, v.resource)
}

func (s *site) repairsDrift(t *testing.T) {
	const limit = "SELECT value FROM cinder.quality_of_service_specs WHERE `key` = 'total_iops_sec' AND NOT deleted"
	began := time.Now()
	s.secureSQL(t, "UPDATE cinder.quality_of_service_specs SET value = '9' WHERE `key` = 'total_iops_sec'")
	harness.Eventually(t, timeout, "the limit is back", harness.Seldom(func(context.Context) error {
		if got := s.secureSQL(t, limit); got != "500" {
			return fmt.Errorf("it is %q", got)
		}
		return nil
	}))
	t.Logf("repaired after %s", time.Since(began).Round(time.Second))
	s.waitSetUp(t, v1alpha1.ConditionVolumeTypesReady)
}

func (s *site) reportsTypesThatDoNotWork(t *testing.T) {
	v := s.createVolume(t, "standard")
	before := s.cinder.DeepCopy().Spec.VolumeTypes
	shared := map[string]string{"multiattach": "<is> True"}
	s.declareTypes(t,
		v1alpha1.VolumeTypeSpec{Name: "standard", Backend: "nfs-a", ExtraSpecs: shared},
		v1alpha1.VolumeTypeSpec{Name: "Hidden"},
		v1alpha1.VolumeTypeSpec{Name: "shared", Backend: "nfs-a", ExtraSpecs: shared})
	s.expectSince(t, time.Now(), timeout,
		isFalseFor(v1alpha1.ConditionVolumeTypesReady, v1alpha1.ReasonSetupRefused, "volume type standard: the type has volumes, so Cinder refuses to change multiattach"),
		harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue})
	harness.Eventually(t, timeout, "NFS cannot serve multiattach", harness.Seldom(func(context.Context) error {
		if types := s.status(t).VolumeTypes; types[len(types)-1].State != v1alpha1.VolumeTypeNoBackend {
			return fmt.Errorf("the types are %+v", types)
		}
		return nil
	}))
	s.plugin(t, "status cinder -n "+namespace, true, "standard: Refused", "hidden: Ready", `Hidden: Refused, the type "hidden" exists`, "shared: NoBackend, the scheduler finds no backend")

	harness.Change(t, s.lab.Hub, s.cinder, func(c *v1alpha1.Cinder) { c.Spec.VolumeTypes = before })
	s.waitSetUp(t, v1alpha1.ConditionVolumeTypesReady)
	if !slices.Contains(s.member.typeNames(t), "shared") {
		t.Error("a type that has left the spec is gone")
	}
	s.delete(t, v.resource)
}
