// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// backupRequest says what to back up. Without a snapshot, that is the volume itself.
type backupRequest struct {
	volume      *modelVolume
	snapshot    *stored
	incremental bool
}

// backupsOf returns the available backups of a volume and of its snapshots.
func (m *model) backupsOf(v *modelVolume) []stored {
	return filter(m.backups, func(b stored) bool { return b.source == v })
}

// allBackups also has the failed ones. The newest one is last.
func (m *model) allBackups() []stored {
	return slices.SortedFunc(slices.Values(slices.Concat(m.backups, m.failed)), func(a, b stored) int { return a.began.Compare(b.began) })
}

// beginBackup does not wait. ok is false after an allowed refusal.
func (m *model) beginBackup(r backupRequest) (b stored, ok bool) {
	m.t.Helper()
	v := r.volume
	b = stored{disk: v.disk, name: m.name("b"), source: v, began: time.Now()}
	fields, source := object{"volume_id": v.id, "incremental": r.incremental, "force": v.attachment != ""}, v.name
	if r.snapshot != nil {
		// Cinder gives the backup of a snapshot the size of the volume.
		b.disk, fields["snapshot_id"], source = r.snapshot.resized(v.gib()), r.snapshot.id, r.snapshot.name
	}
	m.logf("back up %s as %s, incremental: %t", source, b.name, r.incremental)
	id, ok := m.post("backups", object{"backup": fields}, noRefusal)
	b.resource = resource{"backups", id}
	return b, ok
}

// endBackup waits for a backup, and returns it. The result is empty after an allowed failure.
func (m *model) endBackup(b stored) stored {
	m.t.Helper()
	end := m.await(b.resource, func(now state) bool { return now.Status != "creating" })
	hasGrown := slices.ContainsFunc(m.backupsOf(b.source), func(older stored) bool { return older.gib() < b.gib() })
	switch {
	case end.Status == "available":
		kind := "full"
		if end.IsIncremental {
			kind = "incremental"
		}
		m.logf("  %s is %s (%s)", b.name, kind, b.id)
		m.counts[kind+" backups"]++
		m.backups = append(m.backups, b)
		return b
	case hasGrown && strings.Contains(end.FailReason, refusedIncremental):
		m.logf("  refused: %s", refusedIncremental)
		m.counts["refusals"]++
		m.delete(m.t, b.resource)
	case m.overlapping:
		m.logf("  fails: %s (%s): %q", b.name, b.id, end.FailReason)
		m.counts["failed backups"]++
		m.failed = append(m.failed, b)
	default:
		m.t.Fatalf("%s is %+v", b.name, end)
	}
	return stored{}
}

// makeBackup returns the backup, which is empty after an allowed refusal or failure.
func (m *model) makeBackup(r backupRequest) stored {
	m.t.Helper()
	b, ok := m.beginBackup(r)
	if !ok {
		return stored{}
	}
	b = m.endBackup(b)
	m.checkSource(r.volume)
	return b
}

func (m *model) backUpVolume(v *modelVolume, incremental bool) stored {
	m.t.Helper()
	return m.makeBackup(backupRequest{v, nil, incremental})
}

// backUpSnapshot backs up the newest snapshot of a volume.
func (m *model) backUpSnapshot(v *modelVolume) stored {
	m.t.Helper()
	return m.makeBackup(backupRequest{volume: v, snapshot: &v.snapshots[len(v.snapshots)-1]})
}

// deleteBackup expects a refusal for a parent. Only the database says which backup is one.
func (m *model) deleteBackup(b stored) {
	m.t.Helper()
	m.logf("delete %s", b.name)
	allowed := noRefusal
	children := m.smallSQL(m.t, fmt.Sprintf("SELECT id FROM backups WHERE parent_id = '%s' AND NOT deleted", b.id))
	if children != "" {
		allowed = refusedParent
	}
	if !m.remove("backups/"+b.id, allowed) {
		return
	}
	if children != "" {
		m.t.Fatalf("Cinder has accepted the deletion of %s, which is the parent of %s", b.name, children)
	}
	if end := m.await(b.resource, func(now state) bool { return now.Status != "deleting" }); end.Status != gone {
		m.t.Fatalf("%s is %+v", b.name, end)
	}
	m.counts["deleted backups"]++
	same := func(other stored) bool { return other.id == b.id }
	m.backups, m.failed = slices.DeleteFunc(m.backups, same), slices.DeleteFunc(m.failed, same)
}

// endRestore notes that a volume has been compared with a backup, unless the restore has failed.
func (m *model) endRestore(b stored, v *modelVolume) {
	m.t.Helper()
	m.waitStatus(m.t, "available", b.resource)
	if m.exists(v) {
		m.counts["compared restores"]++
		m.restored = append(m.restored, b.id)
	}
}

// restoreAsNew lets Cinder create the volume, and choose its backend.
func (m *model) restoreAsNew(b stored) {
	m.t.Helper()
	m.logf("restore %s into a new volume", b.name)
	id, _ := m.post("backups/"+b.id+"/restore", object{"restore": object{}}, noRefusal)
	m.endRestore(b, m.add(id, b.disk))
}

// createFromBackup returns nil after an allowed refusal or failure.
func (m *model) createFromBackup(b stored, volumeType string, gib int) *modelVolume {
	m.t.Helper()
	m.logf("create %d GiB from %s", gib, b.name)
	v := m.createFrom(object{"backup_id": b.id, "volume_type": volumeType}, b.resized(gib))
	m.endRestore(b, v)
	return v
}

// restore leaves open what follows the backup in a larger volume: Cinder keeps or empties it, by driver.
func (m *model) restore(b stored, v *modelVolume) {
	m.t.Helper()
	m.logf("restore %s (%d GiB) into %s (%d GiB)", b.name, b.gib(), v.name, v.gib())
	allowed, old := noRefusal, v.disk
	otherEncryption, otherSize := b.source.encrypted != v.encrypted, v.encrypted && b.gib() != v.gib()
	switch {
	case otherEncryption:
		allowed = refusedEncryption
	case v.onCeph():
	case len(v.snapshots) > 0:
		allowed = refusedOverwrite
	case otherSize:
		allowed = refusedOtherSize
	}
	if _, ok := m.post("backups/"+b.id+"/restore", object{"restore": object{"volume_id": v.id}}, allowed); !ok {
		m.check(v)
		return
	}
	if otherEncryption {
		m.t.Fatal("Cinder has accepted a restore between an encrypted and a plain volume")
	}
	v.disk = b.resized(v.gib())
	m.check(v, b.over(old))
	m.endRestore(b, v)
}

// prove restores a backup into a volume of its own, unless it has been compared before.
func (m *model) prove(b stored) {
	m.t.Helper()
	if slices.Contains(m.restored, b.id) {
		return
	}
	if v := m.createFromBackup(b, b.source.volumeType(), b.gib()); v != nil {
		m.deleteVolume(v)
	}
}
