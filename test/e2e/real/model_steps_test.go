// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"encoding/hex"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The refusals that the model allows, each by a part of the reason that the user gets. A step names one
// only in the state that justifies it. Any other refusal fails the test.
const (
	refusedOverwrite   = "has or has had a snapshot on NFS" // a restore into an NFS volume with a snapshot
	refusedMoveOnNFS   = "it is a qcow2 file on NFS"        // a migration of such a volume
	refusedMove        = "have snapshots"                   // by Cinder: a migration of a volume with a snapshot
	refusedRevert      = "size must be equal"               // by Cinder: a revert after an extension
	refusedIncremental = "Volume size increased"            // by Cinder: an incremental backup after an extension
	noRefusal          = ""
)

// stored is a snapshot or a backup, with the content that it must have.
type stored struct {
	resource
	disk
	name string
}

// modelVolume is a volume with the content that it must have.
type modelVolume struct {
	volume
	disk
	name      string
	snapshots []stored
	// backedUpGiB is the size of its last backup, or 0.
	backedUpGiB int
}

// model does each step with the real Cinder, and compares the volumes of that step with its own. It
// has a project of its own. The log of the test is the sequence of the steps.
type model struct {
	*fixture
	t       *testing.T
	volumes []*modelVolume
	backups []stored
	names   int
}

func (m *model) name(kind string) string {
	m.names++
	return fmt.Sprint(kind, m.names)
}

func (m *model) logf(format string, arguments ...any) {
	m.t.Helper()
	m.t.Logf(format, arguments...)
}

type object = map[string]any

// post sends a request, and returns the ID in the answer. ok is false if Cinder gives the allowed refusal.
func (m *model) post(path string, body object, allowed string) (id string, ok bool) {
	m.t.Helper()
	var answer struct {
		Volume, Snapshot, Backup state
		Restore                  struct {
			VolumeID string `json:"volume_id"`
		}
	}
	var into any = &answer
	if strings.HasSuffix(path, "/action") {
		into = nil
	}
	opts := &gophercloud.RequestOpts{OkCodes: []int{http.StatusAccepted}, MoreHeaders: map[string]string{"OpenStack-API-Version": "volume 3.47"}}
	_, err := m.api.Post(m.t.Context(), m.api.ServiceURL(path), body, into, opts) //nolint:bodyclose // Post closes it
	if allowed != noRefusal && gophercloud.ResponseCodeIs(err, http.StatusBadRequest) && strings.Contains(err.Error(), allowed) {
		m.logf("  refused: %s", allowed)
		return "", false
	}
	if err != nil {
		m.t.Fatal(err)
	}
	return answer.Volume.ID + answer.Snapshot.ID + answer.Backup.ID + answer.Restore.VolumeID, true
}

func (m *model) action(v *modelVolume, name string, arguments object, allowed string) bool {
	m.t.Helper()
	_, ok := m.post("volumes/"+v.id+"/action", object{name: arguments}, allowed)
	return ok
}

// check waits for the end of a step. The volume must then have its content, or one of the alternatives.
func (m *model) check(v *modelVolume, alternatives ...disk) {
	m.t.Helper()
	m.waitStatus(m.t, "available", v.resource)
	for _, s := range v.snapshots {
		m.waitStatus(m.t, "available", s.resource)
	}
	m.compare(v, m.readDisk(m.t, v.volume), alternatives...)
}

func (m *model) compare(v *modelVolume, got disk, alternatives ...disk) {
	m.t.Helper()
	if !got.equal(v.disk) && !slices.ContainsFunc(alternatives, got.equal) {
		m.t.Fatalf("%s (%s on %s) has\n%v, want\n%v", v.name, v.id, v.backend, got, v.disk)
	}
	if size := m.get(m.t, v.resource).Size; size != got.gib() {
		m.t.Fatalf("%s has %d GiB in the API, and %d bytes on its storage", v.name, size, got.Size)
	}
	v.disk = got
}

// add checks a volume that Cinder is creating.
func (m *model) add(id string, content disk) *modelVolume {
	m.t.Helper()
	v := &modelVolume{resource: resource{"volumes", id}, disk: content, name: m.name("v")}
	m.volumes = append(m.volumes, v)
	m.waitStatus(m.t, "available", v.resource)
	v.backend = m.get(m.t, v.resource).backend()
	m.logf("  gives %s on %s", v.name, v.backend)
	m.check(v)
	return v
}

// createFrom creates a volume with a content, from the source in fields.
func (m *model) createFrom(fields object, content disk) *modelVolume {
	m.t.Helper()
	fields["size"] = content.gib()
	id, _ := m.post("volumes", object{"volume": fields}, noRefusal)
	return m.add(id, content)
}

func (m *model) create(backend string, gib int) *modelVolume {
	m.t.Helper()
	m.logf("create %d GiB", gib)
	return m.createFrom(object{"volume_type": backend}, disk{}.resized(gib))
}

func (m *model) write(v *modelVolume, block int, d data) {
	m.t.Helper()
	m.logf("write %s to block %d of %s", d.name, block, v.name)
	v.disk = v.with(block, d.start)
	m.compare(v, m.readDisk(m.t, v.volume, strconv.Itoa(block), hex.EncodeToString(d.start)))
}

