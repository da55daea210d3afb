// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"maps"
	"math"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/util/intstr"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// The connection pool of each process, unless spec.extraConfig sizes it. A request needs a connection
// only for one transaction, and waits if none is free. So the pool can be much smaller than the number
// of simultaneous requests. make e2e-region tests bursts with this pool.
const (
	PoolSize     = 5
	PoolOverflow = 5
)

// connectionsAtRest is the number of connections of an idle process.
const connectionsAtRest = 2

// MaxUserConnections returns the connection limit of the managed database user: the budget at rest,
// and the room for bursts. Very large values stop at the maximum of int32.
func MaxUserConnections(c *v1alpha1.Cinder, volumeServices int) int32 {
	burst := c.Spec.Database.BurstConnections
	if burst == nil {
		return PeakConnections(c, volumeServices)
	}
	atRest, _ := serviceConnections(c)
	return int32(min(connections(c, volumeServices, atRest)+float64(max(*burst, 0)), math.MaxInt32))
}

// PeakConnections returns how many connections a Cinder opens if every service fills its pool.
func PeakConnections(c *v1alpha1.Cinder, volumeServices int) int32 {
	_, busy := serviceConnections(c)
	return int32(min(connections(c, volumeServices, busy), math.MaxInt32))
}

// connections counts perService connections for every pod of the scheduler, of the volume services and of the
// backup service. It counts two for one migration Job, and two for every thread of the API, which
// runs two requests at a time. For the API, it takes the maximum number of pods under
// autoscaling, plus the pods that a rollout starts beside them. The reporter has one connection.
func connections(c *v1alpha1.Cinder, volumeServices int, perService int64) float64 {
	_, pods := c.Spec.EffectiveAPIReplicaBounds()
	uwsgi := c.Spec.EffectiveUWSGI()
	threads := (float64(pods) + surgePods(c, pods)) * float64(uwsgi.Processes) * float64(uwsgi.Threads)
	services := float64(c.Spec.EffectiveReplicas(v1alpha1.ComponentScheduler)) + float64(volumeServices+c.Spec.BackupReplicas())
	total := (threads+1)*connectionsAtRest + services*float64(perService)
	if c.Spec.ReporterEnabled() {
		total++
	}
	return total
}

// serviceConnections returns the connections that count for a scheduler, a volume service or a backup
// service. A pool that the user has sized counts in full, also at rest.
func serviceConnections(c *v1alpha1.Cinder) (atRest, busy int64) {
	if !UserSizesPool(c) {
		return connectionsAtRest, PoolSize + PoolOverflow
	}
	atRest = connectionsAtRest
	// A second spelling of the section must not lower the limit of an existing account.
	for _, options := range []map[string]string{c.Spec.ExtraConfig["database"], DatabaseOptions(c)} {
		size, numeric := poolConnections(options)
		if numeric {
			atRest = max(atRest, size)
		}
		busy = size
	}
	return atRest, max(busy, atRest)
}

// osloPool has the options that size a pool, with the defaults of oslo.db.
var osloPool = map[string]int64{"max_pool_size": 5, "max_overflow": 50}

// UserSizesPool reports whether spec.extraConfig sets an option that sizes the connection pool. The
// other option then has the default of oslo.db.
func UserSizesPool(c *v1alpha1.Cinder) bool {
	for option := range DatabaseOptions(c) {
		if _, ok := osloPool[option]; ok {
			return true
		}
	}
	return false
}

// poolConnections returns the size of a full pool, and whether one of its options is a number.
func poolConnections(options map[string]string) (total int64, numeric bool) {
	for option, size := range osloPool {
		n, err := strconv.ParseInt(options[option], 10, 16)
		numeric = numeric || err == nil
		// An unlimited value counts as the default. The account needs a limit, because it shares the server.
		unlimitedPool := n == 0 && option == "max_pool_size"
		if err == nil && n >= 0 && !unlimitedPool {
			size = n
		}
		total += size
	}
	return total, numeric
}

// DatabaseOptions returns the options of [database] in spec.extraConfig, as oslo.config reads them:
// from every spelling of the section, and without white space and quotes around the values.
func DatabaseOptions(c *v1alpha1.Cinder) map[string]string {
	options := map[string]string{}
	for _, section := range slices.Sorted(maps.Keys(c.Spec.ExtraConfig)) {
		if catalog.SectionName(section) != "database" {
			continue
		}
		for option, value := range c.Spec.ExtraConfig[section] {
			options[option] = v1alpha1.Unquote(value)
		}
	}
	return options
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
