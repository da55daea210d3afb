# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
import io
import json
import os
import tempfile
import unittest
import uuid

from cinder.backup.drivers import ceph, posix

from storage_audit import backups, nfs, rows
from tests.audit.support import MockPool, found, run
from tests.real_cinder import CONTEXT, MIB, SHARE, TOP, backup_row, change, row


class TestNFS(unittest.TestCase):
    def setUp(self):
        self.export = nfs.Export(tempfile.mkdtemp(dir=TOP), SHARE)
        os.makedirs(self.export.path("lost+found"))

    def backup(self, **fields):
        """The NFS driver is this one with a mount."""
        backup = backup_row(row(), service=backups.NFS, **fields)
        driver = posix.PosixBackupDriver(CONTEXT, backup_path=self.export.folder)
        driver.compressor, driver.enable_progress_timer = None, False
        driver.backup(backup, io.BytesIO(b"x" * 5 * MIB), backup_metadata=False)
        return change(backup, status="available"), driver

    def remove(self, backup, suffix):
        folder = os.path.join(self.export.folder, backup.container)
        os.remove(f"{folder}/{backup.service_metadata}{suffix}")

    def test_what_the_driver_makes_has_no_findings(self):
        for container in None, "shared", "shared", ".hidden":
            self.backup(container=container)
        backups.ENTRIES = 2
        os.mkdir(os.fsencode(self.export.folder) + b"/no UTF-8: \xff")
        backup_row(row())
        other = "cinder.backup.drivers.s3.S3BackupDriver"
        backup_row(row(), status="available", service=other)
        outcome = run(backups.check_nfs, self.export, rows.Target())
        assert not outcome.findings
        assert (outcome.compared["Backup"], outcome.skipped["Backup"]) == (4, 1)
        assert outcome.unchecked == {("Backup", f"the driver {other} has made them"): 1}

    def test_each_fault(self):
        gone, driver = self.backup()
        driver.delete_backup(gone)
        short, unlisted, leaked = (self.backup()[0] for _ in range(3))
        self.remove(short, "-00002")
        self.remove(unlisted, "_metadata")
        leaked.destroy()
        new = str(uuid.uuid4())
        name = f"volume_{uuid.uuid4()}_20260102030405_backup_{new}-00001"
        open(self.export.path(name), "w").close()
        assert found(run(backups.check_nfs, self.export, rows.Target())) == sorted(
            [
                ("Missing", "Backup", gone.id),
                ("Incomplete", "Backup", short.id),
                ("Incomplete", "Backup", unlisted.id),
                ("Leaked", "Backup", leaked.id),
                ("Unknown", "Backup", new),
            ]
        )


class TestCeph(unittest.TestCase):
    def setUp(self):
        self.pool, self.volume = MockPool(), row()

    def backup(self, base=None, **fields):
        """Return the row, and the names that the driver gives to its image and its snapshot."""
        fields = {"status": "available", "container": "pool"} | fields
        backup = backup_row(self.volume, service=backups.CEPH, **fields)
        driver = ceph.CephBackupDriver
        image = driver._get_backup_base_name(self.volume.id, backup)
        if base is not None:
            metadata = json.dumps({"base": base or image})
            backup = change(backup, service_metadata=metadata)
        return backup, image, driver._get_new_snap_name(None, backup.id)

    def test_each_form_of_a_backup_has_no_findings(self):
        self.pool.add(self.backup()[1])
        _, image, first = self.backup(base="")
        self.pool.add(image, 1, first, self.backup(base=image)[2])
        self.backup(snapshot_id=str(uuid.uuid4()), size=2)
        self.pool.add(ceph.CephBackupDriver._get_backup_base_name(self.volume.id))
        self.pool.add(self.backup(status="creating")[1])
        self.pool.add(self.volume.name)
        self.backup(container="former")
        outcome = run(backups.check_ceph, self.pool, rows.Target())
        assert (found(outcome), outcome.compared["Backup"]) == ([], 4)
        assert outcome.unchecked == {("Backup", "they are in Ceph pool former"): 1}

    def test_each_fault(self):
        gone, new = self.backup()[0], str(uuid.uuid4())
        _, image, snapshot = self.backup(base="")
        self.pool.add(image, 1, snapshot, f"backup.{new}.snap.1.5")
        increment = self.backup(base=image)[0]
        larger, image, _ = self.backup()
        self.pool.add(image, 2)
        leaked, image, _ = self.backup()
        self.pool.add(image)
        leaked.destroy()
        not_imported, image, _ = self.backup()
        self.pool.add(image)
        change(not_imported, service=None).destroy()
        self.pool.add(f"volume-{(other := row()).id}.backup.base")
        backup_row(other, service=backups.CEPH).destroy()
        assert found(run(backups.check_ceph, self.pool, rows.Target())) == sorted(
            [
                ("Unknown", "Backup", not_imported.id),
                ("Unknown", "Backup", other.id),
                ("Missing", "Backup", gone.id),
                ("Missing", "Backup", increment.id),
                ("Unknown", "Backup", new),
                ("WrongSize", "Backup", larger.id),
                ("Leaked", "Backup", leaked.id),
            ]
        )
