// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

func TestDatabaseInUse_PrimaryOfAManagedDatabaseIsNoOtherDatabase(t *testing.T) {
	t.Parallel()
	cr := &v1alpha1.Cinder{Namespace: "openstack"}
	cr.Spec.Database = v1alpha1.DatabaseSpec{ClusterRef: &v1alpha1.ClusterRefSpec{Name: "db"}, Database: "cinder"}
	for address, want := range map[string]string{
		"db-primary.openstack.svc:3307/cinder": "db.openstack.svc:3306/cinder",
		"db.openstack.svc:3307/cinder":         "db.openstack.svc:3306/cinder",
		"db.openstack.svc:3306/former":         "db.openstack.svc:3306/former",
		"former.openstack.svc:3306/cinder":     "former.openstack.svc:3306/cinder",
	} {
		if got := databaseInUse(cr, "mysql+pymysql://u:p@"+address+"?charset=utf8mb4"); got != want {
			t.Errorf("%s is the database %s, want %s", address, got, want)
		}
	}
}

// clusterOfUID is a target that has only an identity.
type clusterOfUID struct {
	clusters.Target
	uid types.UID
}

func (c clusterOfUID) UID() types.UID { return c.uid }

func TestSharedConnections_CompareHostPortAndDatabase(t *testing.T) {
	t.Parallel()
	passOn := func(uid types.UID, spec v1alpha1.DatabaseSpec) *pass.Pass {
		return &pass.Pass{Target: clusterOfUID{uid: uid}, Cinder: &v1alpha1.Cinder{Namespace: "openstack", Spec: v1alpha1.CinderSpec{Database: spec}}}
	}
	plain := v1alpha1.DatabaseSpec{Host: "db.openstack.svc", Database: "cinder"}
	for name, c := range map[string]struct {
		one, other v1alpha1.DatabaseSpec
		elsewhere  bool
		shared     bool
	}{
		"one database":                {one: plain, other: plain, shared: true},
		"another spelling":            {one: plain, other: v1alpha1.DatabaseSpec{Host: "DB.openstack.svc.cluster.local.", Database: "cinder"}, shared: true},
		"the Service beside the pods": {one: plain, other: v1alpha1.DatabaseSpec{Host: "db", Database: "cinder"}, shared: true},
		"Service and namespace":       {one: plain, other: v1alpha1.DatabaseSpec{Host: "db.openstack", Database: "cinder"}, shared: true},
		"a managed one":               {one: plain, other: v1alpha1.DatabaseSpec{ClusterRef: &v1alpha1.ClusterRefSpec{Name: "db"}, Database: "cinder"}, shared: true},
		"other credentials":           {one: plain, other: v1alpha1.DatabaseSpec{Host: "db", Database: "cinder", SecretRef: v1alpha1.SecretRefSpec{Name: "other"}}, shared: true},
		"another port":                {one: plain, other: v1alpha1.DatabaseSpec{Host: "db", Port: new(int32(3307)), Database: "cinder"}},
		"another name":                {one: plain, other: v1alpha1.DatabaseSpec{Host: "db", Database: "cinder_2"}},
		"one name on two clusters":    {one: plain, other: plain, elsewhere: true},
		"one host outside of both":    {one: v1alpha1.DatabaseSpec{Host: "db.example.org", Database: "cinder"}, other: v1alpha1.DatabaseSpec{Host: "db.example.org", Database: "cinder"}, elsewhere: true, shared: true},
		"one address":                 {one: v1alpha1.DatabaseSpec{Host: "fd00::1", Database: "cinder"}, other: v1alpha1.DatabaseSpec{Host: "[fd00:0::1]", Database: "cinder"}, elsewhere: true, shared: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			where := types.UID("a")
			if c.elsewhere {
				where = "b"
			}
			one, other := databaseDigest(passOn("a", c.one)), databaseDigest(passOn(where, c.other))
			if got := one == other; got != c.shared {
				t.Errorf("%v and %v are one database: %t", one, other, got)
			}
		})
	}
}
