# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Tells the operator whether Cinder would find its data on a new storage, or with a new database."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import NamedTuple

from . import backups, rows, volumes
from .ceph import Pool
from .findings import DatabaseLost, Finding, Only, Outcome, UnknownDriver, confirm
from .rows import Query
from .storage import Store, Template
from .table import BY_ID, Table

KINDS = {"Volume": "volumes", "Snapshot": "snapshots", "Backup": "backups"}
# A row in one of these states has no data that a user expects to keep.
DISPENSABLE = ("creating", "error", "deleting", "error_deleting", "error_managing")
# The seconds between two looks at the heartbeats.
LOOK_EVERY = 1.0


class Verdict(NamedTuple):
    """The change goes on if all fields are empty."""

    missing: int = 0
    unchecked: int = 0
    example: str = ""
    # The services or the attachments that write to the former place, but not to the new one.
    writers: int = 0

    def message(self) -> str:
        """workload.DataCheckFormat reads this."""
        return (
            f"missing={self.missing} unchecked={self.unchecked} "
            f"example={self.example or 'none'} writers={self.writers}"
        )


def verdict(missing: Iterable[str], unchecked: int = 0) -> Verdict:
    """An ID counts once, and the lowest is the example."""
    ids = Table(str, missing)
    return Verdict(sum(1 for _ in ids.distinct()), unchecked, min(ids, default=""))


def lacking(outcome: Outcome) -> Iterator[str]:
    return (
        f.id
        for f in outcome.findings
        if f.problem in ("Missing", "Incomplete") or f.actual < f.expected << 30
    )


def of_volumes(
    query: Query, backend: volumes.Backend, connect: Callable[[], volumes.Backend]
) -> Verdict:
    """connect returns the backend with its stores."""
    kept = (v for v in rows.volumes(query) if v.status not in DISPENSABLE)
    own = Table(BY_ID, filter(backend.owns, kept))
    if not own:
        return Verdict()
    backend = connect()
    # The audit skips a volume that is busy, so this looks for the names too.
    present: Table[str] = Table(str)
    for store in backend.stores:
        stored = Table(str, stored_ids(backend, store))
        present.extend(v.id for v in own if store.holds(v) and stored.has(v.name_id))
    if absent := Table(BY_ID, (v for v in own if not present.has(v.id))):
        # Some may have been deleted or moved meanwhile.
        unchanged = verdict(v.id for v in rows.volumes(query) if absent.get(v.id) == v)
        if unchanged.missing:
            return unchanged
    outcome = confirm(partial(volumes.check, query, backend))
    # A server keeps the pool of its attachment, also after a restart.
    pools = {store.name for store in backend.stores if isinstance(store, Pool)}
    attached = (rows.pool_of(info) for _, info in rows.ceph_connections(query, own))
    found = verdict(lacking(outcome), sum(outcome.unchecked.values()))
    return found._replace(writers=sum(pool not in pools for pool in attached))


def stored_ids(backend: volumes.Backend, store: Store) -> Iterator[str]:
    names = Template(backend.volume_template, store.suffixes)
    return filter(None, map(names.id, store.names()))


def of_backups(
    query: Query,
    target: rows.Target,
    driver: str,
    check: Callable[[str | None], Outcome],
) -> Verdict:
    """check gets a Ceph pool, because each backup stays in the pool that its row names."""
    own = filter(target.has, rows.backups(query))
    if target.removed:
        # A service finishes its running backups before it stops.
        done = set(DISPENSABLE) - {"creating"}
        return verdict(b.id for b in own if b.status not in done)
    kept = Table(BY_ID, (b for b in own if b.status not in DISPENSABLE))
    others = verdict(b.id for b in kept if not driver.startswith(b.driver or ""))
    if others.missing:
        return others
    if driver not in (backups.CEPH, backups.NFS):
        return Verdict(unchecked=len(kept))
    pools = {b.container if driver == backups.CEPH else None for b in kept}
    if kept:
        pools.add(None)  # the service also needs the configured pool
    outcomes = [check(pool) for pool in pools]
    unread = sum(
        count
        for outcome in outcomes
        for (kind, reason), count in outcome.unchecked.items()
        if kind == "Backup" and reason not in map(backups.other_pool, pools)
    )
    return verdict((uuid for outcome in outcomes for uuid in lacking(outcome)), unread)


def live_ids(query: Query, table: str) -> Table[str]:
    return Table(str, (uuid for uuid, _ in rows.read(query, table, "NULL")))


def of_rows(query: Query, former: Query, report_interval: float) -> Verdict:
    """Compare two databases. If the former one is lost, the operator asks of_database for each backend."""
    filled = has_schema(query)

    def compare(_: Only) -> Outcome:
        outcome = Outcome()
        for kind, table in KINDS.items():
            old = live_ids(former, table)
            new = live_ids(query, table) if filled else Table(str)
            lost = (uuid for uuid in old if not new.has(uuid))
            outcome.findings.extend(Finding("Missing", kind, uuid) for uuid in lost)
        return outcome

    try:
        readable = has_schema(former)
    except DatabaseLost:
        readable = False
    if not readable:
        return Verdict(unchecked=1)
    # The time of the comparison counts too, because a service could write and then end.
    before = heartbeats(former)
    if any(lacks := verdict(lacking(confirm(compare)))):
        return lacks
    new = query if filled else None
    return Verdict(writers=count_writers(former, new, before, 2 * report_interval))


def count_writers(
    former: Query, new: Query | None, before: set[tuple[object, ...]], seconds: float
) -> int:
    """Count the services whose heartbeats reach only the former database. new is None if it has no schema."""
    written: set[tuple[object, ...]] = set()
    end = time.monotonic() + seconds
    while True:
        written |= heartbeats(former) - before
        if new and written & heartbeats(new):
            return 0  # another address of the same data, or a replica
        if time.monotonic() >= end:
            return len({beat[0] for beat in written})
        time.sleep(LOOK_EVERY)


def heartbeats(query: Query) -> set[tuple[object, ...]]:
    """Return the last heartbeat of each service. Only a service with heartbeats changes data on the storage."""
    sql = "SELECT id, report_count, updated_at FROM services WHERE deleted = 0"
    return set(map(tuple, query(sql, {})))


def of_database(
    query: Query, connect: Callable[[], volumes.Backend], new_storage: bool
) -> Verdict:
    """Tell from the storage whether a database belongs to it."""
    named: Table[str] = Table(str)
    if has_schema(query):
        named.extend(v.name_id for v in rows.volumes(query))
    if new_storage and not named:
        return Verdict(unchecked=1)
    try:
        backend = connect()
    except UnknownDriver:
        return Verdict(unchecked=int(not named))
    stored = Table(str, (i for s in backend.stores for i in stored_ids(backend, s)))
    # A dump lacks the newest volumes, and no better database exists. The audit names them.
    return Verdict() if any(map(named.has, stored)) else verdict(stored)


def has_schema(query: Query) -> bool:
    return bool(query("SHOW TABLES LIKE 'workers'", {}))
