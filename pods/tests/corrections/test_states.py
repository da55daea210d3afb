# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The rows that a service writes are those that the reporter reads."""

import unittest
from datetime import datetime, timezone
from unittest import mock

import sqlalchemy

from corrections import _memory, _states
from reporter import memory_kills, queries
from tests.real_cinder import CONF


class States(unittest.TestCase):
    def test_the_report_has_the_version_of_cinder(self):
        # SQLite lacks the options of MariaDB.
        engine = sqlalchemy.create_engine(CONF.database.connection)
        with mock.patch.object(sqlalchemy, "create_engine", return_value=engine):
            _states.write(CONF, "cinder-api", {"one": "active"})
        with engine.connect() as connection:
            [item] = queries.corrections(
                lambda sql, values: connection.execute(sqlalchemy.text(sql), values),
                datetime.now(timezone.utc).replace(tzinfo=None),
            )
        self.assertEqual(item["active"], ["one"])
        self.assertRegex(item["version"], r"^\d\d\.\d")

    def test_a_kill_for_memory_is_written_once_and_outlives_its_pod(self):
        engine = sqlalchemy.create_engine(CONF.database.connection)
        for kills, writes in ([0, 1234.5, 1234.5], 2), ([0], 1):
            with (
                mock.patch.object(
                    sqlalchemy, "create_engine", return_value=engine
                ) as connect,
                mock.patch.object(_states, "PAUSE", 0),
                mock.patch.object(
                    _memory, "last_kill", side_effect=[*kills, SystemExit]
                ),
                self.assertRaises(SystemExit),
            ):
                _states.publish(CONF, "cinder-api")
            self.assertEqual(connect.call_count, writes)
        with engine.connect() as connection:
            items = memory_kills.read(
                lambda sql, values: connection.execute(sqlalchemy.text(sql), values),
                datetime.now(timezone.utc).replace(tzinfo=None),
            )
        self.assertEqual(
            items, [{"binary": "cinder-api", "host": CONF.host, "time": 1234}]
        )
