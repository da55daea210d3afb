// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"cmp"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/report"
)

// state returns the state of a service.
func (v view) state(s service) v1alpha1.ServiceState {
	row, pools := v.bestRow(s), v.report.Pools
	pool, listed := v.report.Backend(s.host)
	switch {
	case !s.ready:
		return v1alpha1.ServiceNotReady
	case !v.report.Services.Fresh(v.now):
		return v1alpha1.ServiceRunning
	case !row.Up:
		return v1alpha1.ServiceDown
	case row.Frozen: // Cinder also disables a frozen backend
		return v1alpha1.ServiceFrozen
	case row.Disabled && s.typ != v1alpha1.ServiceScheduler: // a disabled scheduler works as before
		return v1alpha1.ServiceDisabled
	case s.typ != v1alpha1.ServiceVolume:
		return v1alpha1.ServiceUp
	case !pools.Fresh(v.now):
		return v1alpha1.ServiceRunning
	case !listed && pools.Error != "":
		return v1alpha1.ServiceRunning
	case !listed:
		return v1alpha1.ServiceUnknownToScheduler
	case pool.Down:
		return v1alpha1.ServiceDown
	case pool.Full:
		return v1alpha1.ServiceFull
	}
	return v1alpha1.ServiceUp
}

// bestRow returns the row of the first replica that works, or else that of the first one that is up.
func (v view) bestRow(s service) (found report.Service) {
	for index := range v1alpha1.MaxReplicas {
		row := v.report.Services.Row(types[s.typ].binary, render.Replica{Index: index}.Host(s.host))
		switch {
		case !row.Up:
		case !row.Disabled:
			return row
		case !found.Up:
			found = row
		}
	}
	return found
}

// finding is one reason why a condition is False.
type finding struct{ reason, message string }

// severity orders the reasons, with the most likely cause of the others first.
var severity = []string{
	v1alpha1.ReasonLockServerUnavailable, v1alpha1.ReasonServiceDown, v1alpha1.ReasonSchedulerNotAnswering, v1alpha1.ReasonServiceDisabled,
	v1alpha1.ReasonBackendFull, v1alpha1.ReasonBackendUnknownToScheduler,
}

// servicesUp returns the condition ServicesUp. A backend that is being deleted does not count: the
// operator disables and stops its service.
func (v view) servicesUp() metav1.Condition {
	const typ = v1alpha1.ConditionServicesUp
	services, pools := v.report.Services, v.report.Pools
	if services.Fresh(v.now) && services.ReadOnly {
		return isFalse(typ, v1alpha1.ReasonDatabaseReadOnly,
			"the database is read-only, so Cinder can change nothing; make the server writable, or let spec.database name the primary")
	}
	var findings []finding
	for _, s := range v.services {
		if f := v.finding(s); f.reason != "" && !s.detaching {
			findings = append(findings, f)
		}
	}
	if v.problem == nil && pools.Error == report.SchedulerFailed && !pools.Fresh(v.now) {
		findings = append(findings, finding{v1alpha1.ReasonSchedulerNotAnswering,
			"the scheduler does not answer on the message bus, so new volumes stay in creating; read the log of Deployment " + render.SchedulerName(v.cinder)})
	}
	if v.hasLockServer && v.problem == nil && v.report.Locks.Error != "" {
		findings = append(findings, finding{v1alpha1.ReasonLockServerUnavailable,
			"the lock server gives no locks, so attachments fail, and clones and deletions wait; check that server and spec.coordination, and read the log of " + v.reporter})
	}
	slices.SortStableFunc(findings, func(a, b finding) int {
		return cmp.Compare(slices.Index(severity, a.reason), slices.Index(severity, b.reason))
	})
	messages := slices.Clone(v.lostNodes)
	for _, f := range findings {
		messages = append(messages, f.message)
	}
	locksWork := v.report.Locks.Fresh(v.now) && v.report.Locks.Error == ""
	switch {
	case len(findings) > 0:
		return isFalse(typ, findings[0].reason, list(messages, "; "))
	case !services.Fresh(v.now):
		return v.unknown(typ, services.Part)
	case !pools.Fresh(v.now) || slices.ContainsFunc(v.services, func(s service) bool { return v.state(s) == v1alpha1.ServiceRunning }):
		return v.unknown(typ, pools.Part)
	case v.hasLockServer && !locksWork:
		return v.unknown(typ, v.report.Locks)
	}
	return isTrue(typ, v1alpha1.ReasonAllServicesUp, "all services are up, except for those of backends that are being deleted")
}

