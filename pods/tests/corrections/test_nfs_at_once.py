# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Several requests for one NFS volume at once."""

import concurrent.futures
import contextlib
import os
import threading
from unittest import mock

from cinder import objects

from corrections import _nfs
from tests.real_cinder import (
    CONTEXT,
    MIB,
    OWNER,
    TYPE,
    DriverCase,
    backup_row,
    change,
    fresh,
    read,
)


class AtOnce(DriverCase):
    def setUp(self):
        super().setUp()
        self.threads = self.enterContext(concurrent.futures.ThreadPoolExecutor(8))
        self.source = self.volume()
        self.write(self.source, 1)

    @contextlib.contextmanager
    def during_a_clone(self):
        """Hold a clone while the source has its temporary overlay."""
        reached, go_on = threading.Event(), threading.Event()
        copy = self.driver._copy_volume_from_snapshot

        def hold(*args, **kwargs):
            reached.set()
            go_on.wait(60)
            copy(*args, **kwargs)

        self.driver._copy_volume_from_snapshot = hold
        clone = self.threads.submit(self.clone, self.source)
        self.assertTrue(reached.wait(60))
        try:
            yield lambda: (go_on.set(), clone.result())
        finally:
            go_on.set()
        self.expect(clone.result(), 1)

    def start(self, function, *arguments):
        """Run a request until it ends, or waits for the lock."""
        future = self.threads.submit(function, *arguments)
        concurrent.futures.wait([future], timeout=2)
        return future

    def test_a_snapshot_that_waits_for_a_clone_records_its_overlay(self):
        with self.during_a_clone():
            snapshot = self.start(self.snapshot, self.source)
        snapshot.result()
        # 2025.1 keeps no record of the overlays of a detached volume.
        if _nfs.attaches_as_recorded():
            self.assertEqual(fresh(self.source).admin_metadata["format"], "qcow2")
        self.expect(self.source, 1)

    def test_a_backup_connects_after_a_clone(self):
        with self.during_a_clone():
            connection = self.start(
                self.attach, change(self.source, status="backing-up")
            )
        self.assertEqual(read(connection.result()[1], 512 * MIB), b"\1" * 4)

    def test_a_snapshot_starts_between_the_steps_of_a_backup(self):
        snapshot = objects.Snapshot(
            CONTEXT,
            volume_id=self.source.id,
            status="creating",
            volume_size=1,
            volume_type_id=TYPE,
            **OWNER,
        )
        snapshot.create()
        change(self.source, status="backing-up", previous_status="available")
        device, _ = self.driver.get_backup_device(CONTEXT, backup_row(self.source))
        self.driver.create_snapshot(fresh(snapshot))
        self.assertEqual(read(self.attach(device)[1], 512 * MIB), b"\1" * 4)

    def test_a_clone_merges_the_overlay_that_a_check_is_about_to_read(self):
        self.store_image(self.source)
        snapshot = self.snapshot(self.source)
        inspect, thread = self.driver._qemu_img_info, threading.current_thread()
        with self.during_a_clone() as finish:
            temporary = _nfs.active_path(self.driver, self.source)

            def inspect_late(path, *args, **kwargs):
                if path == temporary and threading.current_thread() is thread:
                    finish()
                return inspect(path, *args, **kwargs)

            self.driver._qemu_img_info = inspect_late
            self.expect(self.from_snapshot(snapshot), 1)
        self.assertFalse(os.path.exists(temporary))

    def test_a_missing_record_is_added_by_one_request_at_a_time(self):
        self.set_records(self.source)
        together, record = threading.Barrier(2), _nfs.record

        def record_alone(*args, **kwargs):
            self.assertRaises(threading.BrokenBarrierError, together.wait, 2)
            record(*args, **kwargs)

        with mock.patch.object(_nfs, "record", record_alone):
            list(self.threads.map(self.attach, [self.source] * 2))
