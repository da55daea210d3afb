# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Mocks stand for the command ceph and for librbd. `make e2e-node-loss` and the model test have real Ceph."""

import errno
import os
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

import rbd as librbd
from cinder.volume.drivers import rbd

from corrections import work_limits
from tests.corrections.test_work_limits import await_waiting
from tests.faults import shows_fault
from tests.real_cinder import CONF, configuration, row


class CephMonitors(unittest.TestCase):
    @shows_fault("ceph-monitors", "[2-9] != 1")
    def test_one_command_runs_at_a_time(self):
        running, most = [], []

        def ceph(*command):
            running.append(command)
            time.sleep(0.05)
            most.append(len(running))
            running.pop()
            return '{"mons": [{"addr": "192.0.2.1:6789/0"}]}', ""

        options = configuration.Configuration(rbd.RBD_OPTS, config_group="ceph")
        driver = rbd.RBDDriver(configuration=options, execute=ceph)
        with ThreadPoolExecutor(9) as pool:
            answers = list(pool.map(lambda _: driver._get_mon_addrs(), range(9)))
        self.assertEqual(answers, 9 * [(["192.0.2.1"], ["6789"])])
        self.assertEqual(max(most), 1)


class CephClones(unittest.TestCase):
    @shows_fault("ceph-clones", "Called 0 times")
    def test_the_deletion_of_a_clone_removes_the_snapshot_of_its_source(self):
        options = configuration.Configuration(rbd.RBD_OPTS, config_group="ceph")
        driver = rbd.RBDDriver(configuration=options)
        errors = {
            name: type(name, (Exception,), {})
            for name in ("Error", "ImageNotFound", "ImageBusy", "ImageHasSnapshots")
        }
        driver.rbd, driver.RBDProxy = mock.MagicMock(**errors), mock.Mock()
        driver._find_clone_snap = lambda _: None
        driver._get_clone_info = lambda *_: ("volumes", "source", "clone_snap")
        driver._delete_clone_parent_refs = mock.Mock()
        with (
            mock.patch.object(rbd, "RADOSClient"),
            mock.patch.object(rbd, "RBDVolumeProxy"),
        ):
            driver.delete_volume(row())
        driver.RBDProxy().remove.assert_called_once()
        driver._delete_clone_parent_refs.assert_called_once_with(
            mock.ANY, "source", "clone_snap"
        )


