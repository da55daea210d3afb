// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestWithRenamedInputs(t *testing.T) {
	specs := func(secret, host string) Specs {
		s := Specs{Backends: map[string]v1alpha1.CinderBackendSpec{"ceph": {Type: v1alpha1.CinderBackendTypeRBD, RBD: &v1alpha1.RBDBackendSpec{}}}}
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

func TestWithRenamedInputs_InLists(t *testing.T) {
	driver := func(secret, server string) Specs {
		ref := v1alpha1.KeyRefSpec{Name: secret}
		options := []v1alpha1.DriverSecretOption{{Name: "password", SecretRef: ref}}
		return Specs{Backends: map[string]v1alpha1.CinderBackendSpec{"array": {
			Type: v1alpha1.CinderBackendTypeDriver, ExtraOptions: map[string]string{"san_ip": server},
			Driver: &v1alpha1.DriverBackendSpec{
				SecretOptions: options, ExtraSections: []v1alpha1.DriverSection{{Name: "fabric", SecretOptions: options}},
				Files: []v1alpha1.DriverFile{{Name: "key", SecretRef: ref}},
			},
		}}}
	}
	pull := func(names ...string) (s Specs) {
		for _, name := range names {
			s.Cinder.ImagePullSecrets = append(s.Cinder.ImagePullSecrets, v1alpha1.SecretNameRefSpec{Name: name})
		}
		return s
	}
	for name, c := range map[string]struct{ applied, wanted, want Specs }{
		"the Secrets of a driver":         {driver("old", "a"), driver("new", "a"), driver("new", "a")},
		"its server changes as well":      {driver("old", "a"), driver("new", "b"), driver("old", "a")},
		"a pull Secret":                   {pull("a", "old"), pull("a", "new"), pull("a", "new")},
		"a pull Secret is removed":        {pull("old", "a"), pull("a"), pull("old", "a")},
		"pull Secrets change their place": {pull("old", "a"), pull("a", "new"), pull("old", "a")},
	} {
		got := c.applied.WithRenamedInputs(c.wanted, func(secret bool, name string) bool { return secret && name == "old" })
		if differs := got.Changed(c.want); len(differs) > 0 {
			t.Errorf("%s: %v differ in %+v", name, differs, got)
		}
	}
}
