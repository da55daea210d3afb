# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The start of a service with more rows than one page."""

import unittest
from datetime import timedelta
from unittest import mock

from cinder import objects
from cinder.keymgr import migration
from cinder.volume.drivers import nfs

from corrections import paged_start
from corrections._correction import BACKUP, VOLUME
from corrections._database import database, utc_now
from corrections._patch import load_class
from tests.faults import shows_fault
from tests.real_cinder import (
    CONF,
    CONTEXT,
    SHARE,
    backup_row,
    correct,
    fresh,
    row,
    service_row,
    volume_manager,
)


class VolumeStart(unittest.TestCase):
    def setUp(self):
        CONF.set_override("init_host_max_objects_retrieval", 2)
        correct(paged_start, VOLUME)
        self.service = service_row("host@nfs", VOLUME)
        self.volumes = [
            row(status="in-use", size=size, provider_location=SHARE, display_name="a")
            for size in (1, 2, 4, 8)
        ]
        self.fixed = row(size=16, encryption_key_id=paged_start.FIXED_KEY)
        row(size=32, host="host@nfs2#pool")
        row(size=64).destroy()

    def start(self, driver=nfs.NfsDriver):
        manager = volume_manager(driver)
        manager.driver.do_setup = manager.driver.init_capabilities = mock.Mock()
        manager.driver._remotefsclient.mount = mock.Mock()
        manager.publish_service_capabilities = mock.Mock()
        manager._add_to_threadpool = mock.Mock()
        manager._init_host(service_id=self.service.id)
        self.assertTrue(manager.driver.initialized)
        self.assertEqual(
            manager.stats["pools"], {"pool": {"allocated_capacity_gb": 31}}
        )
        self.assertEqual({fresh(v).status for v in self.volumes}, {"in-use"})
        return manager

    @shows_fault("paged-start", "Lists differ")
    def test_no_work_is_left_for_each_volume(self):
        manager = self.start()
        kept = manager._add_to_threadpool.call_args.kwargs["volumes"]
        self.assertEqual([(v.id, v.user_id) for v in kept], [(self.fixed.id, "user")])
        manager.driver._remotefsclient.mount.assert_called_once()

    def test_another_driver_gets_each_whole_volume_once(self):
        seen = []

        class Vendor(nfs.NfsDriver):
            def ensure_export(self, context, volume):
                seen.append((volume.id, volume.get("display_name", None)))

        self.start(Vendor)
        self.assertCountEqual(seen, [(v.id, "a") for v in self.volumes])

    def test_a_slow_start_keeps_the_service_up(self):
        earlier = utc_now() - timedelta(seconds=40)
        database().service_update(CONTEXT, self.service.id, {"updated_at": earlier})
        clock = mock.Mock(monotonic=iter(range(0, 1000, 20)).__next__)
        with mock.patch.object(paged_start, "time", clock):
            self.start()
        self.assertGreater(fresh(self.service).updated_at.replace(tzinfo=None), earlier)


def test_a_backup_service_loads_only_the_backups_with_the_fixed_key():
    correct(paged_start, BACKUP)
    manager = load_class(CONF.backup_manager)(host="backups")
    manager.setup_backup_backend = manager.publish_service_capabilities = mock.Mock()
    manager._cleanup_incomplete_backup_operations = mock.Mock()
    manager._add_to_threadpool = mock.Mock()
    backup_row(row(), host="backups")
    fixed = backup_row(row(), host="backups", encryption_key_id=paged_start.FIXED_KEY)
    manager.init_host()
    call = manager._add_to_threadpool.call_args
    assert call.args == (migration.migrate_fixed_key,)
    assert [backup.id for backup in call.kwargs["backups"]] == [fixed.id]
    assert len(objects.BackupList.get_all_by_host(CONTEXT, "backups")) == 2
