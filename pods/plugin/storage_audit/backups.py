# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Compares backups with their images on Ceph, or with their files on NFS.

Targets can share a storage, so the data of a backup of another target is no stray.
"""

from __future__ import annotations

import json
import os
import re
from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import chain, filterfalse
from typing import NamedTuple

from . import rows
from .ceph import Pool
from .findings import UNREADABLE, Finding, Only, Outcome, wanted
from .nfs import Export
from .rows import Backup, Query, Target
from .storage import UUID, Data, Unreadable, fits, read_all
from .table import BY_ID, Table, batches

CEPH = "cinder.backup.drivers.ceph.CephBackupDriver"
NFS = "cinder.backup.drivers.nfs.NFSBackupDriver"

# These names do not follow the templates. The groups are the IDs of the volume and of the backup.
IMAGE = re.compile(rf"volume-({UUID})\.backup\.(?:base|({UUID}))")
PREFIX = re.compile(rf"volume_({UUID})_\d+_backup_({UUID})")
# An incremental backup on Ceph is such a snapshot of the image of its full backup.
SNAPSHOT = re.compile(rf"backup\.({UUID})\.snap\..+")
FILE = re.compile(r"(.+)(-\d{5,}|_metadata|_sha256file)")
# The entries of a folder that a thread holds. One folder can have all backups.
ENTRIES = 500


def comparable(
    backups: Iterable[Backup], driver: str, only: Only, outcome: Outcome
) -> Iterator[Backup]:
    for backup in backups:
        if backup.status not in ("available", "restoring"):
            outcome.skipped["Backup"] += 1
        elif not driver.startswith(backup.driver or ""):
            why = f"the driver {backup.driver} has made them"
            outcome.unchecked["Backup", why] += 1
        elif wanted(only, backup.volume_id):
            yield backup


def about(backup: Backup, problem: str, name: str, location: str) -> Finding:
    return Finding(
        problem,
        "Backup",
        backup.id,
        name,
        location,
        volume=backup.volume_id,
        version=hash(backup),
    )


def add_strays(query: Query, strays: Table[Finding], outcome: Outcome) -> None:
    """A row without a driver is a failed import, whose data may belong to another Cinder."""
    if not strays:
        return
    deleted = rows.read(query, "backups", "service", deleted=1)
    leaked = Table(
        str, (uuid for uuid, driver in deleted if driver and strays.has(uuid))
    )
    for stray in strays:
        problem = "Leaked" if leaked.has(stray.id) else "Unknown"
        outcome.findings.append(stray._replace(problem=problem))


def recorded_image(backup: Backup) -> str | None:
    try:
        return str(json.loads(backup.metadata or "")["base"])
    except (ValueError, KeyError, TypeError):
        return None


def images_of(backup: Backup) -> list[str]:
    """Return the names under which a restore looks for a backup."""
    if name := recorded_image(backup):
        return [name]
    return [f"volume-{backup.volume_id}.backup.{end}" for end in (backup.id, "base")]


def other_pool(name: str | None) -> str:
    return f"they are in Ceph pool {name}"


def check_ceph(query: Query, pool: Pool, target: Target, only: Only) -> Outcome:
    outcome, backups = Outcome(), Table(BY_ID, rows.backups(query))
    listed = Table(str, pool.names())

    def image(backup: Backup) -> str:
        names = images_of(backup)
        return next(filter(listed.has, names), names[0])

    by_image = Table(image)
    for backup in comparable(filter(target.has, backups), CEPH, only, outcome):
        if backup.container in (None, pool.name):
            by_image.append(backup)
        else:
            outcome.unchecked["Backup", other_pool(backup.container)] += 1

    strays: Table[Finding] = Table(BY_ID)
    stray = Finding("", "Backup", "", location=pool.location)
    images = ((image(group[0]), group) for group in by_image.groups())
    for (name, group), data in read_all(lambda pair: pool.read(pair[0]), images):
        if isinstance(data, Unreadable):
            why = f"a read in {pool.location} fails: {data.reason}"
            outcome.findings.extend(
                about(backup, UNREADABLE, name, pool.location)._replace(detail=why)
                for backup in group
            )
            continue
        sizes = {}
        for snapshot, size in data.snapshots.items() if data else ():
            if not (match := SNAPSHOT.fullmatch(snapshot)):
                continue
            sizes[match[1]] = size
            if not backups.has(match[1]):
                strays.append(
                    stray._replace(
                        id=match[1],
                        name=f"{name}@{snapshot}",
                        paths=(f"{pool.path(name)}@{snapshot}",),
                        volume=group[0].volume_id,
                    )
                )
        for backup in group:
            outcome.compared["Backup"] += 1
            outcome.expected[pool.location] += 1
            outcome.findings.extend(
                of_image(pool, backup, name, data, sizes.get(backup.id))
            )

    used = Table(str, (name for backup in backups for name in images_of(backup)))
    for name in filterfalse(used.has, listed):
        if (match := IMAGE.fullmatch(name)) and wanted(only, match[1]):
            found = stray._replace(id=match[2] or match[1], volume=match[1])
            paths, detail = (pool.path(name),), pool.detail(name)
            strays.append(found._replace(name=name, paths=paths, detail=detail))
    add_strays(query, strays, outcome)
    return outcome


def of_image(
    pool: Pool, backup: Backup, name: str, data: Data | None, size: int | None
) -> Iterator[Finding]:
    """size is that of the backup's snapshot. A backup that records its image always has one."""
    if data is None or (size is None and recorded_image(backup)):
        yield about(backup, "Missing", name, pool.location)
        return
    if size is None and not name.endswith(".base"):
        size = data.size
    if size is not None and not fits(size, backup.size, pool.rounding):
        wrong = about(backup, "WrongSize", name, pool.location)
        yield wrong._replace(expected=backup.size, actual=size)


