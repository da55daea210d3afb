// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"slices"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/report"
)

// descriptions has every metric of this package.
var descriptions []*prometheus.Desc

func describe(name, help string, labels ...string) *prometheus.Desc {
	desc := prometheus.NewDesc("cinder_operator_"+name, help, append([]string{"cinder", "namespace", "target_cluster"}, labels...), nil)
	descriptions = append(descriptions, desc)
	return desc
}

var (
	infoMetric        = describe("cinder_info", "The installed OpenStack release of a Cinder; always 1.", "release")
	imageMetric       = describe("cinder_image_info", "The digest of the image that the API runs, as in status.apiImage; always 1.", "digest")
	pausedMetric      = describe("cinder_paused", "Always 1, while a Cinder is paused.")
	dbBackupMetric    = describe("db_backup_timestamp_seconds", "Unix time of the last backup of the database, as in status.lastDBBackupTime.")
	testFailedMetric  = describe("backup_test_failed", "1 if the last test of a backup target has failed, and otherwise 0. Each target in status.backupTests has a series.", "backup_backend")
	restoreMetric     = describe("backup_test_last_restore_timestamp_seconds", "Unix time at which the test of a backup target has last restored the right bytes.", "backup_backend")
	causeMetric       = describe("cinder_condition_cause", "The cause of a condition that is not True, as in status.causes; always 1.", "type", "cause")
	serviceMetric     = describe("service_state", "The state of a service, as in status.services; always 1. The service is scheduler, volume or backup.", "service", "backend", "state")
	capacityMetric    = describe("backend_capacity_bytes", "Size of the storage of a backend. Backends on the same storage report the same space, so do not add them up.", "backend")
	freeMetric        = describe("backend_free_bytes", "Free space on the storage of a backend.", "backend")
	provisionedMetric = describe("backend_provisioned_bytes", "Space that the volumes of a backend may fill.", "backend")
	limitMetric       = describe("backend_provision_limit_bytes", "Provisioned space at which the scheduler refuses new volumes.", "backend")
	volumesMetric     = describe("backend_volumes", "Volumes of a backend.", "backend")
	inFlightMetric    = describe("work_in_flight", "Objects on which a service works, without stuck ones. The kind is volume, snapshot or backup.", "kind")
	stuckMetric       = describe("work_stuck", "Objects whose operation no service has any more, or that have been in a passing state for too long.", "kind")
	errorsMetric      = describe("volumes_in_error", "Volumes in a state of error. Users leave them there, so they are no fault.")
	strandedMetric    = describe("volumes_stranded", "Volumes whose host is no backend of the Cinder, and has no service that is up.")
	staleMetric       = describe("stale_services", "Services in the database that are down, and that the Cinder does not run.")
	failuresMetric    = describe("user_failures_last_hour", "Failures that Cinder showed to users in the last hour. The cause is no_valid_backend or other.", "cause")
	guardMetric       = describe("missing_guard", "A guard that a service cannot run with its image, as in status.corrections; always 1. The service refuses the guarded operations for the volumes at risk.", "service", "backend", "correction")
	readMetric        = describe("report_timestamp_seconds", "Unix time at which the reporter last read a part: services, pools or work.", "part")
)

// Describe sends the descriptions of the metrics of Collect.
func Describe(to chan<- *prometheus.Desc) {
	for _, desc := range descriptions {
		to <- desc
	}
}

