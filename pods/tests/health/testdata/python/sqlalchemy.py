# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""As much of SQLAlchemy as the health script uses, on a file of SQLite."""

import contextlib
import os
import signal
import sqlite3
import types
import urllib.parse

pool = types.SimpleNamespace(NullPool=None)
text = str


class Rows:
    def __init__(self, cursor):
        self.cursor = cursor

    def scalar(self):
        row = self.cursor.fetchone()
        return row[0] if row else None


class Engine:
    def __init__(self, path):
        self.path = path

    @contextlib.contextmanager
    def connect(self):
        with contextlib.suppress(FileNotFoundError):
            os.rmdir(self.path + "-hangs-once")
            signal.pause()
        connection = sqlite3.connect("file:%s?mode=rw" % self.path, uri=True)
        try:
            yield types.SimpleNamespace(execute=lambda query, values: Rows(connection.execute(query, values)))
        finally:
            connection.close()

    @contextlib.contextmanager
    def begin(self):
        if os.path.exists(os.environ["TMPDIR"] + "/read-only"):
            raise sqlite3.OperationalError
        with self.connect() as connection:
            yield connection
            connection.execute("COMMIT", {})


def create_engine(url, poolclass, isolation_level=None):
    del poolclass, isolation_level
    return Engine(urllib.parse.urlsplit(url).path)
