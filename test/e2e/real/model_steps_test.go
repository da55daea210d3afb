// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import "slices"

// The refusals that the model allows, each by a part of the reason that the user gets. A step names one
// only in the state that justifies it. Any other refusal fails the test, unless a slow backup runs.
const (
	refusedOverwrite   = "has or has had a snapshot on NFS" // a restore into an NFS volume with a snapshot
	refusedMoveOnNFS   = "it is a qcow2 file on NFS"        // a migration of such a volume
	refusedMove        = "have snapshots"                   // by Cinder: a migration of a volume with a snapshot
	refusedRevert      = "size must be equal"               // by Cinder: a revert after an extension
	refusedIncremental = "Volume size increased"            // by Cinder: an incremental backup after an extension
	refusedParent      = "Incremental backups exist"        // by Cinder: the deletion of a parent
	refusedEncryption  = "encrypted"                        // a restore of encrypted data into a plain volume, or the reverse
	refusedOtherSize   = "needs a backup of the same size"  // a restore into a larger encrypted volume on NFS
	noRefusal          = ""
)

// createFrom creates a volume with a content, from the source in fields. It returns nil after a refusal.
func (m *model) createFrom(fields object, content disk) *modelVolume {
	m.t.Helper()
	fields["size"] = content.gib()
	id, ok := m.post("volumes", object{"volume": fields}, noRefusal)
	if !ok {
		return nil
	}
	return m.add(id, content)
}

func (m *model) create(volumeType string, gib int) *modelVolume {
	m.t.Helper()
	m.logf("create %d GiB", gib)
	return m.createFrom(object{"volume_type": volumeType}, disk{}.resized(gib))
}

func (m *model) write(v *modelVolume, block int, d data) {
	m.t.Helper()
	m.logf("write %s to block %d of %s", d.name, block, v.name)
	v.disk = v.with(block, d.start)
	m.compare(v, m.read(v, d.at(block)))
}

// edit compares the blocks that the edits leave alone.
func (m *model) edit(v *modelVolume, edits ...edit) {
	m.t.Helper()
	m.logf("edit %s: %v", v.name, edits)
	got := m.read(v, edits...)
	v.disk = v.edited(edits, got)
	m.compare(v, got)
}

// attachToServer sends the requests of Nova. They name no server, so the detachment needs no Nova.
func (m *model) attachToServer(v *modelVolume) {
	m.t.Helper()
	m.logf("attach %s", v.name)
	v.attachment, _ = m.post("attachments", object{"attachment": object{"volume_uuid": v.id, "connector": object{"host": "server"}}}, noRefusal)
	m.post("attachments/"+v.attachment+"/action", object{"os-complete": nil}, noRefusal)
}

func (m *model) detach(v *modelVolume) {
	m.t.Helper()
	m.logf("detach %s", v.name)
	if m.remove("attachments/"+v.attachment, noRefusal) {
		v.attachment = ""
	}
}

func (m *model) extend(v *modelVolume) {
	m.t.Helper()
	gib := v.gib() + 1
	m.logf("extend %s to %d GiB", v.name, gib)
	if m.action(v, "os-extend", object{"new_size": gib}, noRefusal) {
		v.disk = v.resized(gib)
	}
	m.check(v)
}

func (m *model) snapshot(v *modelVolume) {
	m.t.Helper()
	name := m.name("s")
	m.logf("snapshot %s as %s", v.name, name)
	id, _ := m.post("snapshots", object{"snapshot": object{"volume_id": v.id}}, noRefusal)
	v.snapshots = append(v.snapshots, stored{resource: resource{"snapshots", id}, disk: v.disk, name: name})
	m.checkSource(v)
}

func (m *model) deleteSnapshot(v *modelVolume, index int) {
	m.t.Helper()
	m.logf("delete %s of %s", v.snapshots[index].name, v.name)
	m.delete(m.t, v.snapshots[index].resource)
	v.snapshots = slices.Delete(v.snapshots, index, index+1)
	m.check(v)
}

func (m *model) revert(v *modelVolume) {
	m.t.Helper()
	newest, allowed := v.snapshots[len(v.snapshots)-1], noRefusal
	m.logf("revert %s to %s", v.name, newest.name)
	if newest.gib() != v.gib() {
		allowed = refusedRevert
	}
	if m.action(v, "revert", object{"snapshot_id": newest.id}, allowed) {
		v.disk = newest.resized(v.gib())
	}
	m.check(v)
}

func (m *model) clone(v *modelVolume, gib int) {
	m.t.Helper()
	m.logf("clone %s with %d GiB", v.name, gib)
	m.createFrom(object{"source_volid": v.id}, v.resized(gib))
	m.check(v)
}

func (m *model) copySnapshot(s stored, gib int) {
	m.t.Helper()
	m.logf("create %d GiB from %s", gib, s.name)
	m.createFrom(object{"snapshot_id": s.id}, s.resized(gib))
}

// migrate moves a volume between NFS and Ceph.
func (m *model) migrate(v *modelVolume) {
	m.t.Helper()
	to, allowed := modelCeph, refusedMoveOnNFS
	if v.onCeph() {
		to, allowed = modelNFS, refusedMove
	}
	m.logf("migrate %s to %s", v.name, to)
	if len(v.snapshots) > 0 {
		if m.action(v, "os-migrate_volume", object{"host": "cinder@" + to + "#" + to}, allowed) {
			m.t.Fatal("Cinder has accepted the migration of a volume with a snapshot")
		}
		m.check(v)
		return
	}
	m.action(v, "os-retype", object{"new_type": to, "migration_policy": "on-demand"}, noRefusal)
	m.waitStatus(m.t, "available", v.resource)
	if now := m.get(m.t, v.resource); now.backend() != to {
		m.t.Fatalf("%s has not moved: %+v", v.name, now)
	}
	v.backend = to
	m.check(v)
}

func (m *model) deleteVolume(v *modelVolume) {
	m.t.Helper()
	m.logf("delete %s with its snapshots", v.name)
	if !m.remove("volumes/"+v.id+"?cascade=true", noRefusal) {
		m.check(v)
		return
	}
	if now := m.await(v.resource, func(now state) bool { return now.Status != "deleting" }); now.Status != gone {
		m.giveUp(v, now)
	}
	m.forget(v)
}
