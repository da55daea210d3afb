# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Tells the operator whether Cinder would find its data on a new storage, or with a new database."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from . import backups, rows, volumes
from .findings import AuditError, Finding, Only, Outcome, UnknownDriver, confirm
from .rows import Query
from .storage import Store, Template

KINDS = {"Volume": "volumes", "Snapshot": "snapshots", "Backup": "backups"}
# A row in one of these states has no data that a user expects to keep.
DISPENSABLE = ("creating", "error", "deleting", "error_deleting", "error_managing")


class Verdict(NamedTuple):
    """The change goes on if both fields are empty."""

    missing: frozenset[str] = frozenset()
    unchecked: int = 0

    def message(self) -> str:
        """workload.DataCheckFormat reads this."""
        example = min(self.missing, default="none")
        return (
            f"missing={len(self.missing)} unchecked={self.unchecked} example={example}"
        )


def lacking(outcome: Outcome) -> frozenset[str]:
    return frozenset(
        f.id
        for f in outcome.findings
        if f.problem in ("Missing", "Incomplete") or f.actual < f.expected << 30
    )


def own_volumes(query: Query, backend: volumes.Backend) -> list[rows.Volume]:
    return [v for v in rows.volumes(query) if v.backend(backend.all) == backend.name]


def of_volumes(
    query: Query, backend: volumes.Backend, connect: Callable[[], volumes.Backend]
) -> Verdict:
    """connect returns the backend with its stores."""
    own = [v for v in own_volumes(query, backend) if v.status not in DISPENSABLE]
    if not own:
        return Verdict()
    backend = connect()
    # The audit skips a volume that is busy, so this looks for the names too.
    absent = {volume.id for volume in own}
    for store in backend.stores:
        stored = stored_ids(backend, store)
        absent -= {v.id for v in own if store.holds(v) and v.name_id in stored}
    if absent:
        # Some may have been deleted or moved meanwhile.
        unchanged = set(own) & set(own_volumes(query, backend))
        if missing := frozenset(v.id for v in unchanged if v.id in absent):
            return Verdict(missing)
    outcome = confirm(partial(volumes.check, query, backend))
    return Verdict(lacking(outcome), sum(outcome.unchecked.values()))


def stored_ids(backend: volumes.Backend, store: Store) -> set[str]:
    names = Template(backend.volume_template, store.suffixes)
    return {uuid for name in store.names() if (uuid := names.id(name))}


def of_backups(
    query: Query, driver: str, check: Callable[[str | None], Outcome]
) -> Verdict:
    """check gets a Ceph pool, because each backup stays in the pool that its row names."""
    kept = [b for b in rows.backups(query) if b.status not in DISPENSABLE]
    if others := frozenset(b.id for b in kept if not driver.startswith(b.driver or "")):
        return Verdict(others)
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
    return Verdict(frozenset().union(*map(lacking, outcomes)), unread)


def live_ids(query: Query, table: str) -> set[str]:
    return {uuid for uuid, _ in rows.read(query, table, "NULL")}


def of_rows(query: Query, former: Query) -> Verdict:
    """Compare two databases. If the former one is lost, the operator asks of_database for each backend."""
    filled = has_schema(query)

    def compare(_: Only) -> Outcome:
        outcome = Outcome()
        for kind, table in KINDS.items():
            lost = live_ids(former, table)
            if filled:
                lost -= live_ids(query, table)
            outcome.findings += (Finding("Missing", kind, uuid) for uuid in lost)
        return outcome

    try:
        readable = has_schema(former)
    except AuditError:
        readable = False
    return Verdict(lacking(confirm(compare))) if readable else Verdict(unchecked=1)


def of_database(
    query: Query, connect: Callable[[], volumes.Backend], new_storage: bool
) -> Verdict:
    """Tell from the storage whether a database belongs to it."""
    named = {v.name_id for v in rows.volumes(query)} if has_schema(query) else set()
    if new_storage and not named:
        return Verdict(unchecked=1)
    try:
        backend = connect()
    except UnknownDriver:
        return Verdict(unchecked=int(not named))
    stored = {uuid for store in backend.stores for uuid in stored_ids(backend, store)}
    # A dump lacks the newest volumes, and no better database exists. The audit names them.
    return Verdict() if stored & named else Verdict(frozenset(stored))


def has_schema(query: Query) -> bool:
    return bool(query("SHOW TABLES LIKE 'workers'", {}))
