# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""What a deletion leaves on a real Ceph."""

import json
import subprocess
import sys
import time
from pathlib import Path
from unittest import mock

import rbd
from cinder import exception

from corrections import ceph_clones
from corrections._correction import VOLUME
from corrections._patch import Patch
from tests.real_ceph import CEPH_CONF, CephCase
from tests.real_cinder import CONTEXT, MIB, change, row

# Ends as a killed service does, in the middle of a removal.
HALF_REMOVE = """import os, sys, rados, rbd
cluster = rados.Rados(rados_id="cinder", conffile=sys.argv[1])
cluster.connect()
rbd.RBD().remove(cluster.open_ioctx("volumes"), sys.argv[2], on_progress=lambda *_: os._exit(0))
os._exit(1)"""


class Deletions(CephCase):
    def trash(self):
        return {entry["name"]: entry["id"] for entry in rbd.RBD().trash_list(self.pool)}

    def traces(self, volume):
        names = [*rbd.RBD().list(self.pool), *self.trash()]
        return [name for name in names if name.startswith(volume.name)]

    def defer(self):
        self.configure(enable_deferred_deletion=True, deferred_deletion_delay=3600)

    def test_a_volume_stays_in_the_trash_for_the_delay(self):
        self.defer()
        volume = self.volume()
        self.write(volume)
        data = self.data(volume)
        self.driver.delete_volume(volume)
        self.driver.delete_volume(volume)
        self.driver._trash_purge()
        rbd.RBD().trash_restore(self.pool, self.trash()[volume.name], volume.name)
        self.assertEqual(self.data(volume), data)

    def test_a_clone_in_the_trash_needs_nothing_of_its_source(self):
        self.defer()
        snapshot, copy = self.copy_of_a_snapshot()
        data, clone = self.data(copy), self.clone(copy)
        self.driver.delete_volume(copy)
        self.driver.delete_volume(clone)
        self.driver.delete_snapshot(snapshot)
        for volume, name in (clone, clone.name), (copy, f"{copy.name}.deleted"):
            rbd.RBD().trash_restore(self.pool, self.trash()[name], volume.name)
            self.assertEqual(self.data(volume), data)

    def test_an_open_clone_keeps_its_data_when_an_ancestor_is_deleted(self):
        snapshot, copy = self.copy_of_a_snapshot()
        used, unused = self.clone(self.clone(copy)), self.clone(copy)
        data = self.data(copy)
        with self.image(used) as server:
            self.driver.delete_snapshot(snapshot)
            self.await_trimming()
            self.assertEqual(hash(server.read(0, MIB)), data[0])
        with self.image(unused) as image:
            self.assertEqual(image.parent_info()[1], copy.name)

    def test_the_trash_keeps_the_data_of_an_open_clone_of_the_format_2(self):
        self.defer()
        connect = self.driver._connect_to_rados

        def with_format_2(*args, **kwargs):
            cluster, pool = connect(*args, **kwargs)
            cluster.conf_set("rbd_default_clone_format", "2")
            return cluster, pool

        self.driver._connect_to_rados = with_format_2
        source = self.volume()
        self.write(source)
        data, middle = self.data(source), self.clone(source)
        self.write(source)
        snapshot, copy = self.copy_of_a_snapshot(middle)
        with self.image(copy) as server:
            self.driver.delete_snapshot(snapshot)
            self.driver.delete_volume(middle)
            self.await_trimming()
            self.assertEqual(hash(server.read(0, MIB)), data[0])

    def test_an_upload_keeps_its_data_when_an_ancestor_is_deleted(self):
        snapshot, copy = self.copy_of_a_snapshot()
        clone, read = self.clone(copy), []

        def export(*command):
            with rbd.Image(self.pool, clone.name, read_only=True) as image:
                self.driver.delete_snapshot(snapshot)
                self.await_trimming()
                read.append(hash(image.read(0, MIB)))
            Path(command[5]).touch()

        self.driver._try_execute = export
        with mock.patch("cinder.volume.volume_utils.upload_volume"):
            image = {"id": "image", "disk_format": "qcow2"}
            self.driver.copy_volume_to_image(CONTEXT, clone, None, image)
        self.assertEqual(read, self.data(copy)[:1])

    def test_a_migration_to_another_pool_removes_its_source(self):
        self.write(volume := self.volume())
        place = f"ceph:{CEPH_CONF}:{self.cluster.get_fsid()}:cinder:archive"
        host = {"capabilities": {"storage_protocol": "ceph", "location_info": place}}
        self.assertTrue(self.driver.migrate_volume(CONTEXT, volume, host)[0])
        self.assertEqual(self.traces(volume), [])

    def await_trimming(self):
        """Ceph frees the data of a removed snapshot in the background."""
        deadline = time.monotonic() + 60
        dump = '{"prefix": "osd dump", "format": "json"}'
        while json.loads(self.cluster.mon_command(dump, b"")[1])["removed_snaps_queue"]:
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.2)

    def test_a_deleted_source_goes_when_its_open_clone_is_flattened(self):
        snapshot, copy = self.copy_of_a_snapshot()
        with self.image(self.clone(copy)):
            self.driver.delete_volume(copy)
            self.driver.delete_snapshot(snapshot)
        self.assertEqual(self.traces(copy), [])

    def test_the_missing_guard_refuses(self):
        self.defer()
        snapshot, copy = self.copy_of_a_snapshot()
        driver = type(self.driver)
        ceph_clones.refuse_without(Patch("ceph-clones", VOLUME, driver, driver))
        with self.assertRaisesRegex(exception.InvalidVolume, "does not fit"):
            self.driver.delete_snapshot(snapshot)
        with self.assertRaisesRegex(exception.InvalidVolume, "does not fit"):
            self.driver.delete_volume(change(copy, status="deleting"))

    def test_a_temporary_clone_does_not_stay_in_the_trash(self):
        self.defer()
        clone = self.driver._create_temp_cloned_volume(CONTEXT, self.volume())
        self.driver.delete_volume(clone)
        self.assertEqual(self.traces(clone), [])

    def test_a_kill_in_the_removal_of_a_temporary_clone_leaves_nothing(self):
        source = change(row(), _name_id=row().id)  # as after a migration
        self.driver.create_volume(source)
        self.write(source)
        clone = self.driver._create_temp_cloned_volume(CONTEXT, source)
        self.driver.delete_volume(source)
        command = [sys.executable, "-c", HALF_REMOVE, CEPH_CONF, clone.name]
        subprocess.run(command, check=True)
        self.driver.delete_volume(clone)
        self.assertEqual(self.traces(clone) + self.traces(source), [])

    def test_the_snapshot_of_a_lost_clone_does_not_keep_its_source(self):
        source = self.volume()
        lost, alive = self.clone(source), self.clone(source)
        rbd.RBD().remove(self.pool, lost.name)
        self.driver.delete_volume(source)
        self.assertEqual(self.traces(source), [f"{source.name}.deleted"])
        self.driver.delete_volume(alive)
        self.assertEqual(self.traces(source), [])
