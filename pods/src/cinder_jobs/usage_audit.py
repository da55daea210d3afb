#!/usr/bin/env python3
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Runs cinder-volume-usage-audit with two changes.

That command would lose messages and succeed, so this one waits for the bus. It would also hold all
volumes of the region in memory, so this one reads them in pages.
"""

from __future__ import annotations

import functools
import logging
import time
from collections.abc import Iterator
from typing import Any

import sqlalchemy
from cinder import objects
from cinder.cmd import volume_usage_audit
from cinder.db import api
from oslo_messaging import transport
from sqlalchemy import event, orm

LOG = logging.getLogger("cinder.usage")
PAUSE = 10
PAGE = 500

send = transport.Transport._send_notification


def send_until_it_works(
    self: Any, target: Any, context: Any, message: Any, **options: Any
) -> None:
    """The deadline of the Job ends the wait."""
    while True:
        try:
            send(self, target, context, dict(message), **options)
            return
        except Exception as error:  # noqa: BLE001 - each library has its own errors
            LOG.error("cannot send a notification: %s", type(error).__name__)
            time.sleep(PAUSE)


def query(sql: str, **parameters: object) -> Any:
    with getattr(api, "IMPL", api).get_engine().connect() as connection:
        return connection.execute(sqlalchemy.text(sql), parameters).scalar()


class Pages:
    """Stands for a list of Cinder. It calls Cinder's own query once for each range of IDs."""

    def __init__(self, table: str, read: Any, context: Any, begin: Any, end: Any):
        self._table = table
        self._read = functools.partial(read, context, begin, end)
        self._period = {"begin": begin, "end": end}

    def __len__(self) -> int:
        """Only the log has this number."""
        return int(
            query(
                f"SELECT COUNT(*) FROM {self._table} "
                "WHERE created_at < :end AND (deleted_at IS NULL OR deleted_at > :begin)",
                **self._period,
            )
        )

    def __iter__(self) -> Iterator[Any]:
        after: str | None = ""
        while after is not None:
            last = query(
                f"SELECT id FROM {self._table} WHERE id > :after ORDER BY id LIMIT 1 OFFSET {PAGE - 1}",
                after=after,
            )
            yield from self._page(after, last)
            after = last

    def _page(self, after: str, last: str | None) -> Any:
        def narrow(state: Any) -> None:
            table = getattr(state.bind_mapper, "local_table", None)
            if getattr(table, "name", "") != self._table or state.is_relationship_load:
                return
            row_id = state.bind_mapper.class_.id
            state.statement = state.statement.where(row_id > after)
            if last is not None:
                state.statement = state.statement.where(row_id <= last)

        event.listen(orm.Session, "do_orm_execute", narrow)
        try:
            return self._read()
        finally:
            event.remove(orm.Session, "do_orm_execute", narrow)


def read_in_pages() -> None:
    objects.register_all()
    for table, kind in (
        ("volumes", objects.VolumeList),
        ("snapshots", objects.SnapshotList),
        ("backups", objects.BackupList),
    ):
        read = kind.get_all_active_by_window
        kind.get_all_active_by_window = staticmethod(
            functools.partial(Pages, table, read)
        )


if __name__ == "__main__":
    transport.Transport._send_notification = send_until_it_works
    read_in_pages()
    volume_usage_audit.main()
