// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package address

import (
	"net"
	"net/netip"
	"strconv"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// DatabaseHost returns the host name of the database. For a managed database, this is the Service of
// all its pods.
func DatabaseHost(c *v1alpha1.Cinder) string {
	if spec := &c.Spec.Database; !spec.Managed() {
		return strings.TrimSpace(spec.Host)
	}
	return c.Spec.Database.ClusterRef.Name + "." + c.Namespace + ".svc"
}

// PrimaryDatabaseHost returns the host name of the pod that takes the writes of a managed database
// with replication or Galera.
func PrimaryDatabaseHost(c *v1alpha1.Cinder) string {
	return c.Spec.Database.ClusterRef.Name + "-primary." + c.Namespace + ".svc"
}

// DatabaseID returns <host>:<port>/<name> as the identity of the database of a Cinder. The identity
// does not depend on the database user or on the spelling of the host. It follows from the spec of
// the Cinder alone: a MariaDB with another port or topology has the same data. local reports whether
// the same identity means a different database on each cluster.
func DatabaseID(c *v1alpha1.Cinder) (id string, local bool) {
	host, local := CanonicalHost(DatabaseHost(c), c.Namespace)
	return net.JoinHostPort(host, strconv.Itoa(int(c.Spec.Database.EffectivePort()))) + "/" + c.Spec.Database.Database, local
}

// CanonicalHost returns the canonical spelling of a host name or IP address. local reports whether
// the host is the name of a Service, which each cluster resolves on its own. The DNS search list of
// a pod tries Services first for a name with at most one dot, so such a name counts as a Service.
func CanonicalHost(host, namespace string) (name string, local bool) {
	host = strings.ToLower(strings.Trim(host, "[]"))
	if addr, err := netip.ParseAddr(host); err == nil {
		return addr.String(), false
	}
	host = strings.TrimSuffix(strings.TrimSuffix(host, "."), ".cluster.local")
	switch strings.Count(host, ".") {
	case 0:
		return host + "." + namespace + ".svc", true
	case 1:
		return host + ".svc", true
	}
	return host, strings.HasSuffix(host, ".svc")
}
