# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Work waits for memory and scratch space. A mock stands for the client of Glance."""

import functools
import os
import tempfile
import threading
import time
import types
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

import oslo_messaging
import pytest
from cinder import exception, utils
from cinder.backup import manager as backup_manager
from cinder.image import glance, image_utils
from cinder.message.message_field import Detail

from corrections import _budget, _scratch, backup_limit, replica_stop, work_limits
from corrections._correction import BACKUP, VOLUME
from corrections._database import sql
from corrections._patch import load_class
from tests.faults import shows_fault
from tests.real_cinder import (
    CONF,
    CONTEXT,
    GIB,
    MIB,
    DriverCase,
    backup_row,
    change,
    correct,
    row,
    volume_manager,
)


class Overlap:
    """Work that notes how much of it runs at once. It lasts until all other requests run or wait."""

    def __init__(self):
        self.running, self.most, self.left = [], 0, []

    def __call__(self, *_):
        self.running.append(1)
        for _ in range(1000):
            waiting = _budget.waiting_requests()
            self.most = max(self.most, len(self.running))
            if len(self.running) + waiting >= len(self.left):
                break
            time.sleep(0.01)
        self.left.pop()
        self.running.pop()

    def of(self, count, request):
        self.left, self.most = [1] * count, 0
        with ThreadPoolExecutor(count) as pool:
            list(pool.map(lambda _: request(), range(count)))
        return self.most


def await_waiting(count):
    end = time.monotonic() + 30
    while _budget.waiting_requests() != count:
        assert time.monotonic() < end
        time.sleep(0.01)


def as_message(work, reply_q=None, project="a", method="work"):
    endpoint = types.SimpleNamespace(**{method: lambda _: work()})
    incoming = mock.Mock(reply_q=reply_q, client_timeout=None)
    incoming.message, incoming.ctxt = {"method": method}, {"project_id": project}
    return oslo_messaging.RPCDispatcher([endpoint], None).dispatch(incoming)


def glance_with(mebibytes, **fields):
    client = mock.Mock()
    client.call.side_effect = lambda *_: (b"x" * MIB for _ in range(mebibytes))
    service, size = glance.GlanceImageService(client), mebibytes * MIB
    image = {"id": "image", "disk_format": "raw", "size": size, "virtual_size": size}
    service.show, service.get_location = lambda *_: image | fields, mock.Mock()
    return service


