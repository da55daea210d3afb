# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The one connection to Cinder's database."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping, Sequence
from typing import Any

import sqlalchemy

from .report import ReadError, describe

# All in seconds. The server ends a statement before the client gives up. Otherwise the statement
# would run on, and the next read would be a second connection.
CONNECT_TIMEOUT = 10
STATEMENT_TIMEOUT = 30
SOCKET_TIMEOUT = STATEMENT_TIMEOUT + 5
# The server drops the connection of a reporter that vanished, which counts in the account's limit.
IDLE_TIMEOUT = 30


class Database:
    """Connects when it is needed, and again after an error. Only one thread may use it."""

    def __init__(self, url: str, parameters: str) -> None:
        """Take the options connection and connection_parameters of [database]."""
        if parameters:
            url += ("&" if "?" in url else "?") + parameters
        self._url = url
        self._engine: Any = None
        self._connection: Any = None

    def query(
        self, sql: str, parameters: Mapping[str, object], /
    ) -> Sequence[Sequence[Any]]:
        """Return the rows of a statement, or raise ReadError."""
        try:
            if self._connection is None:
                self._connect()
            return list(self._connection.execute(sqlalchemy.text(sql), parameters))
        except Exception as error:
            self.close()
            cause = getattr(error, "orig", None) or error
            raise ReadError("database", describe(cause)) from error

    def read_only(self) -> bool:
        """Return whether the server refuses writes."""
        [values] = self.query("SELECT @@read_only, @@innodb_read_only", {})
        # Since MariaDB 12, read_only is a word.
        return any(value not in (0, "OFF") for value in values)

    def close(self) -> None:
        """End the connection, if there is one."""
        connection, self._connection = self._connection, None
        if connection is not None:
            # Unlike close, this does not wait for the answer to a rollback.
            with contextlib.suppress(Exception):
                connection.invalidate()
                connection.close()

    def _connect(self) -> None:
        if self._engine is None:
            self._engine = sqlalchemy.create_engine(
                self._url,
                poolclass=sqlalchemy.pool.NullPool,
                # An open transaction would show old rows, and block a change of the schema.
                isolation_level="AUTOCOMMIT",
                connect_args={
                    "connect_timeout": CONNECT_TIMEOUT,
                    "read_timeout": SOCKET_TIMEOUT,
                    "write_timeout": SOCKET_TIMEOUT,
                },
            )
        self._connection = self._engine.connect()
        run = self._connection.exec_driver_sql
        if run("SHOW VARIABLES LIKE 'max_statement_time'").all():  # MariaDB
            run(f"SET SESSION max_statement_time = {STATEMENT_TIMEOUT}")
        else:
            run(f"SET SESSION max_execution_time = {STATEMENT_TIMEOUT * 1000}")
        run(f"SET SESSION lock_wait_timeout = {STATEMENT_TIMEOUT}")
        run(f"SET SESSION wait_timeout = {IDLE_TIMEOUT}")
        run("SET SESSION TRANSACTION READ ONLY")
