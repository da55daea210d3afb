# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
import errno
import os
import shutil
import sqlite3
import tempfile
import unittest
import uuid
from unittest import mock

from cinder import objects

from storage_audit import nfs, rows, volumes
from storage_audit.findings import AuditError
from tests.audit.support import BACKENDS, MockPool, found, run
from tests.real_cinder import (
    CONTEXT,
    GIB,
    OWNER,
    SHARE,
    TOP,
    TYPE,
    DriverCase,
    change,
    fresh,
    new_driver,
    row,
)


def forget(table, stored):
    """A restored database lacks the row."""
    with sqlite3.connect(f"{TOP}/database") as database:
        database.execute(f"DELETE FROM {table} WHERE id = ?", [stored.id])


class TestNFS(DriverCase):
    def setUp(self):
        self.base = tempfile.mkdtemp(dir=TOP)
        self.driver = self.new_driver("raw")
        self.export = nfs.Export(self.base, SHARE)

    def new_driver(self, backend):
        driver = new_driver(backend=backend)
        driver._remotefsclient._mount_base = self.base
        os.makedirs(driver._get_mount_point_for_share(SHARE), exist_ok=True)
        return driver

    def audit(self, **arguments):
        backend = volumes.Backend("a", BACKENDS, [self.export], "volume-%s", "%s")
        return run(volumes.check, backend, **arguments)

    def test_what_the_driver_makes_has_no_findings(self):
        plain, layered = self.extend(self.volume(), 2), self.volume()
        self.store_image(plain)
        first, _ = self.snapshot(layered), self.snapshot(layered)
        self.extend(layered, 3)
        self.driver.delete_snapshot(fresh(first))
        first.destroy()
        self.volume(host="host_replica2@nfs#pool")
        self.volume(host="old@nfs#pool", cluster_name="cluster@nfs#pool")
        self.volume(_name_id=str(uuid.uuid4()), migration_status="success")
        self.driver = self.new_driver("qcow2")
        self.volume(size=2)
        for name in ".health-host@nfs", str(uuid.uuid4()), plain.name + ".bak":
            open(self.export.path(name), "w").close()
        with mock.patch.object(rows, "PAGE", 2):
            outcome = self.audit()
        assert not outcome.findings
        assert not outcome.unchecked
        assert outcome.compared == {"Volume": 6, "Snapshot": 1}

    def test_a_restored_database(self):
        deleted, created, grown, source = (self.volume() for _ in range(4))
        self.driver.delete_volume(deleted)
        self.snapshot(created)
        forget("volumes", created)
        self.driver.extend_volume(grown, 2)
        old, new = self.snapshot(source), self.snapshot(source)
        self.driver.delete_snapshot(fresh(old))
        forget("snapshots", new)
        assert found(self.audit()) == [
            ("Missing", "Snapshot", old.id),
            ("Missing", "Volume", deleted.id),
            ("Unknown", "Snapshot", new.id),
            ("Unknown", "Volume", created.id),
            ("WrongSize", "Volume", grown.id),
        ]

    def test_a_leak_has_all_its_files(self):
        volume = self.volume()
        self.snapshot(volume).destroy()
        files = tuple(self.export.path(name) for name in self.files(volume))
        volume.destroy()
        [leak] = self.audit().findings
        assert (leak.problem, leak.paths, len(files)) == ("Leaked", files, 3)

    def test_an_overlay_needs_its_base_only_while_it_links_to_it(self):
        volume = self.volume()
        snapshot = self.snapshot(volume)
        os.remove(self.export.path(volume.name))
        [finding] = self.audit().findings
        assert (finding.problem, finding.detail) == ("Incomplete", volume.name)
        # This is what a server does when the last snapshot is deleted.
        overlay = self.export.path(f"{volume.name}.{snapshot.id}")
        self.driver._execute("qemu-img", "rebase", "-u", "-b", "", overlay)
        assert not self.audit().findings
        os.remove(self.export.path(volume.name + ".info"))
        assert ("Incomplete", "Volume", volume.id) in found(self.audit())

    def test_work_in_progress_is_skipped(self):
        for fields in (
            {"status": "creating"},
            {"status": "error"},
            {"migration_status": "migrating"},
            {"use_quota": False},
        ):
            row(provider_location=SHARE, **fields)
        deleting, new = row(provider_location=SHARE), str(uuid.uuid4())
        open(self.export.path("volume-" + new), "w").close()

        def meanwhile():
            change(deleting, status="deleting")
            row(_name_id=new, status="creating")

        outcome = self.audit(meanwhile=meanwhile)
        assert (found(outcome), outcome.skipped["Volume"]) == ([], 6)

    def test_a_failed_read_is_not_missing_data(self):
        volume = self.volume()
        open(self.export.path(volume.name + ".info"), "w").close()
        row(provider_location="other:/export")
        outcome = self.audit()
        assert not outcome.findings
        assert sorted(reason for _, reason in outcome.unchecked) == [
            f"a read in NFS export {SHARE} fails: JSONDecodeError",
            "the backend has no export other:/export",
        ]
        shutil.rmtree(self.base)
        with self.assertRaisesRegex(AuditError, "cannot read NFS export"):
            self.audit()


