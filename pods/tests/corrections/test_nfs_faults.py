# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""An export that fails, or has files of other users. The errors of an NFS server are mocks here."""

import contextlib
import errno
import io
import os
import tempfile
import unittest
from unittest import mock

from cinder import exception
from cinder.backup.drivers import nfs as backup_nfs
from oslo_concurrency import processutils

from corrections import backup_folders, failed_backups
from corrections._correction import BACKUP
from corrections._patch import load_class
from tests.faults import shows_fault
from tests.real_cinder import (
    CONF,
    CONTEXT,
    SHARE,
    TOP,
    DriverCase,
    backup_row,
    correct,
    fresh,
    row,
    run,
)

IO_ERROR = OSError(errno.EIO, "Input/output error")
# Root without these capabilities is like a root that the server maps to nobody.
WITHOUT_PRIVILEGES = (
    "setpriv",
    "--bounding-set=-chown,-dac_override,-dac_read_search",
    "--inh-caps=-all",
)


class Writes(DriverCase):
    def test_a_copy_fails_if_its_data_does_not_reach_the_server(self):
        snapshot = self.snapshot(self.volume())
        with mock.patch("os.fsync", side_effect=IO_ERROR), self.assertRaises(OSError):
            self.from_snapshot(snapshot)

    def test_an_interrupted_deletion_of_a_snapshot_can_be_repeated(self):
        volume = self.volume()
        older = self.snapshot(volume)
        self.write(volume, 7)
        middle = self.snapshot(volume)
        self.write(volume, 8, offset=0)
        newer = self.snapshot(volume)
        for snapshot, step in (
            (older, "_rebase_img"),
            (middle, "_write_info_file"),
            (newer, "_write_info_file"),
        ):
            failure = mock.patch.object(self.driver, step, side_effect=IO_ERROR)
            with failure, self.assertRaises(OSError):
                self.driver.delete_snapshot(fresh(snapshot))
            self.expect(volume, 7)
            self.driver.delete_snapshot(fresh(snapshot))
            self.expect(volume, 7)
        self.expect(volume, 8, offset=0)
        self.assertEqual(self.files(volume), [volume.name, volume.name + ".info"])

    def test_a_full_export_keeps_the_list_of_snapshots(self):
        folder = tempfile.mkdtemp(dir=TOP)
        run("mount", "-t", "tmpfs", "-o", "size=4k", "tmpfs", folder)
        self.addCleanup(run, "umount", folder)
        self.driver._write_info_file(f"{folder}/old", {"active": "longer"})
        self.driver._write_info_file(f"{folder}/old", {"active": "a"})
        for name in "old", "new":
            with self.assertRaises(OSError):
                self.driver._write_info_file(
                    f"{folder}/{name}", {"active": "b" * 70000}
                )
        self.assertEqual(os.listdir(folder), ["old"])
        self.assertEqual(self.driver._read_info_file(f"{folder}/old"), {"active": "a"})

    @shows_fault("nfs-writes", "OSError not raised")
    def test_an_unreadable_list_of_snapshots_is_not_empty(self):
        with mock.patch("os.stat", side_effect=IO_ERROR), self.assertRaises(OSError):
            self.driver._read_info_file(f"{TOP}/any.info", empty_if_missing=True)


class Permissions(DriverCase):
    def setUp(self):
        super().setUp()
        self.driver._execute = lambda *command, **_: processutils.execute(
            *WITHOUT_PRIVILEGES, *command
        )

    def test_an_overlay_gets_the_group_of_another_users_volume(self):
        volume = self.volume()
        os.chown(self.driver.local_path(volume), 165, 165)
        os.chmod(self.driver.local_path(volume), 0o664)
        self.driver.secure_file_operations_enabled = lambda: True
        self.snapshot(volume)
        self.assertEqual(os.stat(self.attach(volume)[1]).st_gid, 165)

    @shows_fault("nfs-permissions", "du: cannot read directory")
    def test_an_unreadable_folder_does_not_hide_the_capacity(self):
        self.volume()
        closed = self.driver._get_mount_point_for_share(SHARE) + "/lost+found"
        os.mkdir(closed, 0)
        self.addCleanup(os.rmdir, closed)
        with mock.patch("os.access", lambda path, _: path != closed):
            self.driver.shares = {SHARE: None}
            stats = self.driver.get_volume_stats(refresh=True)
        self.assertGreaterEqual(stats["provisioned_capacity_gb"], 1)


class Backups(unittest.TestCase):
    def driver_on(self, folder):
        correct(backup_folders, BACKUP)
        CONF.set_override("backup_share", SHARE)
        with mock.patch.object(backup_nfs.remotefs_brick, "RemoteFsClient") as client:
            client().get_mount_point.return_value = folder
            return backup_nfs.NFSBackupDriver(CONTEXT)

    @shows_fault("backup-folders", r"\(0, \d+\) != \(165")
    def test_the_export_keeps_its_group_and_mode(self):
        folder = tempfile.mkdtemp(dir=TOP)
        os.chown(folder, 165, 165)
        self.driver_on(folder)
        now = os.stat(folder)
        self.assertEqual((now.st_gid, now.st_mode & 0o777), (165, 0o700))

    def test_a_squashed_root_makes_a_folder_as_the_usual_user(self):
        folder = tempfile.mkdtemp(dir=TOP)
        os.chown(folder, 42424, 42424)
        with (
            contextlib.chdir(folder),
            mock.patch("os.getegid", return_value=42424),
        ):
            driver = self.driver_on(".")
            with mock.patch("os.makedirs", side_effect=PermissionError):
                driver.put_container("ab/cd")
        made = os.stat(f"{folder}/ab/cd")
        self.assertEqual((made.st_uid, made.st_mode & 0o777), (42424, 0o770))

    def test_no_backup_leaves_the_export(self):
        top = tempfile.mkdtemp(dir=TOP)
        os.mkdir(f"{top}/export")
        driver = self.driver_on(f"{top}/export")
        for container in f"{top}/absolute", "../beside", "ab/../../beside", "..":
            backup = backup_row(row(), container=container)
            with self.assertRaisesRegex(exception.InvalidBackup, "relative path"):
                driver.backup(backup, io.BytesIO(b"data"))
            driver.delete_backup(backup)
        driver.backup(backup_row(row(), container="a..b/c"), io.BytesIO(b"data"))
        self.assertEqual(os.listdir(top), ["export"])
        self.assertTrue(os.listdir(f"{top}/export/a..b/c"))

    @shows_fault("failed-backups", "'creating' != 'error'")
    def test_a_backup_ends_if_its_storage_fails_at_the_start(self):
        correct(failed_backups, BACKUP)
        service = load_class(CONF.backup_manager)()
        service.service = mock.Mock(side_effect=IO_ERROR)
        volume = row(status="backing-up", previous_status="available")
        backup = backup_row(volume)
        with self.assertRaises(OSError):
            service.continue_backup(CONTEXT, backup, None)
        self.assertEqual(fresh(backup).status, "error")
        self.assertEqual(fresh(volume).status, "available")