func (m *model) extend(v *modelVolume) {
	m.t.Helper()
	v.disk = v.resized(v.gib() + 1)
	m.logf("extend %s to %d GiB", v.name, v.gib())
	m.action(v, "os-extend", object{"new_size": v.gib()}, noRefusal)
	m.check(v)
}

func (m *model) snapshot(v *modelVolume) {
	m.t.Helper()
	name := m.name("s")
	m.logf("snapshot %s as %s", v.name, name)
	id, _ := m.post("snapshots", object{"snapshot": object{"volume_id": v.id}}, noRefusal)
	v.snapshots = append(v.snapshots, stored{resource{"snapshots", id}, v.disk, name})
	m.check(v)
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
	if newest.Size != v.Size {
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

// backUpVolume returns the backup, which is empty if Cinder refuses it.
func (m *model) backUpVolume(v *modelVolume, incremental bool) stored {
	m.t.Helper()
	b := stored{disk: v.disk, name: m.name("b")}
	m.logf("back up %s as %s, incremental: %t", v.name, b.name, incremental)
	id, _ := m.post("backups", object{"backup": object{"volume_id": v.id, "incremental": incremental}}, noRefusal)
	b.resource = resource{"backups", id}
	end := m.waitBackupEnd(m.t, b.resource)
	m.check(v)
	if incremental && v.backedUpGiB < v.gib() && strings.Contains(end.FailReason, refusedIncremental) {
		m.logf("  refused: %s", refusedIncremental)
		m.delete(m.t, b.resource)
		return stored{}
	}
	m.waitStatus(m.t, "available", b.resource)
	m.backups, v.backedUpGiB = append(m.backups, b), v.gib()
	return b
}

// backUpSnapshot backs up the newest snapshot of a volume.
func (m *model) backUpSnapshot(v *modelVolume) stored {
	m.t.Helper()
	s := v.snapshots[len(v.snapshots)-1]
	b := stored{disk: s.disk, name: m.name("b")}
	m.logf("back up %s as %s", s.name, b.name)
	id, _ := m.post("backups", object{"backup": object{"volume_id": v.id, "snapshot_id": s.id}}, noRefusal)
	b.resource = resource{"backups", id}
	m.waitStatus(m.t, "available", b.resource)
	m.check(v)
	m.backups = append(m.backups, b)
	return b
}

// restoreAsNew lets Cinder create the volume, and choose its backend.
func (m *model) restoreAsNew(b stored) {
	m.t.Helper()
	m.logf("restore %s into a new volume", b.name)
	id, _ := m.post("backups/"+b.id+"/restore", object{"restore": object{}}, noRefusal)
	m.add(id, b.disk)
	m.waitStatus(m.t, "available", b.resource)
}

func (m *model) createFromBackup(b stored, backend string, gib int) {
	m.t.Helper()
	m.logf("create %d GiB from %s", gib, b.name)
	m.createFrom(object{"backup_id": b.id, "volume_type": backend}, b.resized(gib))
	m.waitStatus(m.t, "available", b.resource)
}

// restore leaves open what follows the backup in a larger volume: Cinder keeps or empties it, by driver.
func (m *model) restore(b stored, v *modelVolume) {
	m.t.Helper()
	m.logf("restore %s (%d GiB) into %s (%d GiB)", b.name, b.gib(), v.name, v.gib())
	allowed, old := noRefusal, v.disk
	if !v.onCeph() && len(v.snapshots) > 0 {
		allowed = refusedOverwrite
	}
	if _, ok := m.post("backups/"+b.id+"/restore", object{"restore": object{"volume_id": v.id}}, allowed); !ok {
		m.check(v)
		return
	}
	v.disk = b.resized(v.gib())
	m.check(v, b.over(old))
	m.waitStatus(m.t, "available", b.resource)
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
	if err := volumes.Delete(m.t.Context(), m.api, v.id, volumes.DeleteOpts{Cascade: true}).ExtractErr(); err != nil {
		m.t.Fatal(err)
	}
	m.waitStatus(m.t, gone, v.resource)
	m.volumes = slices.DeleteFunc(m.volumes, func(other *modelVolume) bool { return other == v })
}

// finish checks the volumes once more, and that nothing is left of them, not even a temporary object.
func (m *model) finish() {
	m.t.Helper()
	m.logf("check and delete everything")
	for _, v := range m.volumes {
		m.check(v)
	}
	for _, b := range slices.Backward(m.backups) {
		m.delete(m.t, b.resource)
	}
	for len(m.volumes) > 0 {
		m.deleteVolume(m.volumes[len(m.volumes)-1])
	}
	for _, collection := range []string{"volumes", "snapshots", "backups"} {
		harness.Eventually(m.t, timeout, "no "+collection+" are left", harness.Seldom(func(ctx context.Context) error {
			var left struct{ Volumes, Snapshots, Backups []state }
			_, err := m.api.Get(ctx, m.api.ServiceURL(collection, "detail"), &left, nil) //nolint:bodyclose // Get closes it
			if all := slices.Concat(left.Volumes, left.Snapshots, left.Backups); len(all) > 0 {
				return fmt.Errorf("%+v", all)
			}
			return err
		}))
	}
}
