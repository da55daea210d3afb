# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The status of a volume after its backup. A mock stands for the storage."""

import contextlib
import unittest
from unittest import mock

from cinder.volume import volume_utils

from corrections import failed_backups
from corrections._correction import BACKUP
from corrections._patch import load_class
from tests.real_cinder import CONF, CONTEXT, backup_row, change, correct, fresh, row


class VolumeAfterItsBackup(unittest.TestCase):
    def setUp(self):
        correct(failed_backups, BACKUP)
        self.manager = load_class(CONF.backup_manager)()
        self.manager.service = self.manager.message_api = mock.Mock()
        self.manager._attach_device = self.manager._detach_device = mock.MagicMock()
        self.enterContext(
            mock.patch.object(volume_utils, "brick_get_connector_properties")
        )

    def back_up(self, detach, error=None, second_backup=False):
        volume = row(
            status="backing-up", previous_status="in-use", attach_status="attached"
        )
        attachment = volume.begin_attach("rw")

        def copy(*_):
            if detach:
                fresh(volume).finish_detach(attachment.id)
            if second_backup:
                backup_row(
                    change(volume, status="backing-up", previous_status="available")
                )
            if error:
                raise error

        self.manager.service().backup = copy
        backup = backup_row(volume)
        with contextlib.suppress(OSError):
            self.manager.continue_backup(CONTEXT, backup, mock.Mock())
        return fresh(volume).status, fresh(backup).status

    def test_a_volume_is_in_use_only_if_it_is_still_attached(self):
        self.assertEqual(self.back_up(False), ("in-use", "available"))
        self.assertEqual(self.back_up(False, OSError()), ("in-use", "error"))
        self.assertEqual(self.back_up(True), ("available", "available"))
        self.assertEqual(self.back_up(True, OSError()), ("available", "error"))

    def test_a_later_backup_keeps_its_source(self):
        for error in None, OSError():
            status, _ = self.back_up(True, error, second_backup=True)
            self.assertEqual(status, "backing-up")

    def test_the_start_releases_volumes_that_a_backup_has_left_in_use(self):
        stuck = {"status": "in-use", "previous_status": "backing-up"}
        volumes = [
            row(**stuck),
            row(**stuck, attach_status="attached"),
            row(**stuck),
            row(status="in-use"),
        ]
        volumes[2].begin_attach("rw")
        self.manager.setup_backup_backend = self.manager._add_to_threadpool = (
            mock.Mock()
        )
        self.manager.publish_service_capabilities = mock.Mock()
        self.manager.init_host()
        statuses = [fresh(volume).status for volume in volumes]
        self.assertEqual(statuses, ["available", "in-use", "in-use", "in-use"])
