# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The rows that a service writes are those that the reporter reads."""

import unittest
from datetime import datetime, timezone
from unittest import mock

import sqlalchemy

from corrections import _states
from reporter import queries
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