class Volumes(DriverCase):
    def setUp(self):
        os.environ["CINDER_MEMORY_MIB"] = "368"
        self.scratch = self.enterContext(tempfile.TemporaryDirectory())
        CONF.set_override("image_conversion_dir", self.scratch)
        # The pool of eventlet serves only green threads.
        image_utils.tpool = types.SimpleNamespace(Proxy=lambda file: file)
        correct(work_limits, VOLUME)

    def downloads_at_once(self):
        overlap = Overlap()

        def download():
            with image_utils.TemporaryImages.fetch(glance_with(2), CONTEXT, "image"):
                overlap()

        return overlap.of(5, download)

    @shows_fault("work-limits", "5 != 2")
    def test_memory_and_scratch_space_decide_how_many_downloads_run(self):
        self.assertEqual(self.downloads_at_once(), 2)
        os.environ["CINDER_MEMORY_MIB"] = "736"
        self.assertEqual(self.downloads_at_once(), 4)
        os.environ[_scratch.LIMIT] = "12"
        self.assertEqual(self.downloads_at_once(), 1)

    def test_an_attachment_does_not_wait_for_other_programs(self):
        copies, casts = work_limits.COPY_PROGRAMS, work_limits.PROGRAMS_OF_CASTS
        with ThreadPoolExecutor() as pool:

            def send(*command, **options):
                return pool.submit(
                    as_message, lambda: utils.execute(*command), **options
                )

            with copies.share(GIB), casts.share(99):
                held = [send("dd", "count=0"), send("true")]
                send("true", reply_q="answers").result(30)
                self.assertFalse(any(request.done() for request in held))
            for request in held:
                request.result(30)

    def test_projects_and_kinds_of_work_take_turns(self):
        order, budget = [], work_limits.COPY_PROGRAMS
        bulk, others = ("a", "backup"), [("b", "backup"), ("a", "create")]

        def copy(project, method):
            def work():
                with budget.share(GIB):
                    order.append((project, method))

            as_message(work, project=project, method=method)

        with ThreadPoolExecutor(5) as pool, budget.share(GIB):
            for count, group in enumerate([bulk] * 3 + others, 1):
                pool.submit(copy, *group)
                await_waiting(count)
        self.assertEqual(order, [bulk, *others, bulk, bulk])

    def test_only_deletions_wait_for_deletions_on_ceph(self):
        class RBDDriver:
            def delete_volume(self):
                pass

            def revert_to_snapshot(self):
                pass

            def migrate_volume(self):
                self.delete_volume()

        def import_image():
            with work_limits.room_for_download(glance_with(1).show()):
                driver.delete_volume()

        work_limits.limit_driver(driver := RBDDriver())
        [deletions] = (b for b, n in work_limits.CEPH.items() if "delete_volume" in n)
        with ThreadPoolExecutor() as pool, deletions.share(99):
            pool.submit(driver.delete_volume)
            await_waiting(1)
            for work in import_image, driver.migrate_volume, driver.revert_to_snapshot:
                pool.submit(work).result(10)

    def test_qemu_img_bypasses_the_page_cache_only_on_nfs(self):
        work_limits.MOUNTS = Path(self.scratch, "mounts")
        work_limits.MOUNTS.write_text("tmpfs /nfs2 tmpfs rw\nserver:/a /nfs nfs4 rw\n")
        execute = work_limits.limit_programs(lambda *command: " ".join(command))
        for command, cache in {
            "qemu-img convert{} -O raw /nfs2/image /nfs/volume": " -t none",
            "ionice qemu-img commit{} --image-opts -d file.filename=/nfs/a": " -t none",
            "qemu-img convert{} -O raw /nfs/volume /nfs2/image": "",
        }.items():
            run = functools.partial(execute, *command.format("").split())
            self.assertEqual(as_message(run), command.format(cache))

    def test_a_download_that_does_not_fit_gives_its_owner_the_reason(self):
        os.environ[_scratch.LIMIT] = "12"
        manager = volume_manager()
        for service in glance_with(20), glance_with(20, size=1):
            volume = row(status="downloading", previous_status="available")
            volume = change(volume, **manager.driver.create_volume(volume))
            glance.get_remote_image_service = mock.Mock(return_value=(service, "image"))
            with self.assertRaisesRegex(exception.ImageTooBig, "has 9 MiB.*eviction"):
                manager.reimage(CONTEXT, volume, service.show())
        reason = Detail.NOT_ENOUGH_SPACE_FOR_IMAGE[:1]
        self.assertEqual(sql("SELECT detail_id FROM messages"), [reason, reason])
        self.assertEqual(os.listdir(self.scratch), [])

    def test_the_merged_copy_for_a_raw_upload_counts(self):
        os.environ[_scratch.LIMIT] = "12"
        self.driver = volume_manager().driver
        volume, image = self.volume(), glance_with(0).show()
        self.io(volume, "write -P 1 0 10M")
        self.snapshot(volume)
        upload = self.driver.copy_volume_to_image
        with pytest.raises(exception.ImageTooBig):
            as_message(lambda: upload(CONTEXT, volume, mock.Mock(), image))
        self.assertEqual(os.listdir(self.scratch), [])

    def test_a_service_that_stops_takes_requests_until_its_burst_has_ended(self):
        steps = mock.Mock()
        replica_stop.time, replica_stop.cancel_consumers = steps, steps.cancel
        replica_stop.UNFINISHED[1] = [{"method": "create_volume"}]
        replica_stop.waiting_requests = mock.Mock(side_effect=[2, 1, 0])
        replica_stop.leave_queues(mock.Mock(cluster=None))
        self.assertEqual([c[0] for c in steps.mock_calls], ["sleep", "sleep", "cancel"])

    def test_a_program_that_fills_the_space_is_killed(self):
        os.environ[_scratch.LIMIT] = "12"
        script = 'head -c 10M /dev/zero >"$1"; exec tail -f /dev/null'
        with _scratch.reserve("image", 0, GIB), pytest.raises(exception.ImageTooBig):
            as_message(
                lambda: utils.execute("sh", "-c", script, "cp", self.scratch + "/raw")
            )

    def test_the_disk_of_the_node_stays_above_the_threshold_for_evictions(self):
        for free, usable in (40, 25), (12, 2), (4, 4):
            disk = mock.Mock(total=100 * GIB, free=free * GIB)
            with mock.patch("shutil.disk_usage", return_value=disk):
                self.assertEqual(_scratch.size(), usable * GIB - _scratch.MARGIN)

    def test_a_start_empties_only_the_folder_of_the_operator(self):
        image_utils.create_temporary_file()
        _scratch.remove_old_files()
        self.assertEqual(len(os.listdir(self.scratch)), 1)
        _scratch.OWN_FOLDER = self.scratch
        _scratch.remove_old_files()
        self.assertEqual(os.listdir(self.scratch), [])

    def test_the_threads_of_a_site_stay(self):
        self.assertEqual(CONF.executor_thread_pool_size, _budget.THREADS)
        os.environ["OS_DEFAULT__EXECUTOR_THREAD_POOL_SIZE"] = "7"
        _budget.add_threads()
        self.assertEqual(CONF.executor_thread_pool_size, 7)


