// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/backups"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/snapshots"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// snapshotBackend has snapshots, two exports, names of its own, and another zone than the backup service.
const snapshotBackend = "nfs-snapshots"

// zones has the backends that are not in the zone of their Cinder.
var zones = map[string]string{snapshotBackend: "second", backend1: zone1, backend2: zone2}

func (f *fixture) addSnapshotBackend(t *testing.T) {
	t.Helper()
	b := harness.Backend(f.cinder, snapshotBackend)
	b.Spec.Names = &v1alpha1.BackendNames{Host: "nfs:volumes", Section: "NFS_1"}
	b.Spec.AvailabilityZone, b.Spec.NFS.Snapshots = v1alpha1.AvailabilityZone(zones[snapshotBackend]), true
	// Both exports lead to one folder, so that the test finds each volume.
	b.Spec.NFS.AdditionalExports = []v1alpha1.DriverExport{{Server: b.Spec.NFS.Server, Path: b.Spec.NFS.Path + "/"}}
	createExports(t, f.export(snapshotBackend))
	harness.Change(t, f.lab.Hub, f.cinder, func(c *v1alpha1.Cinder) { c.Spec.Maintenance = nil })
	f.attach(t, b)
}

// withActiveFile runs a script in the volume service. $file is the file that a hypervisor would open.
func (f *fixture) withActiveFile(t *testing.T, v volume, script string) string {
	t.Helper()
	return f.exec(t, "deployment/"+render.VolumeName(f.cinder.Name, v.backend), "sh", "-ec",
		`cd "$(ls -d /var/lib/cinder/mnt/* | head -n 1)"; file=$(sed -n 's/.*"active": "\([^"]*\)".*/\1/p' "$0.info"); `+script, f.storageName(v), sparseChecksum)
}

// layeredChecksum is checksum for a volume with snapshots.
func (f *fixture) layeredChecksum(t *testing.T, v volume) string {
	t.Helper()
	return f.withActiveFile(t, v, `qemu-img convert -f qcow2 -O raw "$file" /tmp/flat; python3 -c "$1" /tmp/flat; rm /tmp/flat`)
}

func (f *fixture) createSnapshot(t *testing.T, v volume) resource {
	t.Helper()
	s, err := snapshots.Create(t.Context(), f.api, snapshots.CreateOpts{VolumeID: v.id, Force: true}).Extract()
	if err != nil {
		t.Fatal(err)
	}
	snapshot := resource{"snapshots", s.ID}
	f.waitStatus(t, "available", snapshot)
	return snapshot
}

// act sends an action to a volume.
func (f *fixture) act(t *testing.T, v volume, action string, arguments map[string]any) {
	t.Helper()
	opts := &gophercloud.RequestOpts{OkCodes: []int{http.StatusAccepted}, MoreHeaders: map[string]string{"OpenStack-API-Version": "volume 3.40"}}
	if _, err := f.api.Post(t.Context(), f.api.ServiceURL("volumes", v.id, "action"), map[string]any{action: arguments}, nil, opts); err != nil { //nolint:bodyclose // Post closes it
		t.Fatal(err)
	}
}

// connection is what Cinder tells a hypervisor. Only a file has a format.
type connection struct{ Name, Format string }

func (f *fixture) connect(t *testing.T, v volume) connection {
	t.Helper()
	info, err := volumes.InitializeConnection(t.Context(), f.api, v.id, volumes.InitializeConnectionOpts{Host: "hypervisor"}).Extract()
	if err != nil {
		t.Fatal(err)
	}
	fields, _ := info["data"].(map[string]any)
	if options := fields["options"]; options != nil {
		t.Errorf("a hypervisor gets the mount options %v, but a guest needs a hard mount", options)
	}
	name, _ := fields["name"].(string)
	format, _ := fields["format"].(string)
	return connection{name, format}
}

