// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/backups"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func (w *wayBack) setPool(t *testing.T, name string) {
	t.Helper()
	harness.Change(t, w.lab.Hub, &v1alpha1.CinderBackend{ObjectMeta: named("rbd-a")}, func(b *v1alpha1.CinderBackend) { b.Spec.RBD.Pool = name })
}

func (w *wayBack) setDatabase(t *testing.T, name string) {
	t.Helper()
	harness.Change(t, w.lab.Hub, w.cinder, func(c *v1alpha1.Cinder) { c.Spec.Database.Database = name })
}

// expectHeld checks that users keep a volume while a change is held.
func (w *wayBack) expectHeld(t *testing.T, condition string, old volume, change func()) {
	t.Helper()
	pods := w.pods(t)
	change()
	w.expectSince(t, time.Now(), namedWithin, isFalseFor(condition, v1alpha1.ReasonDataCheckFailed, "Cinder would not find"),
		isFalseFor(v1alpha1.ConditionUpToDate, v1alpha1.ReasonUpgradeHeld, ""))
	clone := w.requestVolume(t, old.backend, volumes.CreateOpts{SourceVolID: old.id})
	w.waitStatus(t, "available", clone.resource)
	w.delete(t, clone.resource)
	w.expectSameProcesses(t, pods)
}

func (w *wayBack) holdsAWrongPool(t *testing.T, old volume) {
	w.exec(t, "ceph-0", "ceph", "auth", "caps", "client.volumes", "mon", "profile rbd", "mgr", "profile rbd", "osd", "profile rbd")
	defer w.setPool(t, "volumes")
	w.expectHeld(t, v1alpha1.ConditionBackendsReady, old, func() { w.setPool(t, "archive") })
}

func (w *wayBack) holdsAWrongDatabase(t *testing.T, old volume) {
	w.sql(t, "CREATE DATABASE other CHARACTER SET utf8mb3; GRANT ALL ON other.* TO cinder")
	defer w.waitReady(t)
	defer w.setDatabase(t, "cinder")
	w.expectHeld(t, v1alpha1.ConditionDatabaseReady, old, func() { w.setDatabase(t, "other") })
}

// movesToCopies changes the database and two pools at once. The former database is lost.
func (w *wayBack) movesToCopies(t *testing.T) {
	w.exec(t, "ceph-0", "sh", "-ec", `for image in $(rbd ls volumes); do rbd deep cp --no-progress "volumes/$image" "archive/$image"; done
		ceph auth caps client.backups mon 'profile rbd' mgr 'profile rbd' osd 'profile rbd'`)
	w.exec(t, "mariadb-0", "sh", "-ec", "mariadb-dump -uroot -proot --single-transaction cinder | mariadb -uroot -proot other")
	w.sql(t, "DROP DATABASE cinder")
	old := w.pods(t)
	w.setDatabase(t, "other")
	w.setPool(t, "archive")
	harness.Change(t, w.lab.Hub, &v1alpha1.CinderBackupBackend{ObjectMeta: named("rbd-backups")}, func(b *v1alpha1.CinderBackupBackend) { b.Spec.RBD.Pool = "archive" })
	harness.Eventually(t, 2*timeout, "all pods are new", harness.Seldom(func(ctx context.Context) error { return w.replaced(ctx, old) }))
	w.waitReady(t)
}

func (w *wayBack) extendTo(t *testing.T, v volume, gib int) {
	t.Helper()
	w.act(t, v, "os-extend", map[string]any{"new_size": gib})
	w.waitStatus(t, "available", v.resource)
}

// keepsTheEndOf gets a volume of 3 GiB whose row says 1. It ends with the repair that the audit prints.
func (w *wayBack) keepsTheEndOf(t *testing.T, v volume) {
	t.Helper()
	w.extendTo(t, v, 2)
	if info := w.exec(t, "ceph-0", "rbd", "info", "volumes/"+w.storageName(v)); !strings.Contains(info, "size 3 GiB") {
		t.Errorf("an extension has cut the image: %s", info)
	}
	short := w.backUp(t, v, backups.CreateOpts{})
	if end := w.waitBackupEnd(t, short.resource); end.Status != "error" {
		t.Errorf("the backup of a part of the volume is %+v", end)
	}
	w.delete(t, short.resource)
	w.waitStatus(t, "available", v.resource)
	w.extendTo(t, v, 3)
}
