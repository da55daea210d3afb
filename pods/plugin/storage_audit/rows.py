# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The rows of the database. They are read in pages, with statements that lock nothing."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from .table import Table

Query = Callable[[str, Mapping[str, object]], Sequence[Sequence[Any]]]

PAGE = 5000
# In these states a volume has all its data, and no operation changes its name or size.
SETTLED = (
    "available",
    "in-use",
    "reserved",
    "attaching",
    "detaching",
    "awaiting-transfer",
)
# render.Replica.Host makes these names.
REPLICA = re.compile(r"_replica[2-9](?=@)")
# render.BackupHost makes these names. corrections/_targets.py has the same rules.
ZONED = re.compile(r"-backup_zone_([a-z0-9-]+)(?:_replica[2-9])?$")


class Volume(NamedTuple):
    id: str
    # The ID in the name of the data. It differs after some migrations.
    name_id: str
    status: str
    attach_status: str
    migration_status: str | None
    use_quota: bool
    multiattach: bool
    size: int
    host: str | None
    cluster: str | None
    location: str | None
    updated_at: object
    encrypted: bool

    @property
    def moves(self) -> bool:
        return self.migration_status not in (None, "success", "error")

    @property
    def settled(self) -> bool:
        """A volume without quota is the temporary copy for a backup or a migration."""
        return self.status in SETTLED and bool(self.use_quota) and not self.moves

    def backend(self, backends: Mapping[str, str]) -> str | None:
        """Look the volume up in the backends, by the host or the cluster of their services."""
        host = REPLICA.sub("", (self.host or "").partition("#")[0])
        cluster = (self.cluster or "").partition("#")[0]
        return backends.get(host) or backends.get(cluster)


class Snapshot(NamedTuple):
    id: str
    volume_id: str
    status: str
    size: int
    updated_at: object


class Backup(NamedTuple):
    id: str
    volume_id: str
    status: str
    size: int
    driver: str | None
    container: str | None
    metadata: str | None
    objects: int | None
    updated_at: object
    host: str | None


class Target(NamedTuple):
    """A backup target. The default is the one without a zone."""

    zone: str = ""
    # The zone as the host of the service spells it.
    label: str = ""
    # The target goes, so the data check only looks for its rows.
    removed: bool = False

    def has(self, backup: Backup) -> bool:
        match = ZONED.search(backup.host or "")
        return self.label == (match[1] if match else "")


class Attachment(NamedTuple):
    id: str
    volume_id: str
    status: str | None
    server: str | None
    created_at: object
    updated_at: object


def read(query: Query, table: str, columns: str, deleted: int = 0) -> Iterator[Any]:
    """Yield the ID and the columns of each row."""
    sql = (
        f"SELECT id, {columns} FROM {table} WHERE deleted = {deleted} AND id > :after "
        f"ORDER BY id LIMIT {PAGE}"
    )
    after = ""
    while True:
        page = query(sql, {"after": after})
        yield from page
        if len(page) < PAGE:
            return
        after = page[-1][0]


def volumes(query: Query) -> Iterator[Volume]:
    columns = """COALESCE(NULLIF(_name_id, ''), id), status, attach_status, migration_status,
    use_quota, multiattach, size, host, cluster_name, provider_location, updated_at,
    encryption_key_id IS NOT NULL"""
    return (Volume(*row) for row in read(query, "volumes", columns))


def snapshots(query: Query) -> Iterator[Snapshot]:
    columns = "volume_id, COALESCE(status, ''), volume_size, updated_at"
    return (Snapshot(*row) for row in read(query, "snapshots", columns))


def backups(query: Query) -> Iterator[Backup]:
    columns = """volume_id, status, size, service, container, service_metadata,
    object_count, updated_at, host"""
    return (Backup(*row) for row in read(query, "backups", columns))


def attachments(query: Query) -> Iterator[Attachment]:
    columns = "volume_id, attach_status, instance_uuid, created_at, updated_at"
    return (Attachment(*row) for row in read(query, "volume_attachment", columns))


def ceph_connections(
    query: Query, own: Table[Any]
) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield when each attachment of these volumes was made, and what its server was told."""
    columns = "volume_id, created_at, connection_info"
    for _, volume, at, text in read(query, "volume_attachment", columns):
        if not text or not own.has(volume):
            continue
        try:
            info = json.loads(text)
        except ValueError:
            continue
        if isinstance(info, dict) and info.get("driver_volume_type") == "rbd":
            yield str(at or ""), info


def pool_of(connection: Mapping[str, str]) -> str:
    return connection.get("name", "").rpartition("/")[0]


def deleted(query: Query, table: str, column: str, ids: Table[Any]) -> Table[str]:
    """Return those keys of ids that a deleted row has as its ID, or in a column."""
    if not ids:
        return Table(str)
    rows = read(query, table, column, deleted=1)
    return Table(str, (v for row in rows for v in row if v and ids.has(v)))
