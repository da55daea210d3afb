# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""The requests that a dead scheduler has taken with it."""

import unittest
from datetime import datetime, timedelta, timezone
from unittest import mock

from .support import CONTEXT, backup_row, fresh, row

# isort: split
from cinder.backup.api import IMPORT_VOLUME_ID

from corrections import lost_requests


def source():
    return row(status="backing-up", previous_status="in-use")


def start_scheduler():
    """The time for the handover passes at once."""
    with mock.patch.object(lost_requests, "after_handover", lambda work: work()):
        lost_requests.init_host_with_rpc(lambda: None, None)


def statuses(*all_stored):
    return [fresh(stored).status for stored in all_stored]


class LostRequests(unittest.TestCase):
    def test_work_without_a_host_ends_and_its_late_request_is_dropped(self):
        volume = source()
        backup = backup_row(volume)
        new = row(status="creating", host=None)
        start_scheduler()
        self.assertEqual(statuses(backup, volume, new), ["error", "in-use", "error"])
        lost_requests.create_backup(self.fail, None, CONTEXT, backup)

    def test_other_work_goes_on(self):
        later = datetime.now(timezone.utc) + timedelta(minutes=1)
        volume = source()
        backup_row(volume)
        work = (
            backup_row(volume, host="backup"),
            backup_row(source(), created_at=later),
            backup_row(source(), volume_id=IMPORT_VOLUME_ID),
            row(status="creating"),
            row(status="creating", host=None, created_at=later),
            row(status="creating", host=None, scheduled_at=later),
        )
        start_scheduler()
        self.assertEqual(set(statuses(*work)), {"creating"})
        self.assertEqual(statuses(volume), ["backing-up"])
