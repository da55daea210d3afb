# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Every row lacks its data, and all data lacks its row. Small pages keep the test quick."""

import gc
import os
import sqlite3
import tracemalloc
import uuid

import pytest

from reporter import server
from storage_audit import backups, findings, main, nova, quotas, rows, storage
from tests.audit.support import MockPool, query
from tests.audit.test_main import Pod
from tests.real_cinder import SHARE, TOP, TYPE

FEW, MANY = 100, 1000
# A set of IDs takes more than this for each row.
BYTES_PER_ROW = 60


class Region:
    def __init__(self, folder, driver):
        self.pod, self.pool, self.servers = Pod(folder), MockPool(), []
        self.pool.login, self.driver = [], driver

    def grow(self, size):
        database = sqlite3.connect(f"{TOP}/database")

        def insert(table, **row):
            marks = ", ".join("?" * len(row))
            sql = f"INSERT INTO {table} (deleted, {', '.join(row)}) VALUES (0, {marks})"
            database.execute(sql, list(row.values()))

        while len(self.servers) < size:
            own, stray = str(uuid.uuid4()), str(uuid.uuid4())
            row = {"id": own, "status": "available", "project_id": own}
            typed = row | {"volume_type_id": TYPE, "use_quota": 1}
            insert("volumes", **typed, size=1, host="host@nfs", provider_location=SHARE)
            insert("snapshots", **typed, volume_id=own, volume_size=1)
            insert("backups", **row, volume_id=own, size=1, service=self.driver)
            insert("volume_attachment", id=own, volume_id=own, instance_uuid=own)
            insert(
                "quota_usages", project_id=own, resource="volumes", in_use=2, reserved=0
            )
            self.servers.append(stray)
            self.pod.add(stray)
            self.pool.add(f"volume-{stray}.backup.base")
            os.mknod(self.pod.export.path(f"volume_{own}_1_backup_{stray}-00001"))
        database.commit()

    def nova(self, path, page):
        if path != "/servers/detail":
            return {}
        start = self.servers.index(page["marker"]) + 1 if "marker" in page else 0
        return {"servers": [{"id": name} for name in self.servers[start : start + 20]]}


def connect(_, former=None):
    """Only the former database has a schema, so a new one lacks all rows."""
    return lambda sql, values: former if sql.startswith("SHOW") else query(sql, values)


async def serve_nobody(_, listener):
    listener.close()


def fill_free_lists():
    """Python keeps 2,000 freed tuples of each length up to 20. While it gathers them, memory seems to grow."""
    gc.collect()  # empties the lists, so that tracemalloc sees all their tuples
    tuples = [(None,) * length for length in range(1, 21) for _ in range(2000)]
    tuples.clear()


@pytest.mark.parametrize(
    ("part", "moves", "driver"),
    [
        ("volumes", "", ""),
        ("backups", "", backups.NFS),
        ("backups", "storage", backups.CEPH),
        ("database", "", ""),
        ("volumes", "storage", ""),
        ("volumes", "database", ""),
        ("database", "database", ""),
    ],
)
def test_memory_does_not_grow_with_the_rows(tmp_path, part, moves, driver):
    region = Region(tmp_path, driver)
    rows.PAGE = quotas.PAGE = backups.ENTRIES = storage.BATCH = 40
    findings.PAUSE, storage.THREADS = 0, 1
    main.connect, server.Server.serve = connect, serve_nobody
    nova.Nova._connect, nova.Nova._get = lambda _: None, region.nova
    if driver == backups.CEPH:
        main.Pool = lambda *_: region.pool
    os.environ["OS_DEFAULT__BACKUP_DRIVER"] = driver
    os.environ["OS_DEFAULT__BACKUP_SHARE"] = SHARE
    os.environ["OS_DEFAULT__BACKUP_MOUNT_POINT_BASE"] = str(tmp_path)
    (tmp_path / "message").touch()

    def peak(size):
        region.grow(size)
        tracemalloc.start()
        fill_free_lists()
        tracemalloc.reset_peak()
        answer = region.pod.start(part, moves=moves)
        _, most = tracemalloc.get_traced_memory()
        tracemalloc.stop()
        assert answer[0] == main.REFUSED if moves else answer == (0, "")
        return most

    peak(FEW)  # the first run imports modules
    few, many = peak(FEW), peak(MANY)
    assert many - few < BYTES_PER_ROW * (MANY - FEW)
