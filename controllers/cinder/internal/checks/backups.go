// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package checks

import (
	"context"
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/change"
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
	switch next := s.next.storage[object]; {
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
	case next != nil && r.getsOtherBackups(ctx, zone, s):
		m.to, m.refused = next.Location.String(), m.subject+" does not start at "+next.Location.String()
		m.repair = "give these backups the host of the target that has their data, with cinder-manage backup update_backup_host"
		return r.lookInStorage(ctx, object, m, s, false)
	}
	return r.storage(ctx, object, s, false)
}

// getsOtherBackups reports whether a new target may get backups that another target has served.
func (r *Run) getsOtherBackups(ctx context.Context, zone string, s step) bool {
	object := change.BackupObject(zone)
	if len(s.running.BackupsOf(zone)) > 0 || !s.wanted.InheritsBackups(zone) {
		return false
	}
	next := s.next.storage[object].Location
	hadTarget := r.formerLocation(ctx, object, next).Storage != ""
	return !hadTarget && slices.ContainsFunc(r.p.Cinder.Status.DataLocations, func(l v1alpha1.DataLocation) bool { return l.Backend == "" && next.Leaves(l) })
}

// removedTarget keeps the service of a deleted target while it has backups.
func (r *Run) removedTarget(ctx context.Context, zone string, s step) []change.Check {
	object, m := change.BackupObject(zone), backupMove(zone)
	m.refused, m.lacks = m.subject+" does not stop", "it still has %d %s"
	m.repair = "delete its backups"
	if m = m.on(s.next.cinder); m.accepted(r.p.Cinder) {
		return nil
	}
	job := dataJob{name: storageJob(r.p.Cinder.Name, object), object: object, storage: object, moves: workload.MoveStorage, removed: true}
	return r.verdict(ctx, m, r.needData(ctx, job, m, s))
}
