// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"cmp"
	"time"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

// Intervals are the requeue intervals of the controller. A zero field means its default. Tests set
// long intervals to prove that an event alone updates a condition.
type Intervals = pass.Intervals

func withDefaults(i Intervals) Intervals {
	return Intervals{
		// The delay after a pass that ended early, for example after an upgrade phase.
		NextPass: cmp.Or(i.NextPass, time.Second),
		// The interval while a Deployment rolls out.
		DeploymentPolling: cmp.Or(i.DeploymentPolling, 10*time.Second),
		// The interval while a secret store, credentials or the target cluster are missing.
		SecretPolling: cmp.Or(i.SecretPolling, 15*time.Second),
		// The interval while the database, the db-sync Job or the configuration is not ready.
		DatabaseWait: cmp.Or(i.DatabaseWait, 30*time.Second),
		// The interval while a Job of an upgrade runs.
		UpgradeWait: cmp.Or(i.UpgradeWait, 30*time.Second),
		// The delay after a failed health probe.
		HealthCheck: cmp.Or(i.HealthCheck, 10*time.Second),
		// The interval between two counts of the volumes of a backend that is being deleted.
		BackendUsage: cmp.Or(i.BackendUsage, 5*time.Minute),
		// The delay after a successful health probe.
		HealthCheckTTL: cmp.Or(i.HealthCheckTTL, 30*time.Second),
		// The interval between passes over a Cinder without any event. Some inputs have no watch: the
		// addresses of a cluster's API servers, and kinds that the operator may not watch. Secrets
		// stay in their cache for longer, so these passes do not read them again.
		Resync: cmp.Or(i.Resync, time.Minute),
		// How long a workload may lack pods before the operator reads the pods to find the reason.
		// Most pods start earlier.
		PodReadDelay: cmp.Or(i.PodReadDelay, 5*time.Second),
		// How long the rest of a commit waits for a running check, so that the services restart only once.
		CheckWait: cmp.Or(i.CheckWait, 30*time.Second),
	}
}
