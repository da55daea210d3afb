# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""A mock stands for SQLAlchemy. TestOneNode and TestTakeover in test/e2e/real have a real database."""

import subprocess
import sys

import pytest

from tests.pod_files import SRC

MOCK = """
import contextlib, datetime, itertools, os, types
pool, text, reads = types.SimpleNamespace(NullPool=None), str, itertools.count()
state = os.environ['STATE']
def rows():
    read = next(reads)
    if state == 'outage' and read > 0:
        raise TimeoutError('no answer from ' + os.environ['OS_DATABASE__CONNECTION'])
    # The clocks of the services are years off.
    return [
        (1, 'cinder-volume', 'old@rbd', read * (state == 'running'), datetime.datetime(2000, 1, 1)),
        (2, 'cinder-backup', 'ours', read, datetime.datetime(2000, 1, 1)),
    ] + [(3, 'cinder-backup', 'ahead', 1, datetime.datetime(2100, 1, 1))] * (state == 'stopped')
def inspect(connection):
    return types.SimpleNamespace(get_table_names=lambda: [] if state == 'empty' else ['services'])
def create_engine(url, poolclass):
    connection = types.SimpleNamespace(execute=lambda query: types.SimpleNamespace(fetchall=rows))
    return types.SimpleNamespace(connect=lambda: contextlib.nullcontext(connection))
"""


@pytest.mark.parametrize(
    ("state", "code", "last_line"),
    [
        ("empty", 0, "migrated"),
        ("stopped", 0, "migrated"),
        ("running", 10, "cinder-volume old@rbd"),
        ("outage", 1, "DBConnectionError: no answer from ***"),
    ],
)
def test_the_command_runs_only_after_silence(tmp_path, state, code, last_line):
    (tmp_path / "sqlalchemy.py").write_text(MOCK)
    done = subprocess.run(
        [
            sys.executable,
            SRC / "cinder_jobs/check_heartbeats.py",
            "ours",
            "/bin/echo",
            "migrated",
        ],
        env={
            "PYTHONPATH": tmp_path,
            "STATE": state,
            "CINDER_HEARTBEAT_SILENCE": "1",
            "TERMINATION_LOG": tmp_path / "message",
            "OS_DATABASE__CONNECTION": "mysql://cinder:secret@db/cinder",
        },
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    assert (done.returncode, done.stdout.splitlines()[-1]) == (code, last_line)
