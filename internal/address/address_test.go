// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package address

import (
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestDatabase_DropsTheClusterDomainButTheStoredIDKeepsIt(t *testing.T) {
	t.Parallel()
	for host, want := range map[string]struct {
		stored, server string
		local          bool
	}{
		"db":                              {"db.own.svc", "db.own.svc", true},
		"db.ns":                           {"db.ns.svc", "db.ns.svc", true},
		"DB.ns.svc.cluster.local.":        {"db.ns.svc", "db.ns.svc", true},
		"db.ns.svc.k8s.example.org.":      {"db.ns.svc.k8s.example.org", "db.ns.svc", true},
		"db.ns.svc.edge":                  {"db.ns.svc.edge", "db.ns.svc", true},
		"db.svc.svc.k8s.example.org":      {"db.svc.svc.k8s.example.org", "db.svc.svc", true},
		"db-0.db.ns.svc.k8s.example.org":  {"db-0.db.ns.svc.k8s.example.org", "db-0.db.ns.svc", true},
		"10-0-0-1.ns.pod.cluster.local":   {"10-0-0-1.ns.pod", "10-0-0-1.ns.pod", true},
		"10-0-0-1.ns.pod.k8s.example.org": {"10-0-0-1.ns.pod.k8s.example.org", "10-0-0-1.ns.pod", true},
		"db.ns.svc.clusterset.local":      {"db.ns.svc.clusterset.local", "db.ns.svc.clusterset.local", false},
		"db.svc.example.org":              {"db.svc.example.org", "db.svc.example.org", false},
		"db.eu.svcs.example.org":          {"db.eu.svcs.example.org", "db.eu.svcs.example.org", false},
		"db.eu.pod.example.org":           {"db.eu.pod.example.org", "db.eu.pod.example.org", false},
		"192.0.2.1":                       {"192.0.2.1", "192.0.2.1", false},
	} {
		c := &v1alpha1.Cinder{Spec: v1alpha1.CinderSpec{Database: v1alpha1.DatabaseSpec{Host: host, Database: "cinder"}}}
		c.Namespace = "own"
		if id, local := DatabaseID(c); id != want.stored+":3306/cinder" || local != want.local {
			t.Errorf("DatabaseID of %s is %s (local: %t), want %+v", host, id, local, want)
		}
		if id, local := Database(c); id != want.server+":3306/cinder" || local != want.local {
			t.Errorf("Database of %s is %s (local: %t), want %+v", host, id, local, want)
		}
	}
}

func TestDatabase_IsTheSameForEachServiceOfAMariaDB(t *testing.T) {
	t.Parallel()
	for host, want := range map[string]string{
		"mariadb":                                  "mariadb",
		"MariaDB-primary.openstack.svc.example.":   "mariadb",
		"mariadb-0.mariadb-internal.openstack.svc": "mariadb",
		"old-mariadb":                              "old-mariadb",
	} {
		c := &v1alpha1.Cinder{Namespace: "openstack", Spec: v1alpha1.CinderSpec{Database: v1alpha1.DatabaseSpec{Host: host, Database: "cinder"}}}
		if got, _ := Database(c); got != want+".openstack.svc:3306/cinder" {
			t.Errorf("%s: got %s", host, got)
		}
	}
}
