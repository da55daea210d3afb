// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"net"
	"net/netip"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/intstr"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// DatabaseHost returns the host name of the database that the services connect to.
func DatabaseHost(c *v1alpha1.Cinder) string {
	if spec := &c.Spec.Database; !spec.Managed() {
		return spec.Host
	}
	return c.Spec.Database.ClusterRef.Name + "." + c.Namespace + ".svc"
}

// DatabaseID returns <host>:<port>/<name> as the identity of the database of a Cinder. The identity
// does not depend on the database user or on the spelling of the host. local reports whether the
// same identity means a different database on each cluster.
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

// MaxUserConnections returns the connection limit of the managed database user. Each process needs
// two pooled connections: every API worker, scheduler pod and volume service, the backup service,
// and one migration Job. For the API, this is the maximum number of pods under autoscaling, plus
// the pods that a rollout starts beside them. If the limit is too low, the last process crashes at its
// start. Very large values stop at the maximum of int32.
func MaxUserConnections(c *v1alpha1.Cinder, volumeServices int) int32 {
	const most = 1<<31 - 1
	_, pods := c.Spec.EffectiveAPIReplicaBounds()
	uwsgi := c.Spec.EffectiveUWSGI()
	workers := (float64(pods) + surgePods(c, pods)) * float64(uwsgi.Processes) * float64(uwsgi.Threads) * 2
	others := serviceConnections(c)*(int64(c.Spec.EffectiveReplicas(v1alpha1.ComponentScheduler))+int64(volumeServices)+1) + 2
	if total := workers + float64(others); total < most {
		return int32(total)
	}
	return most
}

// serviceConnections returns the connections that count for a scheduler, a volume service or a backup
// service: two, or the whole pool if the user has set its size. A busy service needs more than two. The
// operator must not make the pool smaller instead, because Cinder then stalls under load.
func serviceConnections(c *v1alpha1.Cinder) int64 {
	total, set := int64(0), false
	for option, size := range map[string]int64{"max_pool_size": 5, "max_overflow": 50} { // the defaults of oslo.db
		n, err := strconv.ParseInt(c.Spec.ExtraConfig["database"][option], 10, 16)
		set = set || err == nil
		// An unlimited value counts as the default. The account needs a limit, because it shares the server.
		if unlimited := n < 0 || n == 0 && option == "max_pool_size"; err == nil && !unlimited {
			size = n
		}
		total += size
	}
	if !set {
		return 2
	}
	return max(total, 2)
}

// surgePods returns how many API pods a rollout may start beside the existing ones: what the user
// set, and at least one.
func surgePods(c *v1alpha1.Cinder, pods int32) float64 {
	rolling := c.Spec.EffectiveStrategy(v1alpha1.ComponentAPI).RollingUpdate
	if rolling == nil {
		return 1
	}
	surge := intstr.ValueOrDefault(rolling.MaxSurge, intstr.FromString("25%")) // the default of Kubernetes
	n, err := intstr.GetScaledValueFromIntOrPercent(surge, int(pods), true)
	if err != nil {
		return 1 // the API server refuses such a Deployment
	}
	return float64(max(n, 1))
}
