# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The pages of the usage audit, on SQLite."""

import datetime
import unittest
from unittest import mock

from cinder import objects

from tests.real_cinder import CONF, CONTEXT, OWNER, TYPE, backup_row, row

# The options of the command cannot be added after the tests have read their configuration.
with mock.patch.object(CONF, "register_cli_opts"):
    from cinder_jobs import usage_audit


class PagesTest(unittest.TestCase):
    def test_the_pages_have_each_row_of_cinders_list_once(self):
        for _ in range(5):
            volume = row(status="available")
            backup_row(volume, parent_id=backup_row(volume).id)
            fields = {"volume_id": volume.id, "volume_type_id": TYPE}
            objects.Snapshot(CONTEXT, **OWNER, **fields).create()
        row(status="available").destroy()
        now, day = datetime.datetime.now(datetime.UTC), datetime.timedelta(days=1)
        period = CONTEXT, now - day, now + day
        for table, kind in (
            ("volumes", objects.VolumeList),
            ("snapshots", objects.SnapshotList),
            ("backups", objects.BackupList),
        ):
            sizes = []

            def read(*period, kind=kind, sizes=sizes):
                page = kind.get_all_active_by_window(*period)
                sizes.append(len(page))
                return page

            with self.subTest(table), mock.patch.object(usage_audit, "PAGE", 2):
                want = [stored.id for stored in kind.get_all_active_by_window(*period)]
                pages = usage_audit.Pages(table, read, *period)
                self.assertCountEqual([stored.id for stored in pages], want)
                self.assertEqual((max(sizes), len(pages)), (2, len(want)))