// Without the corrections, Cinder loses data in the backup, the restore and the revert, and reports success.
func (f *fixture) keepsDataWithSnapshots(t *testing.T) {
	source := f.createVolume(t, snapshotBackend)
	f.fill(t, source)
	before := f.checksum(t, source)
	snapshot := f.createSnapshot(t, source)
	f.withActiveFile(t, source, `qemu-io -f qcow2 -c "write -P 7 70M 4M" "$file"`)
	after := f.layeredChecksum(t, source)
	if after == before {
		t.Fatal("other data has the same checksum")
	}

	b := f.backUp(t, source, backups.CreateOpts{})
	f.waitStatus(t, "available", b.resource, source.resource)
	restored := f.requestVolume(t, snapshotBackend, volumes.CreateOpts{BackupID: b.id})
	f.waitStatus(t, "available", restored.resource, b.resource)
	f.expectChecksum(t, restored, after)

	err := backups.RestoreFromBackup(t.Context(), f.api, b.id, backups.RestoreOpts{VolumeID: source.id}).Err
	if !gophercloud.ResponseCodeIs(err, http.StatusBadRequest) {
		t.Fatalf("the restore into the volume with a snapshot gives %v, want status 400", err)
	}

	if format := f.connect(t, source).Format; format != "qcow2" {
		t.Errorf("a hypervisor would open the overlay as %q", format)
	}

	clone := f.requestVolume(t, snapshotBackend, volumes.CreateOpts{SourceVolID: source.id})
	f.waitStatus(t, "available", clone.resource)
	f.expectChecksum(t, clone, after)
	if file, err := os.Stat(filepath.Join(f.export(clone.backend), f.storageName(clone))); err != nil || file.Mode().Perm() != 0o660 {
		t.Errorf("the clone is %+v (%v), want the mode 0660", file, err)
	}
	// This fails if Cinder takes the clone for a qcow2 file.
	f.act(t, clone, "os-extend", map[string]any{"new_size": 2})
	larger := f.requestVolume(t, snapshotBackend, volumes.CreateOpts{SnapshotID: snapshot.id, Size: 2})
	f.waitStatus(t, "available", clone.resource, larger.resource)
	for _, v := range []volume{clone, larger} {
		if got := f.checksum(t, v); !strings.HasPrefix(got, fmt.Sprint(2<<30, " ")) {
			t.Errorf("volume %s has the size and checksum %s, want 2 GiB", v.id, got)
		}
	}

	f.act(t, source, "revert", map[string]any{"snapshot_id": snapshot.id})
	f.waitStatus(t, "available", source.resource, snapshot)
	if got := f.layeredChecksum(t, source); got != before {
		t.Errorf("after the revert, the checksum is %s, want %s", got, before)
	}
	f.act(t, source, "os-extend", map[string]any{"new_size": 2})
	f.waitStatus(t, "available", source.resource)
	f.delete(t, snapshot)
	f.expectChecksum(t, source, f.checksum(t, larger))
	if format := f.connect(t, source).Format; format != "raw" {
		t.Errorf("a hypervisor would open the raw file as %q", format)
	}
	f.delete(t, b.resource, source.resource, restored.resource, clone.resource, larger.resource)
	if left, err := filepath.Glob(filepath.Join(f.export(snapshotBackend), "volume-*")); err != nil || len(left) > 0 {
		t.Errorf("the export still has %v (%v)", left, err)
	}
}

// The backup of an attached volume on NFS needs Nova, and the small Cinder has none.
func (f *fixture) endsABackupWithoutNova(t *testing.T) {
	v := f.createVolume(t, snapshotBackend)
	f.act(t, v, "os-attach", map[string]any{"host_name": "hypervisor", "mountpoint": "/dev/vdb"})
	f.waitStatus(t, "in-use", v.resource)
	expectRefusal(t, f.extend(t, v), "detach it first")
	b := f.backUp(t, v, backups.CreateOpts{Force: true})
	if end := f.waitBackupEnd(t, b.resource); end.Status != "error" || end.FailReason == "" {
		t.Fatalf("the backup is %+v, want an error with a reason", end)
	}
	f.waitStatus(t, "in-use", v.resource)
	f.act(t, v, "os-detach", map[string]any{})
	f.waitStatus(t, "available", v.resource)
	// Cinder refuses this while the volume has a temporary snapshot.
	f.delete(t, v.resource, b.resource)
}

// The oldest release has other code for snapshots, and may skip the next release.
func TestOldestRelease(t *testing.T) {
	f, _ := newSmallCinder(t, func(c *v1alpha1.Cinder) { c.Spec.OpenStackRelease, c.Spec.Image.Tag = oldestRelease, oldestRelease })
	f.checksTheImage(t)
	f.addSnapshotBackend(t)
	t.Run("snapshots on NFS, in a second zone", f.keepsDataWithSnapshots)
	before := f.startBackup(t, smallBackend)
	f.waitStatus(t, "available", before.resource)
	f.setRelease(t, release)
	f.waitPhase(t, v1alpha1.UpgradePhaseRollingUpdate)
	f.waitPhase(t, "")
	f.waitReady(t)
	if installed := f.status(t).InstalledRelease; installed != release {
		t.Errorf("the installed release is %s, want %s", installed, release)
	}
	f.restoreAndDelete(t, before)
}
