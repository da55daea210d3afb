# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""What Ceph and NFS have in common."""

from __future__ import annotations

import os
import re
import sqlite3
from collections.abc import Callable, Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple, Protocol, TypeVar

from .findings import AuditError
from .rows import Volume
from .table import batches

GIB = 1 << 30
# An encrypted volume can have its LUKS header in addition to its size.
HEADER = 16 << 20
UUID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
# The number of simultaneous reads, and of the items that a thread takes at once.
THREADS, BATCH = 8, 50

Item = TypeVar("Item")
Value = TypeVar("Value")


class Data(NamedTuple):
    """An image, or the files of a volume."""

    # The bytes that a server sees.
    size: int
    # The size of each snapshot by its name; None if the storage does not keep it.
    snapshots: Mapping[str, int | None]
    path: str
    format: str = ""
    # A file that the volume needs, and that does not exist.
    lacks: str = ""


class Unreadable(NamedTuple):
    """A failed read says nothing about the data."""

    reason: str


class Template:
    """A name in which %s stands for an ID."""

    def __init__(self, text: str, suffixes: str = "") -> None:
        """suffixes is a regular expression for what may follow the name."""
        self.text = text
        before, _, after = map(re.escape, text.partition("%s"))
        self._pattern = re.compile(f"{before}({UUID}){after}(?:{suffixes})?")

    def name(self, uuid: str) -> str:
        return self.text.replace("%s", uuid)

    def id(self, name: str) -> str | None:
        match = self._pattern.fullmatch(name)
        return match[1] if match else None


class Store(Protocol):
    """A Ceph pool or an NFS export with volumes."""

    # The store in a message.
    location: str
    # What can follow the name of a volume, as a regular expression.
    suffixes: str
    # The bytes that the data may have less than its row says.
    rounding: int

    def holds(self, volume: Volume) -> bool:
        """Tell whether Cinder looks here for a volume of the backend."""

    def names(self) -> Iterable[str]: ...

    def path(self, name: str) -> str: ...

    def detail(self, name: str) -> str:
        """Return "half-deleted" if the deletion of this data has begun, or else nothing."""

    def read(self, name: str) -> Data | None:
        """Return None only if the storage has answered that the volume does not exist."""

    def has_clones(self, name: str) -> bool: ...


def fits(size: int, gib: int, rounding: int) -> bool:
    return gib * GIB - rounding <= size <= gib * GIB + HEADER


def reason(error: Exception) -> str:
    """Return the cause without the name of the object, so that equal causes can be counted."""
    number = getattr(error, "errno", None)
    return os.strerror(abs(number)) if number else type(error).__name__


def read_all(
    read: Callable[[Item], Value], items: Iterable[Item]
) -> Iterator[tuple[Item, Value | Unreadable]]:
    """Yield each item with its result, in their order. An AuditError or a failed Table ends all reads."""

    def attempt(item: Item) -> Value | Unreadable:
        try:
            return read(item)
        except (AuditError, sqlite3.Error):
            raise
        except Exception as error:  # noqa: BLE001 - one damaged object must not hide the others
            return Unreadable(reason(error))

    def read_batch(batch: list[Item]) -> list[tuple[Item, Value | Unreadable]]:
        return [(item, attempt(item)) for item in batch]

    with ThreadPoolExecutor(THREADS) as threads:
        # map would take all items at once.
        for page in batches(batches(items, BATCH), THREADS):
            for results in list(threads.map(read_batch, page)):
                yield from results
