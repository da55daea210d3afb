# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Compares the volumes and snapshots of one backend with their data."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from . import rows
from .ceph import DELETED
from .findings import UNREADABLE, Finding, Only, Outcome, table_of, wanted
from .rows import Query, Snapshot, Volume
from .storage import Data, Store, Template, Unreadable, fits, read_all
from .table import BY_ID, Table

# Glance gives each image this snapshot. Its names are bare IDs, as those of a template can be.
GLANCE_SNAPSHOT = "snap"


@dataclass(frozen=True)
class Backend:
    name: str
    # The names of all backends, by the host or the cluster of their services.
    all: Mapping[str, str]
    stores: Sequence[Store]
    volume_template: str
    snapshot_template: str
    # No work runs, so a row that is not settled will not change by itself.
    stopped: bool = False

    def owns(self, volume: Volume) -> bool:
        return volume.backend(self.all) == self.name


class Stray(NamedTuple):
    id: str
    name: str


def check(query: Query, backend: Backend, only: Only) -> Outcome:
    return Comparison(query, backend, only).run()


class Comparison:
    """Reads the rows, and then the storage. Cinder creates a row before its data, and deletes it after."""

    def __init__(self, query: Query, backend: Backend, only: Only) -> None:
        self.query, self.backend, self.only = query, backend, only
        self.snapshot_names = Template(backend.snapshot_template)
        self.outcome = Outcome()
        # Backends can share a pool, so the rows of all of them count.
        self.volumes = Table(lambda v: v.name_id, rows.volumes(query))
        self.snapshots = Table(lambda s: s.volume_id, rows.snapshots(query))
        self.renamed = Table(BY_ID, (v for v in self.volumes if v.id != v.name_id))
        # The volumes with a file that can hold data, in the store that is being read.
        self.listed: Table[str] = Table(str)

    def run(self) -> Outcome:
        backend, outcome = self.backend, self.outcome
        ready: Table[Volume] = Table(BY_ID)
        # The deletion of a clone removes its parent last.
        deletes = False
        for volume in filter(backend.owns, self.volumes):
            deletes |= volume.status == "deleting"
            if not self.is_ready(volume):
                continue
            ready.append(volume)
            if not any(store.holds(volume) for store in backend.stores):
                reason = f"the backend has no export {volume.location}"
                outcome.unchecked["Volume", reason] += 1
        for store in backend.stores:
            names = Template(backend.volume_template, store.suffixes)
            strays = self.list_strays(store, names)
            self.compare(store, names, filter(store.holds, ready))
            self.explain(store, names, strays, with_parents=not deletes)
            if backend.stopped:
                outcome.findings.extend(self.unfinished(store, names))
        self.mark_leaked_snapshots()
        return outcome

    def is_ready(self, volume: Volume) -> bool:
        """Work on a snapshot changes the files of its volume."""
        snapshots = self.snapshots.all(volume.id)
        idle = self.backend.stopped or all(
            s.status == "available" or s.status.startswith("error") for s in snapshots
        )
        if volume.settled and idle:
            return wanted(self.only, volume.id)
        self.outcome.skipped.update(Volume=1, Snapshot=len(snapshots))
        return False

    def named(self, uuid: str) -> Volume | None:
        """Return the volume whose data has this ID in its name."""
        if volume := self.volumes.get(uuid):
            return volume
        # At its end, a migration renames the copy before it changes the row.
        volume = self.renamed.get(uuid)
        return volume if volume and not volume.settled else None

    def list_strays(self, store: Store, names: Template) -> Table[Stray]:
        """Return the names that belong to no row, by their ID."""
        strays: Table[Stray] = Table(BY_ID)
        elsewhere: Table[str] = Table(str)
        self.listed = Table(str)
        for name in store.names():
            if not (uuid := names.id(name)):
                continue
            if not (volume := self.named(uuid)):
                if wanted(self.only, uuid):
                    strays.append(Stray(uuid, name))
            elif volume.settled and not name.endswith(DELETED):
                if not (self.backend.owns(volume) and store.holds(volume)):
                    elsewhere.append(volume.id)
                elif not name.endswith(".info"):
                    self.listed.append(volume.id)
        if elsewhere:
            self.outcome.elsewhere[store.location] = elsewhere
        return strays

    def unfinished(self, store: Store, names: Template) -> Iterator[Finding]:
        """The work may have succeeded after the dump, so such a volume can be in use. It may have no host yet."""
        volumes = (
            v
            for v in self.volumes
            if not v.settled and wanted(self.only, v.id)
            if v.backend(self.backend.all) in (None, self.backend.name)
        )
        found = read_all(lambda v: store.read(names.name(v.name_id)), volumes)
        for volume, data in found:
            name = names.name(volume.name_id)
            about = Finding("Unfinished", "Volume", volume.id, name, store.location)
            if isinstance(data, Unreadable):
                why = f"a read in {store.location} fails: {data.reason}"
                yield about._replace(problem=UNREADABLE, detail=why)
            elif data:
                state = "migrating" if volume.moves else volume.status
                yield about._replace(detail=state, actual=data.size)

    def compare(self, store: Store, names: Template, volumes: Iterable[Volume]) -> None:
        found = read_all(lambda v: store.read(names.name(v.name_id)), volumes)
        for volume, data in found:
            snapshots = self.snapshots.all(volume.id)
            about = Finding(
                "",
                "Volume",
                volume.id,
                names.name(volume.name_id),
                store.location,
                attached=volume.status not in ("available", "awaiting-transfer"),
                encrypted=bool(volume.encrypted),
                version=hash((volume, *snapshots)),
            )
            if isinstance(data, Unreadable):
                why = f"a read in {store.location} fails: {data.reason}"
                failed = about._replace(problem=UNREADABLE, detail=why)
                self.outcome.findings.append(failed)
                continue
            self.outcome.findings.extend(
                self.of_snapshots(store, about, snapshots, data)
            )
            self.outcome.findings.extend(self.of_volume(store, about, volume, data))

    def of_volume(
        self, store: Store, about: Finding, volume: Volume, data: Data | None
    ) -> Iterator[Finding]:
        snapshots = self.snapshots.all(volume.id) if data and data.lacks else []
        if any(s.status != "available" for s in snapshots):
            # The deletion of the failed snapshot repairs the files.
            self.outcome.skipped["Volume"] += 1
            return
        self.outcome.compared["Volume"] += 1
        self.outcome.expected[store.location] += 1
        if data is None and self.listed.has(volume.id):
            # Only that file says which overlay is active.
            yield about._replace(problem="Incomplete", detail=about.name + ".info")
        elif data is None:
            yield about._replace(problem="Missing")
        elif data.lacks:
            yield about._replace(problem="Incomplete", detail=data.lacks)
        elif not fits(data.size, volume.size, store.rounding):
            yield about._replace(
                problem="WrongSize",
                paths=(data.path,),
                detail=data.format,
                expected=volume.size,
                actual=data.size,
            )

    def of_snapshots(
        self, store: Store, of: Finding, snapshots: list[Snapshot], data: Data | None
    ) -> Iterator[Finding]:
        stored = dict(data.snapshots) if data else {}
        if not snapshots and not stored:
            return
        about = of._replace(kind="Snapshot", volume=of.id)
        for snapshot in snapshots:
            name = self.snapshot_names.name(snapshot.id)
            exists, size = name in stored, stored.pop(name, None)
            if snapshot.status != "available":
                self.outcome.skipped["Snapshot"] += 1
                continue
            self.outcome.compared["Snapshot"] += 1
            own = about._replace(id=snapshot.id, name=name)
            if not exists:
                yield own._replace(problem="Missing")
            elif size is not None and not fits(size, snapshot.size, store.rounding):
                yield own._replace(
                    problem="WrongSize", expected=snapshot.size, actual=size
                )
        # Those of clones and backups have other names.
        for name in stored:
            if uuid := self.snapshot_names.id(name):
                paths = (store.path(of.name),)
                yield about._replace(problem="Unknown", id=uuid, name=name, paths=paths)

    def explain(
        self,
        store: Store,
        names: Template,
        strays: Table[Stray],
        with_parents: bool,
    ) -> None:
        """Data is a leak only if its row is deleted. Other data is forgotten, or that of another Cinder."""
        leaked = rows.deleted(self.query, "volumes", "_name_id", strays)

        def judge(group: list[Stray]) -> Finding | None:
            uuid = group[0].id
            name, files = names.name(uuid), sorted(stray.name for stray in group)
            about = Finding("Leaked", "Volume", uuid, name, store.location)
            if all(f.endswith(DELETED) for f in files):
                if not (with_parents and leaked.has(uuid)):
                    return None
                for file in files:
                    if (detail := store.detail(file)) or not store.has_clones(file):
                        path = store.path(file)
                        return about._replace(name=file, paths=(path,), detail=detail)
                return None
            paths = tuple(store.path(f) for f in files if not f.endswith(DELETED))
            # A migration after the backup of the database can give a volume its first name again.
            if self.renamed.has(uuid):
                return about._replace(problem="Unknown", detail="other-name")
            about = about._replace(paths=paths, detail=store.detail(name))
            if leaked.has(uuid):
                return about
            data = store.read(name)
            if data and name == uuid and GLANCE_SNAPSHOT in data.snapshots:
                return None
            size = data.size if data else 0
            return about._replace(problem="Unknown", actual=size)

        for group, finding in read_all(judge, strays.groups()):
            if isinstance(finding, Unreadable):
                why = f"a read in {store.location} fails: {finding.reason}"
                failed = Finding(UNREADABLE, "Volume", group[0].id, detail=why)
                self.outcome.findings.append(failed)
            elif finding:
                self.outcome.findings.append(finding)

    def mark_leaked_snapshots(self) -> None:
        findings = self.outcome.findings
        strays = (f for f in findings if (f.problem, f.kind) == ("Unknown", "Snapshot"))
        leaked = rows.deleted(self.query, "snapshots", "NULL", Table(BY_ID, strays))
        if leaked:
            self.outcome.findings = table_of(
                f._replace(problem="Leaked") if leaked.has(f.id) else f
                for f in findings
            )
