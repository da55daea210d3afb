// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package checks

import (
	"context"
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

func backupMove(zone string) move {
	m := move{subject: "the backup target", objects: "backups", repair: repairByCopy, condition: v1alpha1.ConditionBackupBackendReady}
	if zone != "" {
		m.subject += " of zone " + zone
	}
	return m
}

// backups checks that an edit of the backup target of a zone strands no backup.
func (r *Run) backups(ctx context.Context, zone string, s step) []change.Check {
	object, m := change.BackupObject(zone), backupMove(zone)
	losesTarget := func(other string) bool {
		return other != zone && len(s.next.BackupsOf(other)) < len(s.current.BackupsOf(other))
	}
	isNew := len(s.running.BackupsOf(zone)) == 0
	switch {
	case slices.ContainsFunc(s.current.BackupZones(), losesTarget):
		r.p.PollAfter(r.p.Intervals.DatabaseWait)
		return []change.Check{{
			Object: object, ID: object + " name", Condition: m.condition, Reason: v1alpha1.ReasonWaitingForBackupBackend,
			Message: m.subject + " has the name of a deleted target of another zone, and starts when that one has stopped; give it another name to start it now",
		}}
	case change.RemovesBackups(zone, s.running.Specs, s.wanted):
		return r.removedTarget(ctx, zone, s)
	case len(s.next.BackupsOf(zone)) == 0:
		return nil
	case isNew && zone != "":
		if why := r.cannotRoute(ctx, s.next); why != "" {
			// No part of Ready shows this, because a rollout would not update a Cinder that is not Ready.
			return []change.Check{{
				Object: object, ID: object + " routing", Condition: v1alpha1.ConditionUpToDate, Reason: v1alpha1.ReasonWaitingForBackupBackend,
				Message: m.subject + " does not start, because " + why,
			}}
		}
	}
	return r.storage(ctx, object, s, false)
}

// routing is the correction that sends each request to the target of its backup.
const routing = "backup-zones"

// keepsRouting holds an edit of the Cinder that switches the routing off while a target has a zone.
func keepsRouting(s step) []change.Check {
	disables := slices.Contains(s.next.Cinder.DisabledCorrections(), routing) && !slices.Contains(s.running.Cinder.DisabledCorrections(), routing)
	if !disables || !slices.ContainsFunc(s.running.BackupZones(), func(zone string) bool { return zone != "" }) {
		return nil
	}
	return []change.Check{{
		Object: change.CinderObject, ID: routing, Condition: v1alpha1.ConditionBackupBackendReady, Reason: v1alpha1.ReasonWaitingForBackupBackend, Failed: true,
		Message: "the backup targets with a zone need the correction " + routing + ", or requests would go to the wrong target; remove it from spec.corrections.disabled",
	}}
}

// cannotRoute says why a service would send a request to any backup target; empty if none would.
func (r *Run) cannotRoute(ctx context.Context, s *setup) string {
	if slices.Contains(s.Cinder.DisabledCorrections(), routing) {
		return "it needs the correction " + routing + "; remove that from spec.corrections.disabled of the Cinder"
	}
	services, err := deployments.ListServices(ctx, r.p)
	r.failed(err)
	for i := range services {
		_, isBackup := render.BackupZoneOf(services[i].Labels[render.LabelComponent])
		if !isBackup && !workload.HasCorrection(services[i].Spec.Template, routing) {
			return "Deployment " + services[i].Name + " runs the code of an earlier operator; status.operatorUpdate says what its update waits for"
		}
	}
	return ""
}

// removedTarget keeps the service of a deleted target while it has backups.
func (r *Run) removedTarget(ctx context.Context, zone string, s step) []change.Check {
	object, m := change.BackupObject(zone), backupMove(zone)
	m.refused, m.lacks = m.subject+" does not stop", "it still has %d %s"
	m.from, m.repair = r.formerLocation(ctx, object, v1alpha1.DataLocation{}).String(), "delete its backups"
	if m = m.on(s.next.cinder); m.accepted(r.p.Cinder) {
		return nil
	}
	job := dataJob{name: storageJob(r.p.Cinder.Name, object), object: object, storage: object, moves: workload.MoveStorage, removed: true}
	return r.verdict(ctx, m, r.needData(ctx, job, m, s))
}
