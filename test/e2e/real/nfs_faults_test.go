// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/backups"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/schedulerstats"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/snapshots"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// nfsFault starts an operation, and makes the server fail after 4 MiB were written to an export. It returns after
// the repair, and tells whether the operation has succeeded.
type nfsFault func(t *testing.T, export string, start func() resource) bool

func (s storageNode) survivesNFSFaults(t *testing.T) {
	if !s.nfs.Spec.NFS.Snapshots {
		old := s.podsOf(t, render.VolumeComponent(smallBackend))[0]
		harness.Change(t, s.lab.Hub, s.nfs, func(b *v1alpha1.CinderBackend) { b.Spec.NFS.Snapshots = true })
		s.target.WaitGone(t, timeout, old)
	}
	s.waitReady(t)
	before := s.pods(t)
	good := s.completeBackup(t, s.filledVolume(t))
	for _, c := range []struct {
		name  string
		fault nfsFault
	}{{"hang", s.hangs}, {"full", s.fillsUp}, {"restart", s.restarts}} {
		t.Run(c.name, func(t *testing.T) {
			t.Run("backup", func(t *testing.T) { s.backsUpDuring(t, c.fault, backupExport, good.source) })
			t.Run("restore", func(t *testing.T) { s.restoresDuring(t, c.fault, good) })
			v := s.filledVolume(t)
			snapshot := s.createSnapshot(t, v)
			s.nfsServer(t, "fill", s.storageName(v), "128M")
			// This backup begins with a temporary copy of the volume.
			t.Run("backup with a snapshot", func(t *testing.T) { s.backsUpDuring(t, c.fault, volumeExport, v) })
			t.Run("deletion of a snapshot", func(t *testing.T) { s.deletesSnapshotDuring(t, c.fault, v, snapshot) })
		})
	}
	s.expectRestore(t, good, smallBackend)
	s.delete(t, good.resource, good.source.resource)
	s.expectSameProcesses(t, before)
}

func (s storageNode) fillsUp(t *testing.T, export string, start func() resource) bool {
	defer s.repair(t)
	s.nfsServer(t, "leave_room", export, "4096")
	succeeded := s.succeeds(t, start())
	// The operation may have removed its files.
	s.nfsServer(t, "leave_room", export, "0")
	s.expectNamed(t, export)
	return succeeded
}

func (s storageNode) restarts(t *testing.T, _ string, start func() resource) bool {
	defer s.repair(t)
	s.nfsServer(t, "hang")
	r := start()
	s.nfsServer(t, "await_hang")
	s.nfsServer(t, "restart")
	return s.succeeds(t, r)
}

// The hub needs longer to name the export than a soft mount waits for an answer.
func (s storageNode) hangs(t *testing.T, export string, start func() resource) bool {
	defer s.repair(t)
	s.nfsServer(t, "hang")
	r := start()
	s.nfsServer(t, "await_hang")
	s.expectNamed(t, export)
	s.nfsServer(t, "repair")
	return s.succeeds(t, r)
}

func (s storageNode) repair(t *testing.T) {
	t.Helper()
	s.nfsServer(t, "repair")
	s.waitReady(t)
	harness.Eventually(t, timeout, "the scheduler knows that the export has room", harness.Seldom(func(ctx context.Context) error {
		pages, err := schedulerstats.List(s.api, schedulerstats.ListOpts{Detail: true}).AllPages(ctx)
		if err != nil {
			return err
		}
		pools, err := schedulerstats.ExtractStoragePools(pages)
		if err == nil && (len(pools) == 0 || pools[0].Capabilities.FreeCapacityGB < 1) {
			return fmt.Errorf("it has the pools %+v", pools)
		}
		return err
	}))
}

func (s storageNode) expectNamed(t *testing.T, export string) {
	t.Helper()
	condition := v1alpha1.ConditionVolumeServicesReady
	if export == backupExport {
		condition = v1alpha1.ConditionBackupServiceReady
	}
	s.expectSince(t, time.Now(), namedWithin, isFalseFor(condition, "", "NFS export "+s.nfs.Spec.NFS.Server+":"+export))
}

// succeeds waits for the end of the operation on a resource.
func (s storageNode) succeeds(t *testing.T, r resource) bool {
	t.Helper()
	var now state
	harness.Eventually(t, timeout, fmt.Sprint("the end of ", r), harness.Seldom(func(context.Context) error {
		now = s.get(t, r)
		if now.Status == "available" || now.Status == gone || strings.HasPrefix(now.Status, "error") {
			return nil
		}
		return fmt.Errorf("its status is %s", now.Status)
	}))
	t.Logf("%v: %s %s", r, now.Status, now.FailReason)
	return !strings.HasPrefix(now.Status, "error")
}

func (s storageNode) backsUpDuring(t *testing.T, fault nfsFault, export string, v volume) {
	b := backup{source: v, checksum: s.dataOf(t, v)}
	succeeded := fault(t, export, func() resource {
		b.resource = s.requestBackup(t, v)
		return b.resource
	})
	s.waitStatus(t, "available", v.resource)
	s.expectData(t, v, b.checksum)
	if succeeded {
		s.expectRestore(t, b, smallBackend)
	}
	s.delete(t, b.resource)
	s.deleteFailedSnapshots(t)
}

// Cinder cannot delete the temporary snapshot of a backup while the server is away.
func (s storageNode) deleteFailedSnapshots(t *testing.T) {
	t.Helper()
	var answer struct{ Snapshots []state }
	if _, err := s.api.Get(t.Context(), s.api.ServiceURL("snapshots")+"?status=error", &answer, nil); err != nil { //nolint:bodyclose // Get closes it
		t.Fatal(err)
	}
	for _, snapshot := range answer.Snapshots {
		t.Logf("the backup has left the snapshot %s", snapshot.Name)
		s.delete(t, resource{"snapshots", snapshot.ID})
	}
}

func (s storageNode) restoresDuring(t *testing.T, fault nfsFault, b backup) {
	v := s.createVolume(t, smallBackend)
	succeeded := fault(t, volumeExport, func() resource {
		if err := backups.RestoreFromBackup(t.Context(), s.api, b.id, backups.RestoreOpts{VolumeID: v.id}).Err; err != nil {
			t.Fatal(err)
		}
		return v.resource
	})
	s.waitStatus(t, "available", b.resource)
	if succeeded {
		s.expectData(t, v, b.checksum)
	}
	s.delete(t, v.resource)
}

func (s storageNode) deletesSnapshotDuring(t *testing.T, fault nfsFault, v volume, snapshot resource) {
	want := s.dataOf(t, v)
	succeeded := fault(t, volumeExport, func() resource {
		if err := snapshots.Delete(t.Context(), s.api, snapshot.id).Err; err != nil {
			t.Fatal(err)
		}
		return snapshot
	})
	s.expectData(t, v, want)
	if !succeeded {
		if err := snapshots.ResetStatus(t.Context(), s.api, snapshot.id, snapshots.ResetStatusOpts{Status: "error"}).Err; err != nil {
			t.Fatal(err)
		}
		s.delete(t, snapshot)
		s.expectData(t, v, want)
	}
	s.delete(t, v.resource)
	if left := s.onServer(t, "find volumes -name '*"+v.id+"*'"); left != "" {
		t.Errorf("the export still has:\n%s", left)
	}
}
