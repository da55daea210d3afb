# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Backups on a real Ceph. Mocks stand for it only in deletions, for a full pool, a kill and missing rights."""

import errno
import io
import threading
import unittest
from unittest import mock

import rados
import rbd
from cinder import exception, utils
from cinder.backup.drivers import ceph

from corrections import ceph_backups
from corrections._correction import BACKUP
from corrections._patch import Patch
from tests.faults import shows_fault
from tests.real_ceph import CephBackupCase
from tests.real_cinder import CONF, CONTEXT, backup_row, change, correct, fresh, row

OTHER = {"project_id": "other"}


class IncrementalBackups(CephBackupCase):
    def setUp(self):
        super().setUp()
        self.source = self.volume()
        self.write(self.source)

    def expect_next(self, parent, incremental, **fields):
        backup = self.back_up(self.source, parent_id=parent.id, **fields)
        self.assertEqual(self.data(self.restore(backup)), self.data(self.source))
        self.assertEqual(backup.parent_id, parent.id if incremental else None)
        return backup

    def test_a_chain_has_writes_discards_and_extensions(self):
        full = self.back_up(self.source)
        self.write(self.source, 8)
        second = self.expect_next(full, incremental=True)
        self.discard(self.source, 0)
        self.driver.extend_volume(self.source, 2)
        self.source = change(self.source, size=2)
        last = self.expect_next(second, incremental=True)
        self.assertEqual(self.backups_with_a_snapshot(), [last.id])

    def backups_with_a_snapshot(self):
        return [name.split(".")[1] for name in self.snapshots(self.source)]

    def test_the_data_of_a_broken_backup_is_not_passed_on(self):
        full = self.back_up(self.source)
        self.write(self.source, 8)

        def cut_off(driver, export, apply):
            half = ["sh", "-c", '"$@" | head -c -1', "sh", *export]
            return piped(driver, half, apply)

        piped = ceph.CephBackupDriver._piped_execute
        with (
            mock.patch.object(ceph.CephBackupDriver, "_piped_execute", cut_off),
            self.assertRaises(exception.BackupRBDOperationFailed),
        ):
            self.back_up(self.source, parent_id=full.id)
        self.discard(self.source, 8)
        self.expect_next(full, incremental=False)
        messages = self.backups().message_api.get_all(CONTEXT)
        self.assertEqual([m["message_level"] for m in messages], ["WARNING"])

    @shows_fault("ceph-backups", "Lists differ")
    def test_the_data_of_a_deleted_backup_is_not_passed_on(self):
        CONF.set_override("backup_ceph_max_snapshots", 0)
        full = self.back_up(self.source)
        self.write(self.source, 8)
        self.backups().delete_backup(self.back_up(self.source, parent_id=full.id))
        self.discard(self.source, 8)
        self.expect_next(full, incremental=False)

    def test_a_chain_from_a_service_without_the_guard_ends(self):
        with self.without_corrections():
            old = self.back_up(self.source)
        self.expect_next(self.expect_next(old, incremental=False), incremental=True)

    def test_a_write_of_a_service_without_the_guard_is_found(self):
        CONF.set_override("backup_ceph_max_snapshots", 0)
        full = self.back_up(self.source)
        self.write(self.source, 8)
        with self.without_corrections():
            self.backups().delete_backup(self.back_up(self.source, parent_id=full.id))
        self.discard(self.source, 8)
        self.expect_next(full, incremental=False)

    def test_two_projects_keep_their_chains(self):
        own, theirs = self.back_up(self.source), self.back_up(self.source, **OTHER)
        self.write(self.source, 8)
        own = self.expect_next(own, incremental=True)
        theirs = self.expect_next(theirs, incremental=True, **OTHER)
        self.assertEqual(self.backups_with_a_snapshot(), [own.id, theirs.id])

    def test_a_backup_beside_another_one_is_full_and_removes_no_snapshot(self):
        full = self.back_up(self.source)
        backup_row(self.source, parent_id=full.id)
        beside = self.expect_next(full, incremental=False)
        self.assertEqual(self.backups_with_a_snapshot(), [full.id, beside.id])

    def test_snapshots_stay_if_the_other_backups_are_unknown(self):
        first = self.back_up(self.source)
        with mock.patch.object(ceph_backups, "sql", side_effect=OSError):
            self.back_up(self.source)
        self.assertIn(first.id, self.backups_with_a_snapshot())

    def test_backups_that_begin_after_the_check_keep_their_snapshots(self):
        def begin_two(*_, **__):
            with self.image(self.source) as image:
                image.create_snap("backup.b.snap.2")
                image.create_snap("backup.c.snap.3")
            return []

        self.back_up(self.source)
        with mock.patch.object(ceph_backups, "sql", begin_two):
            last = self.back_up(self.source)
        self.assertEqual(self.backups_with_a_snapshot(), [last.id, "b", "c"])

    def test_a_backup_fails_if_its_snapshot_is_removed_meanwhile(self):
        def delete_volume():
            with self.image(self.source) as image:
                self.driver._delete_backup_snaps(image)

        with (
            self.during_the_transfer(delete_volume),
            self.assertRaisesRegex(exception.CinderException, "deleted or replaced"),
        ):
            self.back_up(self.source)

    def test_a_backup_begins_again_if_an_ancestor_of_its_volume_is_deleted(self):
        snapshot, copy = self.copy_of_a_snapshot()
        clone, transfers = self.clone(copy), []

        def delete():
            transfers.append(self.driver.delete_snapshot(snapshot))

        with self.during_the_transfer(delete):
            backup = self.back_up(clone)
        self.assertEqual(len(transfers), 2)
        self.assertEqual(self.data(self.restore(backup)), self.data(clone))

    def test_a_backup_in_an_earlier_pool_is_restored_and_ends_its_chain(self):
        self.source = change(self.source, metadata={"owner": "team"})
        full = self.back_up(self.source)
        CONF.set_override("backup_ceph_pool", "archive")
        copy = self.restore(full)
        self.assertEqual(self.data(copy), self.data(self.source))
        self.assertEqual(fresh(copy).metadata, {"owner": "team"})
        self.assertEqual(self.expect_next(full, incremental=False).container, "archive")

    def test_the_service_goes_on_while_an_image_is_opened(self):
        """That waits in a full pool. Without eventlet, each operation has its own thread anyway."""
        full, threads, image = self.back_up(self.source), [], rbd.Image

        def open_image(pool, name, read_only=False, **options):
            if ".backup." in name and not read_only:
                threads.append(threading.current_thread())
            return image(pool, name, read_only=read_only, **options)

        with mock.patch.object(rbd, "Image", open_image):
            self.back_up(self.source, parent_id=full.id)
        self.assertTrue(threads)
        without_eventlet = getattr(utils, "concurrency_mode_threading", bool)()
        self.assertEqual(threading.current_thread() in threads, without_eventlet)

    def test_the_missing_guard_refuses_incremental_backups(self):
        full = self.back_up(self.source)
        ceph_backups.refuse_without(Patch("ceph-backups", BACKUP))
        with self.assertRaisesRegex(exception.InvalidVolume, "does not fit"):
            self.back_up(self.source, parent_id=full.id)


