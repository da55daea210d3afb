#!/usr/bin/env python3
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Runs a command only if the schema of the database has one of some states.

    check_schema.py STATE[,STATE...] COMMAND...

Exit codes: 10 for another state, and 1 if the database cannot be read. The termination message
then has the state, or the error.
"""

import importlib
import os
import sys
from typing import Any

# Python would follow the link to this file, into a folder that the kubelet replaces.
sys.path[0] = os.path.dirname(os.path.abspath(__file__))
jobs: Any = importlib.import_module("cinder_jobs.check_heartbeats")
schema: Any = importlib.import_module("reporter.schema")


def read(url: str) -> str:
    sqlalchemy: Any = importlib.import_module("sqlalchemy")
    engine = sqlalchemy.create_engine(url, poolclass=sqlalchemy.pool.NullPool)

    def query(sql: str, _: object) -> Any:
        with engine.connect() as connection:
            return connection.execute(sqlalchemy.text(sql)).fetchall()

    return str(schema.read(query))


def main(allowed: str, *command: str) -> None:
    def refusal(url: str) -> str:
        state = jobs.patiently(lambda: read(url))
        return "" if state in allowed.split(",") else str(state)

    jobs.run_unless(refusal, command)


if __name__ == "__main__":
    main(*sys.argv[1:])
