# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""SQLite with injected errors stands for MariaDB, which the model test makes read-only and restarts."""

import sqlite3
import types
import unittest
from unittest import mock

from cinder.db import api as db
from oslo_db.exception import DBError
from oslo_messaging.rpc import dispatcher

from corrections import database_wait
from corrections._correction import VOLUME
from corrections._database import database
from tests.faults import shows_fault
from tests.real_cinder import CONTEXT, correct, fresh, row


class DatabaseWait(unittest.TestCase):
    def setUp(self):
        correct(database_wait, VOLUME)
        database_wait.PAUSE = 0
        self.volume = row()

    def fails_once(self, step, code):
        dialect = database().get_engine().dialect
        errors = [sqlite3.OperationalError(code, "injected")]
        original = getattr(dialect, step)

        def run(*arguments):
            if errors:
                raise errors.pop()
            return original(*arguments)

        return mock.patch.object(dialect, step, run)

    def update(self, value):
        db.volume_update(
            CONTEXT, self.volume.id, {"metadata": {"key": value}, "size": 2}
        )

    def handle_a_message(self, value):
        manager = types.SimpleNamespace(work=lambda _: self.update(value))
        incoming = mock.Mock(reply_q=None, message={"method": "work"}, client_timeout=0)
        dispatcher.RPCDispatcher([manager], None).dispatch(incoming)

    @shows_fault("database-wait", "injected")
    def test_a_transaction_that_was_not_committed_is_repeated_whole(self):
        for step, code in (
            ("do_execute", 1290),
            ("do_execute", 2003),
            ("do_commit", 1290),
        ):
            with self.fails_once(step, code):
                self.handle_a_message(f"{step} {code}")
            self.assertEqual(fresh(self.volume).metadata, {"key": f"{step} {code}"})

    def test_a_commit_without_an_answer_and_other_errors_are_not_repeated(self):
        for step, code in ("do_commit", 1053), ("do_execute", 1146):
            with self.fails_once(step, code), self.assertRaises(Exception) as raised:
                self.handle_a_message("lost")
            self.assertIn("injected", str(raised.exception))

    def test_a_heartbeat_does_not_wait_but_leaves_the_former_primary(self):
        pool = database().get_engine().pool
        before = pool._invalidate_time
        with self.fails_once("do_execute", 1290), self.assertRaises(DBError):
            self.update("refused")
        self.assertGreater(pool._invalidate_time, before)
