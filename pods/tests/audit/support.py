# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""SQLite stands for MariaDB, and MockPool for Ceph."""

import contextlib
import sqlite3
from functools import partial
from unittest import mock

from storage_audit import ceph, findings
from storage_audit.storage import GIB, Data
from storage_audit.table import Table
from tests.real_cinder import TOP

BACKENDS = {"host@nfs": "a", "host@other": "b", "cluster@nfs": "a"}


def query(sql, parameters):
    """The audit must not write."""
    database = sqlite3.connect(f"file:{TOP}/database?mode=ro", uri=True)
    with contextlib.closing(database):
        return database.execute(sql, parameters).fetchall()


def run(check, *arguments, meanwhile=lambda: None):
    """Call meanwhile in place of the pause between the two comparisons."""
    with mock.patch.object(findings, "time") as time:
        time.sleep = lambda _: meanwhile()
        return findings.confirm(partial(check, query, *arguments))


def found(outcome):
    return sorted((f.problem, f.kind, f.id) for f in outcome.findings)


class MockPool(ceph.Pool):
    """A mock, because Ceph cannot run here. The tests with a real Cinder have it."""

    def __init__(self):
        self.name, self.location = "pool", "Ceph pool pool"
        self.images, self.parents = {}, set()
        self._images = Table(lambda image: image.name)

    def add(self, name, gib=1, *snapshots):
        size = int(gib * GIB)
        self.images[name] = Data(size, dict.fromkeys(snapshots, size), self.path(name))

    def add_half_deleted(self, name):
        if self.images.setdefault(name, None):
            self._images.append(ceph.Image(name, "whole"))
        self._images.append(ceph.Image(name, "half", half_deleted=True))

    def names(self):
        return list(self.images)

    def read(self, name):
        if isinstance(data := self.images.get(name), Exception):
            raise data
        return data

    def has_clones(self, name):
        if not self.images[name]:
            raise FileNotFoundError(name)
        return name in self.parents
