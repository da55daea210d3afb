# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""A backup on Ceph whose raw data starts like a qcow2 file. The backup driver is a stand-in."""

from unittest import mock

from corrections import restore
from tests.real_cinder import DriverCase, backup_row, change, fresh


class RawBackups(DriverCase):
    def test_the_data_stays_raw_after_the_owner_has_removed_the_property(self):
        self.enterContext(mock.patch.object(restore, "from_ceph", return_value=True))
        volume = self.volume()
        self.store_image(volume)
        backup, unmarked = fresh(backup_row(volume)), backup_row(volume)
        with open(self.driver.local_path(volume), "rb") as file:
            restore.backup(mock.Mock(), None, backup, file)
        self.assertEqual(fresh(backup).metadata, {"data_format": "raw"})
        change(fresh(backup), metadata={"owner": "me"})
        self.assertEqual(fresh(backup).metadata, {"owner": "me"})
        self.set_records(volume, format="qcow2")
        self.assertFalse(restore.may_hold_image(None, fresh(backup), fresh(volume)))
        self.assertTrue(restore.may_hold_image(None, fresh(unmarked), fresh(volume)))