class Backups(unittest.TestCase):
    def at_once(self, gibibytes):
        """The copy of the data is a mock."""
        os.environ["CINDER_MEMORY_MIB"] = "2048"
        overlap = Overlap()
        backup_manager.BackupManager.continue_backup = (
            lambda self, context, backup, device: overlap()
        )
        correct(backup_limit, BACKUP)
        manager = load_class(CONF.backup_manager)(semaphore=threading.Semaphore(15))
        backup = backup_row(row(size=gibibytes))
        return overlap.of(5, lambda: manager.continue_backup(CONTEXT, backup, None))

    @shows_fault("backup-limit", "5 != 3")
    def test_large_backups_wait_for_memory(self):
        self.assertEqual(self.at_once(40), 3)

    def test_small_backups_run_together(self):
        self.assertEqual(self.at_once(1), 5)

    def test_a_restore_passes_backups_that_hang(self):
        self.restore_beside(3, mebibytes=2048)

    def test_backups_leave_a_place_in_the_limit_of_cinder(self):
        self.restore_beside(14, mebibytes=16384)

    def restore_beside(self, backups, mebibytes):
        os.environ["CINDER_MEMORY_MIB"] = str(mebibytes)
        begun, repaired = threading.Semaphore(0), threading.Event()

        def hang(self, context, backup, device):
            begun.release()
            repaired.wait()

        backup_manager.BackupManager.continue_backup = hang
        backup_manager.BackupManager.restore_backup = utils.limit_operations(
            lambda self, context, backup: None
        )
        correct(backup_limit, BACKUP)
        manager = load_class(CONF.backup_manager)(semaphore=threading.Semaphore(15))
        manager.service = load_class("cinder.backup.drivers.ceph.CephBackupDriver")
        backup = backup_row(row())
        with ThreadPoolExecutor(backups + 3) as pool:
            try:
                for _ in range(backups + 2):
                    pool.submit(manager.continue_backup, CONTEXT, backup, None)
                for _ in range(backups):
                    self.assertTrue(begun.acquire(timeout=30))
                await_waiting(2)
                pool.submit(manager.restore_backup, CONTEXT, backup).result(10)
            finally:
                repaired.set()

    def test_the_limit_of_a_site_stays(self):
        from oslo_config import cfg

        os.environ["OS_DEFAULT__BACKUP_MAX_OPERATIONS"] = "15"
        CONF.register_opt(cfg.IntOpt("backup_max_operations"))
        self.assertEqual(self.at_once(40), 5)
