// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/backups"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

func (r *region) deletesAReimagedSource(t *testing.T) {
	v := r.createVolume(t, modelCeph)
	first := r.cloneOf(t, v)
	must(t, volumes.ReImage(t.Context(), r.apiVersion("3.68"), v.id, volumes.ReImageOpts{ImageID: r.qcow2Image(t, 4)}).Err)
	r.waitStatus(t, "available", v.resource)
	second := r.cloneOf(t, v)
	for _, next := range []volume{v, first, second} {
		r.delete(t, next.resource)
	}
	if names := r.exec(t, "ceph-0", "rbd", "ls", "volumes"); strings.Contains(names, v.id) {
		t.Errorf("an image of volume %s is left:\n%s", v.id, names)
	}
}

func (r *region) deletesABackupInAForeignPool(t *testing.T) {
	b := r.backUp(t, r.createVolume(t, modelCeph), backups.CreateOpts{Container: "archive"})
	if end := r.waitBackupEnd(t, b.resource); end.Status != "error" {
		t.Fatalf("the backup has not failed: %+v", end)
	}
	r.delete(t, b.resource, b.source.resource)
}

func (r *region) keepsOneSnapshotForBackups(t *testing.T) {
	v := r.createVolume(t, modelCeph)
	var chain []backup
	for i := range 3 {
		r.fill(t, v)
		chain = append(chain, r.backUp(t, v, backups.CreateOpts{Incremental: i > 0}))
		r.waitStatus(t, "available", chain[i].resource, v.resource)
	}
	if snapshots := r.exec(t, "ceph-0", "rbd", "snap", "ls", "volumes/"+r.storageName(v)); strings.Count(snapshots, "backup.") != 1 {
		t.Errorf("the volume must have one snapshot for its backups:\n%s", snapshots)
	}
	for i := range chain {
		b := chain[len(chain)-1-i]
		restored := r.requestVolume(t, modelCeph, volumes.CreateOpts{BackupID: b.id})
		r.waitStatus(t, "available", restored.resource, b.resource)
		r.expectChecksum(t, restored, b.checksum)
		r.delete(t, restored.resource, b.resource)
	}
	r.delete(t, v.resource)
}

func (r *region) deletesInFullPools(t *testing.T) {
	b := r.startBackup(t, modelCeph)
	r.waitStatus(t, "available", b.resource, b.source.resource)
	snapshot := r.createSnapshot(t, b.source)
	setQuotas := func(bytes, full int) {
		r.exec(t, "ceph-0", "sh", "-ec", `for pool in volumes backups; do ceph osd pool set-quota $pool max_bytes $0; done`, fmt.Sprint(bytes))
		harness.Eventually(t, timeout, fmt.Sprint(full, " pools are full"), harness.Seldom(func(context.Context) error {
			if pools := r.exec(t, "ceph-0", "ceph", "osd", "pool", "ls", "detail"); strings.Count(pools, "full_quota") != full {
				return errors.New(pools)
			}
			return nil
		}))
	}
	defer setQuotas(0, 0)
	setQuotas(1, 2)
	r.delete(t, b.resource, snapshot)
	r.delete(t, b.source.resource)
}