func (v view) finding(s service) finding {
	say := func(reason, format string, args ...any) finding {
		return finding{reason, s.String() + " " + fmt.Sprintf(format, args...)}
	}
	pool, _ := v.report.Backend(s.host)
	switch state := v.state(s); {
	case state == v1alpha1.ServiceNotReady:
		return say(v1alpha1.ReasonServiceDown, "has no ready pod: %s says why", types[s.typ].condition)
	case state == v1alpha1.ServiceDown && pool.Down:
		return say(v1alpha1.ReasonServiceDown, "cannot reach its storage: check the storage, and read the log of its pod")
	case state == v1alpha1.ServiceDown:
		return say(v1alpha1.ReasonServiceDown, "sends no heartbeat: read the log of its pod")
	case state == v1alpha1.ServiceFrozen:
		return say(v1alpha1.ReasonServiceDisabled, "is frozen in Cinder: to end that, run: cinder thaw-host %s", s.host)
	case state == v1alpha1.ServiceDisabled && v.bestRow(s).Cluster != "":
		return say(v1alpha1.ReasonServiceDisabled, "is disabled in Cinder: to end that, run: cinder cluster-enable %s", v.bestRow(s).Cluster)
	case state == v1alpha1.ServiceDisabled && s.typ == v1alpha1.ServiceVolume:
		// In Debian's Cinder, the call that enables a service changes nothing.
		return say(v1alpha1.ReasonServiceDisabled,
			`is disabled in Cinder: see the reason with "openstack volume service list --long"; freezing and thawing enables it: cinder freeze-host %[1]s && cinder thaw-host %[1]s`, s.host)
	case state == v1alpha1.ServiceDisabled:
		return say(v1alpha1.ReasonServiceDisabled, `is disabled in Cinder: see the reason with "openstack volume service list --long", then enable it as the runbook CinderNoBackendAvailable says`)
	case state == v1alpha1.ServiceFull && overSubscribed(pool):
		return say(v1alpha1.ReasonBackendFull, "has reached its limit of provisioned space: delete volumes, add storage, or raise max_over_subscription_ratio")
	case state == v1alpha1.ServiceFull:
		return say(v1alpha1.ReasonBackendFull, "has no room for a new volume: delete volumes, or add storage")
	case state == v1alpha1.ServiceUnknownToScheduler:
		return say(v1alpha1.ReasonBackendUnknownToScheduler, "is unknown to the scheduler: if that lasts for two minutes, look for errors of the driver or the message bus in the log of its pod")
	}
	return finding{}
}

func overSubscribed(p report.Pool) bool {
	return p.ProvisionedGiB != nil && p.ProvisionLimitGiB != nil && *p.ProvisionedGiB+1 > *p.ProvisionLimitGiB
}

// staleRows returns the rows that are down and belong to no service of this Cinder. The operator removes
// the rows of its own backup services and of former replicas.
func (v view) staleRows() []report.Service {
	return slices.DeleteFunc(slices.Clone(v.report.Services.Items), func(row report.Service) bool {
		isFurtherReplica := render.FirstHost(row.Host) != row.Host
		_, hasOwnHost := render.BackupZoneOfHost(v.cinder, row.Host)
		isOwnBackup := row.Binary == report.BinaryBackup && hasOwnHost
		if row.Up || isFurtherReplica || isOwnBackup {
			return true
		}
		// A second row of a service stays stale for ever.
		return v.owns(row.Binary, row.Host) && !v.report.Services.Row(row.Binary, row.Host).Up
	})
}

func (v view) owns(binary, host string) bool {
	return slices.ContainsFunc(v.services, func(s service) bool { return types[s.typ].binary == binary && s.has(host) })
}

// upgradeable returns the condition Upgradeable.
func (v view) upgradeable() metav1.Condition {
	const typ = v1alpha1.ConditionUpgradeable
	if !v.report.Services.Fresh(v.now) {
		return v.unknown(typ, v.report.Services.Part)
	}
	var names []string
	for _, row := range v.staleRows() {
		name := row.Binary + " " + row.Host
		if v.owns(row.Binary, row.Host) {
			name = "a second row of " + name
		}
		names = append(names, name)
	}
	if len(names) == 0 {
		return isTrue(typ, v1alpha1.ReasonNoStaleServices, "no stale service holds an upgrade")
	}
	// The command that removes a service is not safe for every row, so the message does not have it.
	return isFalse(typ, v1alpha1.ReasonStaleServices, fmt.Sprintf(
		`the database has stale services, which can keep the old RPC version after an upgrade: %s; start them again, or remove them as "Stale services" in the upgrade guide says`,
		list(names, ", ")))
}