class TestCeph(unittest.TestCase):
    def setUp(self):
        self.pool = MockPool()

    def audit(self, template="volume-%s"):
        backend = volumes.Backend("a", BACKENDS, [self.pool], template, "snapshot-%s")
        return run(volumes.check, backend)

    def snapshot(self, volume, size=1):
        fields = {"status": "available", "volume_size": size, "volume_type_id": TYPE}
        snapshot = objects.Snapshot(CONTEXT, volume_id=volume.id, **fields, **OWNER)
        snapshot.create()
        return snapshot

    def test_a_shared_pool_has_no_findings(self):
        volume, other, uid = row(), row(host="host@other#pool"), uuid.uuid4()
        internal = f"volume-{uid}.clone_snap", f"backup.{uid}.snap.1.5"
        self.pool.add(volume.name, 1, self.snapshot(volume).name, *internal)
        self.pool.add(row(size=2).name, 1.5)  # taken over
        self.pool.add(row().name, 1 + (2 << 20) / GIB)  # encrypted
        for name in other.name, str(uid), f"{uid}_disk", f"volume-{uid}.backup.{uid}":
            self.pool.add(name)
        outcome = self.audit()
        assert not outcome.findings
        assert list(outcome.elsewhere["Ceph pool pool"]) == [other.id]

    def test_an_image_of_glance_is_no_volume_with_a_bare_name(self):
        image, forgotten = str(uuid.uuid4()), str(uuid.uuid4())
        self.pool.add(image, 1, "snap")
        self.pool.add(forgotten)
        assert found(self.audit("%s")) == [("Unknown", "Volume", forgotten)]

    def test_data_with_the_id_of_a_volume_is_never_a_leak(self):
        volume = row(_name_id=str(uuid.uuid4()), migration_status="success")
        row(_name_id=volume.id).destroy()
        self.pool.add("volume-" + volume.id)
        assert found(self.audit()) == [
            ("Missing", "Volume", volume.id),
            ("Unknown", "Volume", volume.id),
        ]

    def test_snapshots(self):
        volume = row()
        leaked, larger = self.snapshot(volume), self.snapshot(volume, 3)
        leaked.destroy()
        self.pool.add(volume.name, 1, leaked.name, larger.name)
        assert found(self.audit()) == [
            ("Leaked", "Snapshot", leaked.id),
            ("WrongSize", "Snapshot", larger.id),
        ]

    def test_a_finding_says_that_the_removal_has_begun(self):
        deleted, source, unmanaged = row(), row(), row()
        purged = f"volume-{uuid.uuid4()}"
        self.pool.add(unmanaged.name)
        for name in deleted.name, source.name + ".deleted", unmanaged.name, purged:
            self.pool.add_half_deleted(name)
        for volume in deleted, source, unmanaged:
            volume.destroy()
        findings = self.audit().findings
        assert {f.name: (f.problem, f.detail, *f.paths) for f in findings} == {
            deleted.name: ("Leaked", "half-deleted", "pool/half"),
            source.name + ".deleted": ("Leaked", "half-deleted", "pool/half"),
            purged: ("Unknown", "half-deleted", "pool/half"),
            unmanaged.name: ("Leaked", "", "pool/" + unmanaged.name),
        }

    def test_a_deleted_parent_is_a_leak_only_without_clones(self):
        volume = row()
        name = volume.name + ".deleted"
        self.pool.add(name)
        assert found(self.audit()) == [("Missing", "Volume", volume.id)]
        volume.destroy()
        assert found(self.audit()) == [("Leaked", "Volume", volume.id)]
        self.pool.parents.add(name)
        assert not self.audit().findings
        second = volume.name + ".1f.deleted"
        self.pool.add(second)
        assert [finding.name for finding in self.audit().findings] == [second]
        self.pool.parents.add(second)
        assert not self.audit().findings

    def test_a_failed_read_is_not_missing_data(self):
        volume = row()
        self.pool.images[volume.name] = OSError(errno.EIO, "")
        outcome = self.audit()
        assert (found(outcome), sum(outcome.unchecked.values())) == ([], 1)
        self.pool.images[volume.name] = AuditError("timeout")
        with self.assertRaises(AuditError):
            self.audit()
