// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package address

import (
	"net"
	"net/netip"
	"regexp"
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
	return c.Spec.Database.ClusterRef.Name + "." + c.TargetNamespace() + ".svc"
}

// PrimaryDatabaseHost returns the host name of the pod that takes the writes of a managed database
// with replication or Galera.
func PrimaryDatabaseHost(c *v1alpha1.Cinder) string {
	return c.Spec.Database.ClusterRef.Name + "-primary." + c.TargetNamespace() + ".svc"
}

// DatabaseID returns <host>:<port>/<name> as the identity of the database of a Cinder. The identity
// does not depend on the database user or on the spelling of the host. It follows from the spec of
// the Cinder alone: a MariaDB with another port or topology has the same data. local reports whether
// the same identity means a different database on each cluster.
func DatabaseID(c *v1alpha1.Cinder) (id string, local bool) {
	_, local = Server(DatabaseHost(c), c.TargetNamespace())
	return databaseOn(CanonicalHost(DatabaseHost(c), c.TargetNamespace()), c), local
}

// SameDatabase reports whether the Cinder would keep its database with another spec.
func SameDatabase(c *v1alpha1.Cinder, spec *v1alpha1.CinderSpec) bool {
	own, _ := DatabaseID(c)
	other, _ := DatabaseID(&v1alpha1.Cinder{ObjectMeta: c.ObjectMeta, Spec: *spec})
	return own == other
}

// furtherService matches the other Services and the pods of a MariaDB. The groups form the name of its main Service.
var furtherService = regexp.MustCompile(`^(?:[^.]+\.)?([^.]+)-(?:primary|secondary|internal)(\.[^.]+\.svc)$`)

// Database is DatabaseID with the host as Server names it, and with one name for all Services of a MariaDB. It is for
// comparing two Cinders.
func Database(c *v1alpha1.Cinder) (id string, local bool) {
	host, local := Server(DatabaseHost(c), c.TargetNamespace())
	host = furtherService.ReplaceAllString(host, "$1$2")
	return databaseOn(host, c), local
}

func databaseOn(host string, c *v1alpha1.Cinder) string {
	return net.JoinHostPort(host, strconv.Itoa(int(c.Spec.Database.EffectivePort()))) + "/" + c.Spec.Database.Database
}

// CanonicalHost returns the canonical spelling of a host name or IP address. The DNS search list of
// a pod tries Services first for a name with at most one dot, so such a name counts as a Service.
//
// The status and the Jobs store the result. Another result for the same host would look like a move
// to another database.
func CanonicalHost(host, namespace string) string {
	host = strings.ToLower(strings.Trim(host, "[]"))
	if addr, err := netip.ParseAddr(host); err == nil {
		return addr.String()
	}
	host = strings.TrimSuffix(strings.TrimSuffix(host, "."), ".cluster.local")
	switch strings.Count(host, ".") {
	case 0:
		return host + "." + namespace + ".svc"
	case 1:
		return host + ".svc"
	}
	return host
}

// clusterSetDomain is the domain of the Services that several clusters share.
const clusterSetDomain = "clusterset.local"

// inCluster matches the names that the DNS of a cluster serves: of a Service, of a pod behind a Service, and of
// the address of a pod. The groups are the name and the cluster domain. No API tells the domain of a cluster, so
// the form of the name decides.
var inCluster = regexp.MustCompile(`^((?:[^.]+\.){2,3}svc|\d+(?:-\d+){3}\.[^.]+\.pod)(?:\.(.+))?$`)

// Server is CanonicalHost without any cluster domain. local reports whether each cluster resolves the name on its own.
func Server(host, namespace string) (name string, local bool) {
	name = CanonicalHost(host, namespace)
	if strings.HasSuffix(name, ".svc") {
		return name, true
	}
	if m := inCluster.FindStringSubmatch(name); len(m) > 2 && m[2] != clusterSetDomain {
		return m[1], true
	}
	return name, false
}