class CephDeletions(unittest.TestCase):
    def setUp(self):
        options = configuration.Configuration(rbd.RBD_OPTS, config_group="ceph")
        self.driver = rbd.RBDDriver(configuration=options)
        self.driver.rados, self.driver.rbd = mock.Mock(), librbd
        self.connections, self.images = [], {}
        self.driver.rados.Rados().open_ioctx = self.connect
        self.pool = self.enterContext(mock.patch.object(librbd, "RBD"))()
        self.pool.list.side_effect = lambda _: list(self.images)
        self.pool.trash_list.return_value = []
        self.enterContext(mock.patch.object(librbd, "Image", self.open))
        self.volume = row()

    def connect(self, _):
        self.connections.append(connection := mock.Mock())
        return connection

    def open(self, _, name, **__):
        if not self.images.get(name):
            raise librbd.ImageNotFound(name)
        return self.images[name]

    def image(self, name, *snapshots, children=("clone",)):
        image = self.images[name] = mock.Mock()
        left = list(snapshots)
        image.id.return_value = "1f"
        image.parent_info.side_effect = librbd.ImageNotFound("no parent")
        image.list_snaps = lambda: [{"name": snapshot} for snapshot in left]
        image.list_children2 = lambda: iter(children)
        image.remove_snap = left.remove
        return image

    def tries(self):
        return [c.set_osdmap_full_try.called for c in self.connections]

    def test_only_deletions_go_on_in_a_full_pool(self):
        self.image(self.volume.name, "snapshot")
        self.driver.delete_snapshot(mock.Mock(volume_name="absent"))
        self.driver.delete_volume(self.volume)
        self.driver._trash_purge()
        self.assertEqual(set(self.tries()), {True})
        self.driver._connect_to_rados()
        self.assertFalse(self.tries()[-1])

    def test_a_deletion_that_needs_space_waits_for_it(self):
        self.image(self.volume.name, "clone.clone_snap")
        self.pool.rename.side_effect = librbd.DiskQuotaExceeded("", errno.EDQUOT), None
        self.driver.delete_volume(self.volume)
        self.assertEqual(self.tries(), [True, True, False, False])

    def test_deletions_that_wait_for_space_let_others_pass(self):
        os.environ["CINDER_MEMORY_MIB"] = "368"
        work_limits.limit_driver(self.driver)
        # The pool of eventlet serves only green threads.
        self.enterContext(mock.patch("eventlet.tpool.Proxy", lambda target: target))
        refused, space = threading.Semaphore(0), threading.Event()

        def rename(connection, *_):
            if connection.set_osdmap_full_try.called:
                refused.release()
                raise librbd.DiskQuotaExceeded("", errno.EDQUOT)
            space.wait()

        self.pool.rename = rename
        self.image(self.volume.name, "clone.clone_snap")
        other = row()
        self.image(other.name)
        with ThreadPoolExecutor(4) as pool:
            delete = self.driver.delete_volume
            try:
                waiting = [pool.submit(delete, self.volume) for _ in range(3)]
                for _ in waiting:
                    self.assertTrue(refused.acquire(timeout=30))
                pool.submit(delete, other).result(10)
                # Only one of them keeps a connection.
                await_waiting(2)
            finally:
                space.set()
        self.assertEqual([deletion.exception() for deletion in waiting], [None] * 3)
        self.assertEqual({budget._used for budget in work_limits.CEPH}, {0})

    def test_a_source_of_clones_can_be_deleted_after_a_reimage(self):
        name = self.volume.name
        self.image(name, "clone.clone_snap")
        self.pool.rename.side_effect = librbd.ImageExists("", errno.EEXIST), None
        self.driver.delete_volume(self.volume)
        self.pool.rename.assert_called_with(mock.ANY, name, f"{name}.1f.deleted")

    def test_a_deletion_that_a_kill_has_interrupted_is_finished(self):
        self.enterContext(mock.patch("time.sleep"))
        source = row()
        clone = row(source_volid=source.id)
        parent = self.image(source.name, f"{clone.name}.clone_snap")
        self.pool.remove.side_effect = librbd.ImageBusy("", errno.EBUSY), None
        self.driver.delete_volume(clone)
        self.assertEqual(
            self.pool.remove.call_args_list, 2 * [mock.call(mock.ANY, clone.name)]
        )
        self.assertEqual(parent.list_snaps(), [])

    def test_a_clone_without_an_image_leaves_its_source_alone(self):
        """The image can have another name, because it has clones of its own."""
        source = row()
        clone = row(source_volid=source.id)
        parent = self.image(source.name, f"{clone.name}.clone_snap")
        self.pool.remove.side_effect = librbd.ImageNotFound("", errno.ENOENT)
        self.driver.delete_volume(clone)
        self.assertEqual(len(parent.list_snaps()), 1)

    def test_the_interrupted_removal_of_a_deleted_source_is_finished(self):
        source = row()
        clone = row(source_volid=source.id)
        self.pool.remove.side_effect = librbd.ImageNotFound("", errno.ENOENT), None
        self.driver.delete_volume(clone)
        self.pool.remove.assert_called_with(mock.ANY, source.name + ".deleted")

    def test_a_busy_deleted_source_does_not_fail_the_deletion_of_its_clone(self):
        self.enterContext(mock.patch("time.sleep"))
        source = row()

        def remove(_, name):
            busy = name == source.name + ".deleted"
            raise (librbd.ImageBusy if busy else librbd.ImageNotFound)("")

        self.pool.remove.side_effect = remove
        self.driver.delete_volume(row(source_volid=source.id))
        self.pool.remove.assert_called_with(mock.ANY, source.name + ".deleted")

    def test_a_whole_deleted_source_is_not_taken_for_an_interrupted_removal(self):
        source = row()
        clone = row(source_volid=source.id)
        self.image(source.name + ".deleted")
        self.pool.remove.side_effect = librbd.ImageNotFound("", errno.ENOENT)
        self.driver.delete_volume(clone)
        self.pool.remove.assert_called_once_with(mock.ANY, clone.name)

    def test_a_volume_without_an_image_is_deleted_although_ceph_refuses_a_removal(self):
        """The user may only read in the pool, or the image has snapshots and lacks its parent."""
        for error in librbd.PermissionError, librbd.ImageHasSnapshots:
            self.pool.remove.reset_mock()
            self.pool.remove.side_effect = error("")
            self.driver.delete_volume(self.volume)
            self.pool.remove.assert_called_once()

    def test_the_purge_frees_deleted_sources_without_clones(self):
        CONF.set_override("deferred_deletion_delay", 60, "ceph")
        names = [row().name + ".deleted" for _ in range(5)]
        self.images[names[0]] = None
        self.image(names[1], "clone.clone_snap", children=())
        self.image(names[2], children=())
        used = self.image(names[3], "clone.clone_snap", children=[{"trash": True}])
        self.image(names[4], "snapshot-of-a-user", children=())
        self.image(self.volume.name)
        self.image("foreign.deleted")
        self.driver._trash_purge()
        moved = [call.args[1:] for call in self.pool.trash_move.call_args_list]
        self.assertEqual(moved, [(names[1], 60), (names[2], 60)])
        self.assertEqual(len(used.list_snaps()), 1)
