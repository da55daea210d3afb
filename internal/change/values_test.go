// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"slices"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

func TestSpecs_Values(t *testing.T) {
	option := func(name string) func(*Specs) {
		return func(s *Specs) {
			b := s.Backends["nfs"]
			b.ExtraOptions = map[string]string{name: "value"}
			s.Backends["nfs"] = b
		}
	}
	for name, c := range map[string]struct {
		edit func(*Specs)
		want []string
	}{
		"a tag":                    {func(s *Specs) { s.Cinder.Image.Tag = "other" }, []string{"spec.image.tag"}},
		"an empty object":          {func(s *Specs) { s.Cinder.Volume = &v1alpha1.VolumeSpec{} }, nil},
		"a field that never waits": {func(s *Specs) { s.Cinder.Maintenance = &v1alpha1.MaintenanceSpec{WaitForIdle: "1h"} }, nil},
		"an option of a backend":   {option("nfs_mount_attempts"), []string{"CinderBackend/nfs.extraOptions.nfs_mount_attempts"}},
		"a credential":             {option("san_password"), nil},
	} {
		specs := func() Specs {
			return Specs{Cinder: rendertest.Cinder().Spec, Backends: map[string]v1alpha1.CinderBackendSpec{"nfs": rendertest.NFSBackend("nfs").Spec}}
		}
		after := specs()
		c.edit(&after)
		var got []string
		for _, v := range specs().Values(after) {
			got = append(got, v.Field)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
