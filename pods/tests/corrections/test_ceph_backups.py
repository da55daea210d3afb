# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""A mock stands for Ceph, which the model test has."""

import errno
import io
import unittest
from unittest import mock

import rados
import rbd
from cinder.backup.drivers import ceph

from corrections import ceph_backups
from corrections._correction import BACKUP
from tests.faults import shows_fault
from tests.real_cinder import CONTEXT, backup_row, correct, fresh, row


class CephBackups(unittest.TestCase):
    def setUp(self):
        correct(ceph_backups, BACKUP)
        self.enterContext(mock.patch.object(ceph.rbd_driver, "RADOSClient"))
        self.driver = ceph.CephBackupDriver(CONTEXT)
        self.driver.rbd = mock.MagicMock(ImageNotFound=KeyError, ImageBusy=OSError)
        self.driver._transfer_data = mock.Mock()
        self.pool = self.driver.rbd.RBD.return_value
        self.volume = row()

    def of_a_snapshot(self, **fields):
        return fresh(backup_row(self.volume, snapshot_id=self.volume.id, **fields))

    @shows_fault("ceph-backups", "'base', 'base'")
    def test_each_backup_of_a_snapshot_has_its_own_image(self):
        backups = self.of_a_snapshot(), self.of_a_snapshot()
        for backup in backups:
            self.driver._full_backup(backup, None, "volume", 1)
        names = [call.kwargs["name"] for call in self.pool.create.call_args_list]
        # unittest would shorten whole names in its message, at a place that depends on the IDs.
        ends = [name.removeprefix(f"volume-{self.volume.id}.backup.") for name in names]
        self.assertEqual(ends, [backup.id for backup in backups])

    def test_a_backup_is_incremental_only_with_the_snapshot_of_its_parent(self):
        parent = backup_row(self.volume, status="available")
        self.driver._backup_rbd = mock.Mock()

        def on_ceph(backup_id):
            file = mock.Mock()
            file.rbd_image.list_snaps.return_value = [
                {"name": self.driver._get_new_snap_name(backup_id)}
            ]
            return file

        for name, file, parent_id in (
            ("with the snapshot", on_ceph(parent.id), parent.id),
            ("with another one", on_ceph("another"), None),
            ("on NFS", io.BytesIO(), None),
        ):
            with self.subTest(name):
                backup = fresh(backup_row(self.volume, parent_id=parent.id))
                self.driver.backup(backup, file, backup_metadata=False)
                self.assertEqual(fresh(backup).parent_id, parent_id)
                backup.destroy()
        messages = self.driver.message_api.get_all(
            CONTEXT, filters={"resource_uuid": self.volume.id}
        )
        self.assertEqual([m["message_level"] for m in messages], ["WARNING"] * 2)

    def back_up(self, *snapshots, **fields):
        """Return a new backup of a volume with these snapshots."""
        file, names = mock.Mock(), list(snapshots)
        self.snapshots = names
        file.rbd_image.list_snaps = lambda: [{"name": name} for name in names]
        file.rbd_image.create_snap = names.append
        file.rbd_image.remove_snap = names.remove
        self.driver._rbd_diff_transfer = mock.Mock()
        backup = fresh(backup_row(self.volume, **fields))
        self.driver.backup(backup, file, backup_metadata=False)
        return fresh(backup)

    def test_a_volume_keeps_only_the_snapshot_of_its_last_backup(self):
        backup = self.back_up("snapshot-of-a-user", "backup.old.snap.1")
        self.assertEqual(len(self.snapshots), 2)
        self.assertEqual(self.snapshots[0], "snapshot-of-a-user")
        self.assertIn(backup.id, self.snapshots[1])

    def test_snapshots_stay_while_another_backup_runs(self):
        snapshot = f"backup.{backup_row(self.volume).id}.snap.1"
        self.back_up(snapshot)
        self.assertIn(snapshot, self.snapshots)

    def test_snapshots_stay_if_the_other_backups_are_unknown(self):
        with mock.patch.object(ceph_backups, "sql", side_effect=OSError):
            self.back_up("backup.old.snap.1")
        self.assertIn("backup.old.snap.1", self.snapshots)

    def test_backups_that_begin_after_the_check_keep_their_snapshots(self):
        late, sql = ["backup.b.snap.2", "backup.c.snap.3"], ceph_backups.sql

        def check(*args, **kwargs):
            self.snapshots.extend(late)
            return sql(*args, **kwargs)

        with mock.patch.object(ceph_backups, "sql", check):
            self.back_up("backup.old.snap.1")
        self.assertEqual(self.snapshots[1:], late)

    def test_a_backup_needs_no_snapshot_that_a_running_one_can_remove(self):
        parent = backup_row(self.volume, status="available")
        self.driver._incremental_rbd_backup = lambda *_: ("snapshot", False)
        self.of_a_snapshot()
        snapshot = f"backup.{parent.id}.snap.1"
        first, second = (self.back_up(snapshot, parent_id=parent.id) for _ in range(2))
        self.assertEqual((first.parent_id, second.parent_id), (parent.id, None))

    def test_only_its_owner_deletes_the_image_with_the_shared_name(self):
        good = self.of_a_snapshot(status="available")
        self.pool.list.return_value = [f"volume-{self.volume.id}.backup.base"]
        self.driver._delete_backup_snapshot = lambda *_: (None, 0)
        with self.assertRaises(KeyError):
            self.driver._try_delete_base_image(self.of_a_snapshot(status="deleting"))
        self.pool.remove.assert_not_called()
        self.driver._try_delete_base_image(good)
        self.pool.remove.assert_called_once()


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
