// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/uuid"
)

// dieInRemoval ends its process when librbd has begun to remove the data of an image.
const dieInRemoval = `import os, sys, rados, rbd
cluster = rados.Rados(conffile="")
cluster.connect()
rbd.RBD().remove(cluster.open_ioctx("volumes"), sys.argv[1], on_progress=lambda *_: os._exit(0))
sys.exit("the removal was not interrupted")`

// dieInMove does only the first step of a removal in librbd: it adds the image to the trash, in the state "moving".
const dieInMove = `import struct, sys, rados, rbd
cluster = rados.Rados(conffile="")
cluster.connect()
pool = cluster.open_ioctx("volumes")
text = lambda value: struct.pack("<I", len(value)) + value.encode()
with rbd.Image(pool, sys.argv[1]) as image:
    entry = bytes([3]) + text(sys.argv[1]) + bytes(16) + bytes([1])
    pool.execute("rbd_trash", "rbd", "trash_add", text(image.id()) + struct.pack("<BBI", 2, 1, len(entry)) + entry)`

// finishesInterruptedRemovals leaves images as a killed volume service does. Cinder finishes the removals that it
// repeats, and the commands of the audit finish the others.
func (f *fixture) finishesInterruptedRemovals(t *testing.T) {
	rbd := func(args ...string) string {
		return f.exec(t, "ceph-0", append([]string{"rbd", "--pool", "volumes"}, args...)...)
	}
	interrupt := func(name string) { f.exec(t, "ceph-0", "python3", "-c", dieInRemoval, name) }

	leaked, leakedSource, unmanaged := f.createVolume(t, modelCeph), f.createVolume(t, modelCeph), f.createVolume(t, modelCeph)
	f.delete(t, leaked.resource, leakedSource.resource, unmanaged.resource)
	purged := volume{resource{"volumes", string(uuid.NewUUID())}, modelCeph}
	for _, name := range []string{f.storageName(leaked), f.storageName(leakedSource) + ".deleted", f.storageName(purged), f.storageName(unmanaged)} {
		rbd("create", "--size", "1G", name)
		interrupt(name)
	}
	// A repeated reimage leaves a whole image beside a half-deleted one of the same name.
	rbd("create", "--size", "1G", f.storageName(unmanaged))

	moving := f.createVolume(t, modelCeph)
	f.delete(t, moving.resource)
	rbd("create", "--size", "1G", f.storageName(moving))
	f.exec(t, "ceph-0", "python3", "-c", dieInMove, f.storageName(moving))
	// The audit lists a pool in another way if it has an image of format 1.
	f.exec(t, "ceph-0", "env", "RBD_FORCE_ALLOW_V1=1", "rbd", "create", "--size", "1M", "--image-format", "1", "volumes/old-format")

	plain, source := f.createVolume(t, modelCeph), f.createVolume(t, modelCeph)
	clone := f.cloneOf(t, source)
	f.delete(t, source.resource)
	deletedSource := f.storageName(source) + ".deleted"
	rbd("rm", f.storageName(clone))
	rbd("snap", "unprotect", deletedSource+"@"+f.storageName(clone)+".clone_snap")
	rbd("snap", "purge", deletedSource)
	interrupt(deletedSource)
	interrupt(f.storageName(plain))
	// Cinder waits until Ceph forgets the last dead client. The commands of the audit need that too.
	f.delete(t, plain.resource, clone.resource)

	auditAndRepair := func(want int, between func()) {
		findings := f.audit(t).Findings
		if len(findings) != want {
			t.Fatalf("want %d findings: %+v", want, findings)
		}
		between()
		for _, finding := range findings {
			newShell(t, f.lab, "").run(t, pageCommand{text: finding.Next})
		}
	}
	// Another Cinder in the pool can take a name again after the audit. Its image must remain.
	auditAndRepair(5, func() { rbd("create", "--size", "1G", f.storageName(purged)) })
	rbd("info", f.storageName(purged))
	rbd("rm", f.storageName(purged))
	rbd("rm", "old-format")
	// The second audit finds the half-deleted image that the whole one has hidden, and the image whose move has ended.
	auditAndRepair(2, func() {})
	f.expectCleanAudit(t)
	if trash := rbd("trash", "ls"); !strings.Contains(trash, unmanaged.id) {
		t.Errorf("the trash lacks the whole image of volume %s:\n%s", unmanaged.id, trash)
	}
}
