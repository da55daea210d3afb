# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Compares the names of a new Cinder with the database of the Cinder that it takes over.

Old rows can have former names, so the value that fits is the one that most volumes have.
"""

from __future__ import annotations

import heapq
import importlib.util
import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import islice
from pathlib import Path
from typing import Any, NamedTuple

from reporter import schema

from . import moves, rows
from .ceph import Pool
from .findings import AuditError, UnknownDriver
from .nfs import Export
from .rows import Query
from .storage import UUID, Store
from .table import BY_ID, Table
from .volumes import Backend

# These kinds of lines name the hosts that need no backend of their own.
HOSTS = ("OwnHost", "SharedHost")
# These kinds do not hold the start.
NOTES = ("Empty", "Found", "Unsearched", *HOSTS)
# With one of these kinds, a search for the data would look in the wrong place.
PLACES = ("Pool", "Export", "VolumeTemplate", "SnapshotTemplate")
# A service is dead if another one has a heartbeat that is so much newer.
DEAD_AFTER = timedelta(minutes=5)
# The number of snapshots that show their template, and of volumes that show their data pool.
SAMPLE = 20
# The kubelet cuts a termination message that has more bytes.
MAX_MESSAGE = 4096


class Line(NamedTuple):
    """takeover_findings.go of the operator words each kind."""

    kind: str
    number: int
    value: str = ""


class Settings(NamedTuple):
    """The options of a new volume service. An empty one is not set."""

    # As host@section.
    service: str
    cluster: str
    backend_name: str
    zone: str
    cinder_zone: str
    pool: str
    user: str
    secret_uuid: str


class Row(NamedTuple):
    """A volume."""

    id: str
    name_id: str
    service: str
    pool: str
    # As cluster@section.
    cluster: str
    zone: str
    type_id: str
    location: str
    created_at: str


class Stored(NamedTuple):
    id: str
    template: str


def volume_rows(query: Query) -> Iterator[Row]:
    columns = """status, _name_id, host, cluster_name, availability_zone, volume_type_id,
    provider_location, created_at"""
    for *row, created_at in rows.read(query, "volumes", columns):
        uuid, status, name_id, host, cluster, zone, kind, at = (v or "" for v in row)
        if host and status not in moves.DISPENSABLE:
            service, _, pool = rows.REPLICA.sub("", host).partition("#")
            cluster = cluster.partition("#")[0]
            name_id, since = name_id or uuid, str(created_at or "")
            yield Row(uuid, name_id, service, pool, cluster, zone, kind, at, since)


def differs(kind: str, configured: str, values: Iterable[str]) -> Iterator[Line]:
    """Yield the most common value, unless the configured one is as common."""
    counts = Counter(values)
    for value, number in counts.most_common(1):
        if number > counts[configured]:
            yield Line(kind, number, value)


def of_live_services(query: Query, service: str, column: str) -> set[str]:
    """Return the values of a column. The old Cinder may have stopped, so the clock does not count."""
    sql = f"""SELECT {column}, COALESCE(updated_at, created_at) FROM services
    WHERE deleted = 0 AND `binary` = 'cinder-{service}'"""
    beats = [(datetime.fromisoformat(str(at)), v) for v, at in query(sql, {}) if at]
    if not beats:
        return set()
    newest = max(at for at, _ in beats)
    return {value for at, value in beats if value and newest - at < DEAD_AFTER}


def scheduler_zones(query: Query) -> set[str]:
    """A scheduler has the option storage_availability_zone as its zone."""
    return of_live_services(query, "scheduler", "availability_zone")


def rpc_version(service: str) -> str:
    """Return that of the image, if it has the source. Importing Cinder needs too much memory."""
    cinder: Any = importlib.util.find_spec("cinder")
    path = Path(cinder.origin).parent / service / "rpcapi.py"
    source = path.read_text(encoding="utf-8") if path.exists() else ""
    match = re.search(r"RPC_API_VERSION = .([\d.]+)", source)
    return match[1] if match else ""


def release(query: Query) -> Iterator[Line]:
    """The database does not name its release, and some releases differ in none of these."""
    if (state := schema.read(query)) != "Current":
        yield Line("Schema", 1, state)
    for service in "scheduler", "volume":
        if new := rpc_version(service):
            versions = of_live_services(query, service, "rpc_current_version")
            for old in sorted(versions - {new}):
                yield Line("RPC", 1, f"cinder-{service} {old}, not {new}")


def of_cinder(query: Query, backends: Mapping[str, str], zone: str) -> Iterator[Line]:
    """Compare what belongs to no single backend."""
    yield from release(query)
    volumes, former = Table(BY_ID, volume_rows(query)), scheduler_zones(query)
    if zone not in former:
        used = (v.zone for v in volumes if v.zone in former)
        yield from differs("CinderZone", zone, used)
    unserved = Counter(v.service for v in volumes if v.service not in backends)
    yield from (Line("Unserved", n, host) for host, n in unserved.most_common())


def of_backend(
    query: Query, settings: Settings, backend: Backend, connect: Callable[[], Backend]
) -> list[Line]:
    """connect returns the backend with its stores."""
    try:
        backend = connect()
        stored = Table(BY_ID, (s for store in backend.stores for s in listed(store)))
    except UnknownDriver:
        stored = Table(BY_ID)
    except AuditError:
        # A Ceph user can read only its own pools, and the attachments may name the right one.
        comparison = Comparison(query, settings, backend, Table(BY_ID))
        if wrong := list(comparison.attachments()):
            return [*wrong, *comparison.other_hosts()]
        raise
    return Comparison(query, settings, backend, stored).run()


def listed(store: Store) -> Iterator[Stored]:
    """Yield each name that has an ID, whatever its template is."""
    pattern = re.compile(f"(.*?)({UUID})(.*?)(?:{store.suffixes})?")
    for match in filter(None, map(pattern.fullmatch, store.names())):
        # Backups can share the pool.
        if not match[3].startswith(".backup."):
            yield Stored(match[2], f"{match[1]}%s{match[3]}")


def section_of(service: str) -> str:
    return service.partition("@")[2]


def cluster_of(cluster: str, service: str) -> str:
    """A cluster with the name of its host has the same queues as no cluster."""
    name = cluster.partition("@")[0]
    return "" if name == service.partition("@")[0] else name


class Comparison:
    """Finds the old service that a backend replaces, and compares the backend with its volumes."""

    def __init__(
        self, query: Query, settings: Settings, backend: Backend, stored: Table[Stored]
    ) -> None:
        self.query, self.settings = query, settings
        self.backend, self.stored = backend, stored
        self.pool = next((s for s in backend.stores if isinstance(s, Pool)), None)
        others = {host for host, name in backend.all.items() if name != backend.name}
        free = Table(BY_ID, (v for v in volume_rows(query) if v.service not in others))
        # The number of volumes on this storage, by their service.
        self.here = Counter(v.service for v in free if stored.has(v.name_id))
        self.service = self.old_service(Counter(v.service for v in free))
        section = section_of(self.service)
        hosts = {self.service, *(s for s in self.here if section_of(s) == section)}
        clusters = Counter(v.cluster for v in free if v.cluster and v.service in hosts)
        self.cluster = max(clusters, key=lambda c: clusters[c], default="")
        self.hosts = hosts | {v.service for v in free if v.cluster in clusters}
        self.own = Table(BY_ID, (v for v in free if v.service in self.hosts))

    def old_service(self, counts: Counter[str]) -> str:
        configured = self.settings.service
        if configured in counts:
            return configured
        section = section_of(configured).lower()
        candidates = self.here or counts
        alike = [s for s in candidates if section_of(s).lower() == section]
        return max(alike or self.here, key=lambda s: candidates[s], default=configured)

    def run(self) -> list[Line]:
        lines = [*self.names(), *self.zone(), *self.attachments(), *self.storage()]
        if not any(line.kind in PLACES for line in lines):
            lines.extend(self.data())
        return [*lines, *self.other_hosts()]

    def names(self) -> Iterator[Line]:
        new, old = self.settings.service.partition("@"), self.service.partition("@")
        for kind, part in ("Host", 0), ("Section", 2):
            if new[part] != old[part]:
                yield Line(kind, len(self.own), old[part])
        cluster = cluster_of(self.settings.cluster, self.settings.service)
        # Cinder routes by the cluster of a volume. One without a cluster joins that of its host.
        routed = (v for v in self.own if v.cluster or not self.cluster)
        clusters = (cluster_of(v.cluster, self.service) for v in routed)
        yield from differs("Cluster", cluster_of(cluster, self.service), clusters)
        yield from differs("BackendName", self.settings.backend_name, self.selectors())

    def selectors(self) -> Iterator[str]:
        """Yield the backend name that each volume needs. On Ceph and NFS, the pool has that name."""
        sql = """SELECT volume_type_id, value FROM volume_type_extra_specs WHERE deleted = 0
        AND `key` IN ('volume_backend_name', 'capabilities:volume_backend_name')"""
        # A value with an operator can match several names.
        specs = self.query(sql, {})
        by_type = {t: name for t, name in specs if re.fullmatch("[^<=>]+", name or "")}
        if any(v.type_id in by_type for v in self.own):
            yield from (by_type[v.type_id] for v in self.own if v.type_id in by_type)
        elif self.backend.stores:
            yield from (v.pool for v in self.own if v.pool)

    def zone(self) -> Iterator[Line]:
        own, inherited = self.settings.zone, self.settings.cinder_zone
        former = scheduler_zones(self.query)
        zones = (v.zone for v in self.own if v.zone)
        for line in differs("Zone", own or inherited, zones):
            of_all = not own and former == {line.value}
            yield line._replace(kind="CinderZone") if of_all else line

    def attachments(self) -> Iterator[Line]:
        """The newest attachment shows what the old Cinder tells the hypervisors."""
        if not self.settings.pool:
            return
        connections = rows.ceph_connections(self.query, self.own)
        _, newest = max(connections, key=lambda c: c[0], default=("", {}))
        secret = self.settings.secret_uuid or (self.pool.fsid() if self.pool else "")
        for kind, new, old in (
            ("Pool", self.settings.pool, rows.pool_of(newest)),
            ("User", self.settings.user, newest.get("auth_username")),
            ("SecretUUID", secret.lower(), (newest.get("secret_uuid") or "").lower()),
        ):
            if new and old and new != old:
                yield Line(kind, 1, old)

    def storage(self) -> Iterator[Line]:
        backend = self.backend
        found = (t for v in self.own for t in self.templates(v))
        yield from differs("VolumeTemplate", backend.volume_template, found)
        if self.pool:
            seen = self.snapshot_templates(self.pool)
            yield from differs("SnapshotTemplate", backend.snapshot_template, seen)
            yield from self.data_pool(self.pool)
        if exports := {s.export for s in backend.stores if isinstance(s, Export)}:
            lacking = Counter(v.location for v in self.own if v.location not in exports)
            yield from (Line("Export", n, at) for at, n in lacking.most_common() if at)

    def data_pool(self, pool: Pool) -> Iterator[Line]:
        """The newest volumes show where the old Cinder writes. An imported one can lack the data pool."""
        here = (v for v in self.own if self.stored.has(v.name_id))
        used = (
            pool.data_pool(template.replace("%s", volume.name_id))
            for volume in heapq.nlargest(SAMPLE, here, key=lambda v: v.created_at)
            for template in self.templates(volume)
        )
        old = next(filter(None, used), "")
        if old and old != pool.default_data_pool():
            yield Line("DataPool", 1, old)

    def templates(self, volume: Row) -> set[str]:
        return {name.template for name in self.stored.all(volume.name_id)}

    def snapshot_templates(self, pool: Pool) -> Iterator[str]:
        images = (
            (snapshot.id, template.replace("%s", volume.name_id))
            for snapshot in rows.snapshots(self.query)
            if snapshot.status == "available"
            for volume in self.own.all(snapshot.volume_id)
            for template in self.templates(volume)
        )
        for uuid, image in islice(images, SAMPLE):
            if data := pool.read(image):
                yield from (n.replace(uuid, "%s") for n in data.snapshots if uuid in n)

    def data(self) -> Iterator[Line]:
        if not self.backend.stores:
            yield Line("Unsearched", len(self.own))
            return
        own = dict.fromkeys(self.hosts, self.backend.name)
        backend = replace(self.backend, all={**self.backend.all, **own})
        verdict = moves.of_volumes(self.query, backend, lambda: backend)
        if verdict.missing:
            yield Line("Missing", verdict.missing, verdict.example)
        elif verdict.unchecked:
            yield Line("Unreadable", verdict.unchecked)
        else:
            yield Line("Found", len(self.own))

    def other_hosts(self) -> Iterator[Line]:
        """Name the hosts that need no backend of their own. Kolla has one for each node."""
        foreign = {v.service for v in self.own if v.cluster not in ("", self.cluster)}
        members = Counter(v.service for v in self.own)
        unclustered = Counter(v.service for v in self.own if not v.cluster)
        for host in sorted(members.keys() - foreign - {self.settings.service}):
            if host in unclustered and host != self.service:
                yield Line("SharedHost", unclustered[host], host)
            else:
                yield Line("OwnHost", members[host], host)


def answer(found: Iterable[Line]) -> dict[str, str]:
    """Return the termination message as a refusal, or else as notes."""
    lines = list(found)
    wrong = [line for line in lines if line.kind not in NOTES]
    if wrong:
        lines = wrong + [line for line in lines if line.kind in HOSTS]
    text = ""
    for kind, number, value in lines:
        printable = re.sub("[^ -~]", "?", value[:255])
        longer = f"{text}{kind} {number} {printable}\n"
        if len(longer) > MAX_MESSAGE:
            break
        text = longer
    return {"refusal" if wrong else "notes": text}