class FullCopies(CephBackupCase):
    """The volumes are short files, to save time."""

    def setUp(self):
        super().setUp()
        CONF.set_override("restore_discard_excess_bytes", False)
        self.source = row()

    def copy(self, **fields):
        backup = fresh(backup_row(self.source, **fields))
        self.backups().backup(backup, io.BytesIO(b"data"))
        return change(backup, status="available")

    def images(self):
        with self.cluster.open_ioctx("backups") as pool:
            names = [name for name in rbd.RBD().list(pool) if self.source.id in name]
        return {name.rpartition(".")[2] for name in names}

    def test_each_backup_of_a_snapshot_has_its_own_image(self):
        backups = [self.copy(snapshot_id=self.source.id) for _ in range(2)]
        self.assertEqual(self.images(), {backup.id for backup in backups})

    def test_the_backup_of_a_file_is_a_full_one(self):
        self.assertIsNone(self.copy(parent_id=self.copy().id).parent_id)

    def test_only_its_owner_deletes_the_image_with_the_shared_name(self):
        with self.without_corrections():
            good = self.copy(snapshot_id=self.source.id)
        failed = backup_row(self.source, snapshot_id=self.source.id, status="deleting")
        self.backups().delete_backup(fresh(failed))
        self.assertEqual(self.images(), {"base"})
        self.backups().delete_backup(good)
        self.assertEqual(self.images(), set())


class DeletionOfBackups(unittest.TestCase):
    def setUp(self):
        correct(ceph_backups, BACKUP)
        self.driver = ceph.CephBackupDriver(CONTEXT)
        self.cluster = self.enterContext(mock.patch.object(rados, "Rados"))()
        self.pool = self.enterContext(mock.patch.object(rbd, "RBD"))()
        self.metadata = self.enterContext(mock.patch.object(rados, "Object"))()
        self.pool.list.return_value = []

    def delete(self, **fields):
        self.driver.delete_backup(fresh(backup_row(row(), status="deleting", **fields)))

    def test_a_deletion_does_not_wait_for_a_full_pool(self):
        self.delete(container="backups")
        self.assertEqual(self.cluster.open_ioctx().set_osdmap_full_try.call_count, 2)

    def test_a_deletion_that_a_kill_has_interrupted_is_finished(self):
        self.enterContext(mock.patch("time.sleep"))
        missing = rbd.ImageNotFound("", errno.ENOENT)
        self.enterContext(mock.patch.object(rbd, "Image", side_effect=missing))
        self.pool.list.return_value = ["image"]
        # Cinder tries four times, without a pause.
        self.pool.remove.side_effect = *4 * [rbd.ImageBusy("", errno.EBUSY)], None
        self.delete(container="backups", service_metadata='{"base": "image"}')
        self.assertEqual(
            self.pool.remove.call_args_list, 5 * [mock.call(mock.ANY, "image")]
        )

    def failed(self, **fields):
        self.pool.create.side_effect = rbd.PermissionError("", errno.EPERM)
        backup = fresh(backup_row(row(), fail_reason="no rights", **fields))
        with self.assertRaises(rbd.PermissionError):
            self.driver.backup(backup, mock.Mock())
        return fresh(backup)

    def test_a_failed_backup_is_given_up_only_in_a_foreign_pool_without_rights(self):
        self.metadata.remove.side_effect = rados.PermissionError("", errno.EPERM)
        self.driver.delete_backup(self.failed(container="foreign"))
        self.pool.list.side_effect = rbd.PermissionError("", errno.EPERM)
        self.driver.delete_backup(self.failed(container="foreign"))
        self.driver.delete_backup(
            self.failed(container="foreign", snapshot_id=row().id)
        )
        with self.assertRaises(rbd.PermissionError):
            self.driver.delete_backup(self.failed(container="backups"))

    def test_a_good_backup_stays_after_a_failed_deletion(self):
        self.pool.list.side_effect = rbd.PermissionError("", errno.EPERM)
        named = {"service_metadata": '{"base": "image"}'}
        for fields in {}, named, named | {"snapshot_id": row().id}:
            with self.assertRaises(rbd.PermissionError):
                self.delete(container="foreign", fail_reason="no rights", **fields)
