// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestWithRenamedInputs(t *testing.T) {
	specs := func(secret, host string) Specs {
		s := Specs{Backends: map[string]v1alpha1.CinderBackendSpec{"ceph": {RBD: &v1alpha1.RBDBackendSpec{}}}}
		s.Backends["ceph"].RBD.KeySecretRef.Name, s.Backends["ceph"].RBD.Pool = secret, host
		s.Cinder.Database = v1alpha1.DatabaseSpec{Host: host, SecretRef: v1alpha1.SecretRefSpec{Name: secret}}
		return s
	}
	for name, c := range map[string]struct {
		wanted, want Specs
		gone         bool
	}{
		"the old Secret is gone":     {specs("new", "a"), specs("new", "a"), true},
		"the old Secret exists":      {specs("new", "a"), specs("old", "a"), false},
		"the server changes as well": {specs("new", "b"), specs("old", "a"), true},
	} {
		c.wanted.Cinder.Region = "must wait"
		got := specs("old", "a").WithRenamedInputs(c.wanted, func(secret bool, name string) bool { return c.gone && secret && name == "old" })
		if differs := got.Changed(c.want); len(differs) > 0 {
			t.Errorf("%s: %v differ in %+v", name, differs, got)
		}
	}
}
