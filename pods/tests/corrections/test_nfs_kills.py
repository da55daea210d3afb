# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""A volume service is killed within an operation, and the manager deletes what is left.

An exception that no handler of errors catches stands in for the kill. Nova is a mock.
"""

import contextlib
import os
import subprocess
from unittest import mock

from cinder import objects
from cinder.volume import manager
from cinder.volume.drivers import remotefs

from tests.real_cinder import (
    CONTEXT,
    MIB,
    SHARE,
    DriverCase,
    change,
    fresh,
    row,
    run,
)


class Killed(BaseException):
    pass


class KillCase(DriverCase):
    def setUp(self):
        super().setUp()
        self.manager = manager.VolumeManager(
            volume_driver="cinder.volume.drivers.nfs.NfsDriver", service_name="raw"
        )
        self.manager.driver = self.driver
        self.manager.publish_service_capabilities = mock.Mock()
        self.manager.stats = {"pools": {}}
        self.driver.set_initialized()
        self.quotas = self.enterContext(mock.patch.object(manager, "QUOTAS"))
        self.folder = self.driver._get_mount_point_for_share(SHARE)
        self.others = set(os.listdir(self.folder))
        self.source = self.volume()
        self.write(self.source, 1)

    @contextlib.contextmanager
    def killed(self, step, after=False):
        """After the kill, no block "finally" can delete a snapshot."""
        original = getattr(self.driver, step)

        def die(*args, **kwargs):
            if after:
                original(*args, **kwargs)
            self.driver._delete_snapshot = mock.Mock(side_effect=Killed)
            raise Killed

        with mock.patch.object(self.driver, step, die), self.assertRaises(Killed):
            yield
        del self.driver._delete_snapshot

    def snapshots(self):
        return objects.SnapshotList.get_all_for_volume(CONTEXT, self.source.id)

    def delete_snapshot(self, snapshot):
        self.manager.delete_snapshot(CONTEXT, change(snapshot, status="deleting"))

    def delete_volume(self, volume):
        self.manager.host = volume.host
        self.manager.delete_volume(CONTEXT, change(volume, status="deleting"))

    def clean_up(self, *volumes):
        """Return the files that stay, except for NAME.info."""
        for snapshot in self.snapshots():
            self.delete_snapshot(snapshot)
        for volume in volumes:
            self.delete_volume(volume)
        self.expect(self.source, 1)
        return set(os.listdir(self.folder)) - self.others - {self.source.name + ".info"}


class Detached(KillCase):
    def test_a_clone(self):
        for step in "_write_info_file", "_img_commit", "_delete":
            with self.subTest(step):
                copy = row(use_quota=False)
                with self.killed(step):
                    self.driver.create_cloned_volume(copy, fresh(self.source))
                self.expect(self.source, 1)
                self.assertEqual(self.clean_up(copy), {self.source.name})
                self.quotas.reserve.assert_not_called()

    def test_a_copy_of_a_snapshot(self):
        snapshot, copy = self.snapshot(self.source), row()
        with self.killed("_create_sparsed_file", after=True):
            self.driver.create_volume_from_snapshot(copy, snapshot)
        self.assertEqual(self.clean_up(copy), {self.source.name})

    def test_a_snapshot(self):
        for empty in False, True:
            with self.killed("_do_create_snapshot", after=True):
                self.snapshot(self.source)
            if empty:
                os.truncate(self.driver._get_new_snap_path(self.snapshots()[0]), 0)
            self.assertEqual(self.clean_up(), {self.source.name})
        self.quotas.reserve.assert_called()

    def test_the_deletion_of_a_snapshot(self):
        for after in False, True:
            snapshots = self.snapshot(self.source), self.snapshot(self.source)
            self.write(self.source, 2 + after, offset=0)
            for snapshot in snapshots:
                with self.killed("_write_info_file", after):
                    self.delete_snapshot(snapshot)
                self.write(self.source, 4 + after, offset=MIB)
                self.delete_snapshot(snapshot)
            self.assertEqual(self.clean_up(), {self.source.name})
            self.expect(self.source, 2 + after, offset=0)
            self.expect(self.source, 4 + after, offset=MIB)

    def test_the_deletion_of_a_volume(self):
        self.delete_snapshot(self.snapshot(self.source))
        with open(self.driver.local_path(self.source) + ".info.new", "w"):
            self.delete_volume(self.source)
        self.assertEqual(self.files(self.source), [])


class Attached(KillCase):
    def setUp(self):
        super().setUp()
        self.attachment = objects.VolumeAttachment(
            CONTEXT, volume_id=self.source.id, attach_status="attached"
        )
        self.attachment.create()
        change(self.attachment, connection_info={"name": self.source.name})
        change(self.source, attach_status="attached")
        self.server = None
        self.addCleanup(self.stop_server)
        self.driver._nova = mock.Mock()
        self.enterContext(mock.patch.object(remotefs, "time"))
        self.driver._nova.create_volume_snapshot = self.switch
        self.driver._nova.delete_volume_snapshot = self.merge

    def switch(self, _context, _volume, info):
        self.active = os.path.join(self.folder, info["new_file"])
        self.report(info["snapshot_id"])

    def merge(self, _context, snapshot_id, info):
        self.stop_server()
        self.assertIsNone(info["merge_target_file"])
        lower = info["file_to_merge"]
        link = ("-b", lower, "-F", "raw") if lower else ("-b", "")
        run("qemu-img", "rebase", *link, self.active)
        self.report(snapshot_id)

    def report(self, snapshot_id):
        change(objects.Snapshot.get_by_id(CONTEXT, snapshot_id), progress="90%")

    def start_server(self):
        """It writes to the active overlay, and holds QEMU's lock."""
        self.server = subprocess.Popen(
            ["qemu-io", "-f", "qcow2", self.active],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
        )
        self.server.stdin.write(b"write -P 2 0 64k\n")
        self.server.stdin.flush()
        self.assertIn(b"wrote", self.server.stdout.readline())

    def stop_server(self):
        if self.server:
            self.server.communicate()
        self.server = None

    def kill_a_backup(self, step):
        """Return its temporary volume."""
        with self.killed(step, after=True):
            self.backup_source(self.source, was="in-use")
        change(self.source, status="in-use")
        name = {"display_name": f"backup-vol-{self.source.id}"}
        [temporary] = objects.VolumeList.get_all(CONTEXT, filters=name)
        return temporary

    def test_the_server_uses_an_overlay_that_cinder_has_not_listed(self):
        temporary = self.kill_a_backup("_create_snapshot_online")
        self.start_server()
        name = os.path.basename(self.active)
        self.assertEqual(self.clean_up(temporary), {name})
        self.expect(self.source, 2, offset=0)
        self.assertEqual(fresh(self.attachment).connection_info["name"], name)

    def test_the_server_has_written_to_that_overlay_and_is_gone(self):
        temporary = self.kill_a_backup("_create_snapshot_online")
        self.start_server()
        self.stop_server()
        with self.refused("may use"):
            self.clean_up()
        change(self.source, attach_status="detached", status="available")
        self.assertEqual(self.clean_up(temporary), {self.source.name})
        self.expect(self.source, 2, offset=0)

    def test_the_volume_refuses_work_until_it_has_the_writes_of_that_overlay(self):
        change(self.source, attach_status="detached")
        older = self.snapshot(self.source)
        change(self.source, attach_status="attached")
        self.kill_a_backup("_create_snapshot_online")
        self.start_server()
        [failed] = [s for s in self.snapshots() if s.id != older.id]
        change(failed, status="error")
        reason = f"newest data is in the failed snapshot {failed.id}"
        with self.refused(reason):
            self.backup_source(self.source, was="in-use")
        self.stop_server()
        change(self.source, attach_status="detached", status="available")
        with self.refused(reason):
            self.attach(self.source)
        with self.refused(reason):
            self.driver.extend_volume(fresh(self.source), 2)
        change(failed, status="deleting")  # both deletions are requested at once
        self.delete_snapshot(fresh(older))
        self.assertEqual(fresh(older).status, "available")
        self.delete_snapshot(fresh(failed))
        self.delete_snapshot(fresh(older))
        self.assertEqual(len(self.snapshots()), 0)
        self.expect(self.source, 1)
        self.expect(self.source, 2, offset=0)

    def test_a_failed_snapshot_without_writes_refuses_nothing(self):
        self.kill_a_backup("_do_create_snapshot")
        change(self.snapshots()[0], status="error")
        self.expect(self.source, 1)

    def test_a_written_overlay_stays_after_a_later_change_of_the_volume(self):
        temporary = self.kill_a_backup("_create_snapshot_online")
        self.start_server()
        self.stop_server()
        change(self.source, attach_status="detached", status="available")
        os.utime(self.active, (0, 0))
        self.assertIn(os.path.basename(self.active), self.clean_up(temporary))

    def test_nova_has_got_no_request(self):
        temporary = self.kill_a_backup("_do_create_snapshot")
        self.assertEqual(self.clean_up(temporary), {self.source.name})

    def test_the_server_has_merged_the_base(self):
        temporary = self.kill_a_backup("_nova_assisted_vol_snap_delete")
        self.assertEqual(self.clean_up(temporary), {os.path.basename(self.active)})

    def test_the_next_attempt_does_not_merge_an_older_snapshot(self):
        change(self.source, attach_status="detached")
        older = self.snapshot(self.source)
        self.write(self.source, 2)
        change(self.source, attach_status="attached")
        self.kill_a_backup("_nova_assisted_vol_snap_delete")
        [temporary] = [s for s in self.snapshots() if s.id != older.id]
        self.delete_snapshot(temporary)
        self.expect(self.from_snapshot(older), 1)
        self.expect(self.source, 2)
        self.assertEqual(len(self.files(self.source)), 3)
