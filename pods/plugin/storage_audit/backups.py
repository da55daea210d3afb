# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Compares backups with their images on Ceph, or with their files on NFS."""

from __future__ import annotations

import json
import os
import re
from collections import Counter, defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from . import rows
from .ceph import Pool
from .findings import UNREADABLE, Finding, Only, Outcome, wanted
from .nfs import Export
from .rows import Backup, Query
from .storage import UUID, Data, Unreadable, fits, read_all

CEPH = "cinder.backup.drivers.ceph.CephBackupDriver"
NFS = "cinder.backup.drivers.nfs.NFSBackupDriver"

# These names do not follow the templates. The groups are the IDs of the volume and of the backup.
IMAGE = re.compile(rf"volume-({UUID})\.backup\.(?:base|({UUID}))")
PREFIX = re.compile(rf"volume_({UUID})_\d+_backup_({UUID})")
# An incremental backup on Ceph is such a snapshot of the image of its full backup.
SNAPSHOT = re.compile(rf"backup\.({UUID})\.snap\..+")
FILE = re.compile(r"(.+)(-\d{5,}|_metadata|_sha256file)")


def comparable(
    backups: list[Backup], driver: str, only: Only, outcome: Outcome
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


def add_strays(query: Query, strays: list[Finding], outcome: Outcome) -> None:
    """A row without a driver is a failed import, whose data may belong to another Cinder."""
    if not strays:
        return
    deleted = rows.read(query, "backups", "service", deleted=1)
    leaked = {uuid for uuid, driver in deleted if driver}
    for stray in strays:
        problem = "Leaked" if stray.id in leaked else "Unknown"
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


def check_ceph(query: Query, pool: Pool, only: Only) -> Outcome:
    outcome, backups = Outcome(), rows.backups(query)
    listed = set(pool.names())
    by_image: dict[str, list[Backup]] = defaultdict(list)
    for backup in comparable(backups, CEPH, only, outcome):
        if backup.container in (None, pool.name):
            names = images_of(backup)
            by_image[next((n for n in names if n in listed), names[0])].append(backup)
        else:
            outcome.unchecked["Backup", other_pool(backup.container)] += 1

    live, strays = {backup.id for backup in backups}, []
    stray = Finding("", "Backup", "", location=pool.location)
    for name, data in zip(by_image, read_all(pool.read, list(by_image))):
        if isinstance(data, Unreadable):
            why = f"a read in {pool.location} fails: {data.reason}"
            outcome.findings += (
                about(backup, UNREADABLE, name, pool.location)._replace(detail=why)
                for backup in by_image[name]
            )
            continue
        sizes = {}
        for snapshot, size in data.snapshots.items() if data else ():
            if not (match := SNAPSHOT.fullmatch(snapshot)):
                continue
            sizes[match[1]] = size
            if match[1] not in live:
                strays.append(
                    stray._replace(
                        id=match[1],
                        name=f"{name}@{snapshot}",
                        paths=(f"{pool.path(name)}@{snapshot}",),
                        volume=by_image[name][0].volume_id,
                    )
                )
        for backup in by_image[name]:
            outcome.compared["Backup"] += 1
            outcome.expected[pool.location] += 1
            outcome.findings += of_image(pool, backup, name, data, sizes.get(backup.id))

    for name in sorted(listed - {n for backup in backups for n in images_of(backup)}):
        if (match := IMAGE.fullmatch(name)) and wanted(only, match[1]):
            found = stray._replace(id=match[2] or match[1], volume=match[1])
            strays.append(found._replace(name=name, paths=(pool.path(name),)))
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


class Folder(NamedTuple):
    folders: list[str]
    # By the path of their prefix: the number of chunks of each backup, and those with a list of chunks.
    chunks: Counter[str]
    with_metadata: set[str]


def read_folder(path: str) -> Folder:
    found = Folder([], Counter(), set())
    try:
        entries = os.scandir(path)
    except FileNotFoundError:
        return found
    with entries:
        for entry in entries:
            if entry.is_dir(follow_symlinks=False):
                # Servers show their own snapshots in hidden folders.
                if not entry.name.startswith(".") and entry.name != "lost+found":
                    found.folders.append(entry.path)
            elif match := FILE.fullmatch(entry.path):
                found.chunks[match[1]] += match[2].startswith("-")
                if match[2] == "_metadata":
                    found.with_metadata.add(match[1])
    return found


class Tree:
    """The backups in the folders of an export. A user can choose the folder of a backup."""

    def __init__(self, folders: set[str]) -> None:
        self.chunks: dict[str, int] = {}
        self.with_metadata: set[str] = set()
        self.unreadable: dict[str, str] = {}
        seen: set[str] = set()
        while level := sorted(folders - seen):
            seen.update(level)
            folders = set()
            for path, found in zip(level, read_all(read_folder, level)):
                if isinstance(found, Unreadable):
                    self.unreadable[path] = found.reason
                    continue
                self.chunks.update(found.chunks)
                self.with_metadata |= found.with_metadata
                folders.update(found.folders)


def check_nfs(query: Query, export: Export, only: Only) -> Outcome:
    outcome, backups = Outcome(), rows.backups(query)
    # Without the export itself, nothing counts as missing.
    export.names()
    prefixes = {
        b: os.path.normpath(f"{export.folder}/{b.container or ''}/{b.metadata}")
        for b in comparable(backups, NFS, only, outcome)
    }
    folders = {os.path.dirname(prefix) for prefix in prefixes.values()}
    tree = Tree(folders | {os.path.normpath(export.folder)})

    for backup, prefix in prefixes.items():
        name = os.path.relpath(prefix, export.folder)
        finding = about(backup, "Missing", name, export.location)
        if cause := tree.unreadable.get(os.path.dirname(prefix)):
            why = f"a read in {export.location} fails: {cause}"
            outcome.findings.append(finding._replace(problem=UNREADABLE, detail=why))
            continue
        outcome.compared["Backup"] += 1
        outcome.expected[export.location] += 1
        chunks, expected = tree.chunks.get(prefix), backup.objects or 0
        if chunks is None:
            outcome.findings.append(finding)
        elif prefix not in tree.with_metadata or chunks < expected:
            lacks = f"{expected - chunks} of its {expected} chunks"
            if chunks >= expected:
                lacks = os.path.basename(prefix) + "_metadata"
            incomplete = finding._replace(problem="Incomplete", detail=lacks)
            outcome.findings.append(incomplete)
    if only is None:
        for path in tree.unreadable.keys() - folders:
            why = f"a read in {export.location} fails: {tree.unreadable[path]}"
            outcome.unchecked["Folder", why] += 1

    live, strays = {backup.id for backup in backups}, []
    for prefix in tree.chunks:
        match = PREFIX.fullmatch(os.path.basename(prefix))
        if match and match[2] not in live and wanted(only, match[1]):
            name = os.path.relpath(prefix, export.folder)
            strays.append(
                Finding(
                    "", "Backup", match[2], name, export.location, (prefix,), match[1]
                )
            )
    add_strays(query, strays, outcome)
    return outcome