class Files(NamedTuple):
    """The files of one backup."""

    # The path with which their names begin.
    prefix: str
    chunks: int = 0
    has_metadata: bool = False


class Failure(NamedTuple):
    folder: str
    reason: str


class Tree:
    """The backups in the folders of an export. A user can choose the folder of a backup."""

    def __init__(self, folders: Iterable[str]) -> None:
        self.files: Table[Files] = Table(lambda files: files.prefix)
        self.unreadable: Table[Failure] = Table(lambda failure: failure.folder)
        self._seen: Table[str] = Table(str)
        self._next: Table[str] = Table(str)
        for path in folders:
            self._visit(path)
        while level := self._next:
            self._next = Table(str)
            for path, failure in read_all(self._read, level):
                if failure:
                    self.unreadable.append(Failure(path, failure.reason))

    def _visit(self, path: str) -> None:
        if not self._seen.has(path):
            self._seen.append(path)
            self._next.append(path)

    def _read(self, path: str) -> None:
        try:
            entries = os.scandir(path)
        except FileNotFoundError:
            return
        with entries:
            for batch in batches(entries, ENTRIES):
                self._add(batch)

    def _add(self, entries: list[os.DirEntry[str]]) -> None:
        chunks: Counter[str] = Counter()
        with_metadata = set()
        for entry in entries:
            if entry.is_dir(follow_symlinks=False):
                # Servers show their own snapshots in hidden folders.
                if not entry.name.startswith(".") and entry.name != "lost+found":
                    self._visit(entry.path)
            elif match := FILE.fullmatch(entry.path):
                chunks[match[1]] += match[2].startswith("-")
                if match[2] == "_metadata":
                    with_metadata.add(match[1])
        for prefix, number in chunks.items():
            known = self.files.get(prefix) or Files(prefix)
            has_metadata = known.has_metadata or prefix in with_metadata
            self.files.replace(Files(prefix, known.chunks + number, has_metadata))


def check_nfs(query: Query, export: Export, target: Target, only: Only) -> Outcome:
    outcome, backups = Outcome(), Table(BY_ID, rows.backups(query))
    # Without the export itself, nothing counts as missing.
    next(export.names(), None)

    def prefix_of(b: Backup) -> str:
        return os.path.normpath(f"{export.folder}/{b.container or ''}/{b.metadata}")

    def folder_of(b: Backup) -> str:
        return os.path.dirname(prefix_of(b))

    by_folder = Table(
        folder_of, comparable(filter(target.has, backups), NFS, only, outcome)
    )
    tree = Tree(chain([os.path.normpath(export.folder)], map(folder_of, by_folder)))

    for backup in by_folder:
        prefix = prefix_of(backup)
        name = os.path.relpath(prefix, export.folder)
        finding = about(backup, "Missing", name, export.location)
        if failure := tree.unreadable.get(os.path.dirname(prefix)):
            why = f"a read in {export.location} fails: {failure.reason}"
            outcome.findings.append(finding._replace(problem=UNREADABLE, detail=why))
            continue
        outcome.compared["Backup"] += 1
        outcome.expected[export.location] += 1
        files, expected = tree.files.get(prefix), backup.objects or 0
        if files is None:
            outcome.findings.append(finding)
        elif not files.has_metadata or files.chunks < expected:
            lacks = f"{expected - files.chunks} of its {expected} chunks"
            if files.chunks >= expected:
                lacks = os.path.basename(prefix) + "_metadata"
            incomplete = finding._replace(problem="Incomplete", detail=lacks)
            outcome.findings.append(incomplete)
    for failure in tree.unreadable:
        if only is None and not by_folder.has(failure.folder):
            why = f"a read in {export.location} fails: {failure.reason}"
            outcome.unchecked["Folder", why] += 1

    strays: Table[Finding] = Table(BY_ID)
    for prefix, _, _ in tree.files:
        if tree.unreadable.has(os.path.dirname(prefix)):
            continue
        match = PREFIX.fullmatch(os.path.basename(prefix))
        if match and not backups.has(match[2]) and wanted(only, match[1]):
            name = os.path.relpath(prefix, export.folder)
            strays.append(
                Finding(
                    "", "Backup", match[2], name, export.location, (prefix,), match[1]
                )
            )
    add_strays(query, strays, outcome)
    return outcome