// Collect sends the metrics of a Cinder and of its last report, which may be nil. It leaves out what is unknown.
// The labels never have a text of the report, so a reporter cannot
// add series.
func Collect(to chan<- prometheus.Metric, c *v1alpha1.Cinder, last *report.Report, now time.Time) {
	ofCinder := []string{c.Name, c.Namespace, c.TargetClusterName()}
	send := func(desc *prometheus.Desc, value float64, labels ...string) {
		to <- prometheus.MustNewConstMetric(desc, prometheus.GaugeValue, value, slices.Concat(ofCinder, labels)...)
	}
	if c.Paused() {
		send(pausedMetric, 1)
	}
	if release := c.Status.InstalledRelease; release != "" {
		send(infoMetric, 1, release)
	}
	if image := c.Status.APIImage; image != nil && image.Digest != "" {
		send(imageMetric, 1, image.Digest)
	}
	if at := c.Status.LastDBBackupTime; at != nil {
		send(dbBackupMetric, float64(at.Unix()))
	}
	for _, test := range c.Status.BackupTests {
		failed := 0.0
		if test.Result == v1alpha1.BackupTestFailed {
			failed = 1
		}
		send(testFailedMetric, failed, test.Name)
		if at := test.LastRestoreTime; at != nil {
			send(restoreMetric, float64(at.Unix()), test.Name)
		}
	}
	for _, cause := range c.Status.Causes {
		send(causeMetric, 1, cause.Condition, string(cause.Cause))
	}
	v := view{cinder: c.Name, now: now, report: last}
	for _, s := range c.Status.Services {
		v.services = append(v.services, newService(c, s.Type, s.Backend, c.Status.VolumeServices))
		send(serviceMetric, 1, strings.ToLower(string(s.Type)), s.Backend, string(s.State))
	}
	for _, entry := range c.Status.Corrections {
		for _, name := range entry.Services {
			component, backend, _ := strings.Cut(name, "-")
			for _, guard := range entry.MissingGuards {
				send(guardMetric, 1, component, backend, guard)
			}
		}
	}
	if last == nil {
		return
	}
	for name, part := range map[string]report.Part{"services": last.Services.Part, "pools": last.Pools.Part, "work": last.Work.Part} {
		if !part.ReadAt.IsZero() {
			send(readMetric, float64(part.ReadAt.Unix()), name)
		}
	}
	if last.Services.Fresh(now) {
		send(staleMetric, float64(len(v.staleRows())))
	}
	for _, s := range v.services {
		if s.typ == v1alpha1.ServiceVolume && last.Pools.Fresh(now) {
			pool, _ := last.Backend(s.host)
			for desc, gib := range map[*prometheus.Desc]*float64{
				capacityMetric: pool.TotalGiB, freeMetric: pool.FreeGiB, provisionedMetric: pool.ProvisionedGiB, limitMetric: pool.ProvisionLimitGiB,
			} {
				if gib != nil {
					send(desc, *gib*gibibyte, s.backend)
				}
			}
		}
	}
	if last.Work.Fresh(now) {
		v.collectWork(send)
	}
	if last.Results.Fresh(now) {
		v.collectResults(to, ofCinder)
	}
}

func (v view) collectWork(send func(*prometheus.Desc, float64, ...string)) {
	work := v.report.Work
	for _, s := range v.backends() {
		send(volumesMetric, sum(work.Hosts, func(h report.Host) (uint32, bool) { return h.Volumes, s.has(h.Host) }), s.backend)
	}
	for _, kind := range report.Kinds {
		send(inFlightMetric, sum(work.States, func(s report.State) (uint32, bool) { return s.InFlight(), s.Kind == kind }), kind)
		send(stuckMetric, sum(work.States, func(s report.State) (uint32, bool) { return s.Stuck, s.Kind == kind }), kind)
	}
	send(errorsMetric, sum(work.States, func(s report.State) (uint32, bool) {
		return s.Count, s.Kind == report.KindVolume && s.State == report.StateError
	}))
	if v.report.Services.Fresh(v.now) {
		send(strandedMetric, sum(v.stranded(), func(h report.Host) (uint32, bool) { return h.Volumes, true }))
	}
	for cause, n := range map[string]*uint32{"no_valid_backend": work.Failures.NoValidBackend, "other": work.Failures.Other} {
		if n != nil {
			send(failuresMetric, float64(*n), cause)
		}
	}
}

func sum[T any](items []T, value func(T) (n uint32, counts bool)) (total float64) {
	for _, item := range items {
		if n, counts := value(item); counts {
			total += float64(n)
		}
	}
	return total
}
