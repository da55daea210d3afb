# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Reads the files of an NFS export. corrections/_nfs.py explains the files of a volume."""

from __future__ import annotations

import hashlib
import json
import os
import struct
from collections.abc import Iterator
from typing import NamedTuple

from .findings import AuditError
from .rows import Volume
from .storage import GIB, UUID, Data, reason

# The start of a qcow2 file: magic, version, offset and length of its link, cluster bits, size.
QCOW2 = struct.Struct(">4sIQIIQ")
QCOW2_MAGIC = b"QFI\xfb"
MAX_LINK = 1023


class Header(NamedTuple):
    size: int
    # The file below this one; empty if there is none.
    link: str


def read_header(path: str) -> Header | None:
    """Return None for a file that is no qcow2 file."""
    with open(path, "rb", buffering=0) as file:
        start = file.read(QCOW2.size)
        if len(start) < QCOW2.size or not start.startswith(QCOW2_MAGIC):
            return None
        _, _, offset, length, _, size = QCOW2.unpack(start)
        link = os.pread(file.fileno(), min(length, MAX_LINK), offset) if offset else b""
    return Header(size, os.path.basename(os.fsdecode(link)))


class Export:
    """Implements storage.Store."""

    suffixes = rf"\.info|\.{UUID}(?:\.new)?"
    rounding = 0

    def __init__(self, base: str, export: str) -> None:
        self.export, self.location = export, "NFS export " + export
        digest = hashlib.md5(export.encode(), usedforsecurity=False).hexdigest()
        self.folder = os.path.join(base, digest)

    def holds(self, volume: Volume) -> bool:
        return volume.location == self.export

    def names(self) -> Iterator[str]:
        try:
            with os.scandir(self.folder) as entries:
                yield from (entry.name for entry in entries)
        except OSError as error:
            raise AuditError(f"cannot read {self.location}: {reason(error)}") from error

    def path(self, name: str) -> str:
        return os.path.join(self.folder, os.path.basename(name))

    def detail(self, name: str) -> str:
        """A file is deleted in one step."""
        return ""

    def has_clones(self, name: str) -> bool:
        """A clone on NFS is a copy."""
        return False

    def read(self, name: str) -> Data | None:
        files = self._read_info(name)
        active = files.pop("active", name)
        snapshots = {uuid: None for uuid, file in files.items() if self._exists(file)}
        path = self.path(active)
        try:
            length = os.stat(path).st_size
        except FileNotFoundError:
            if active == name or not (snapshots or self._exists(name)):
                return None
            return Data(0, snapshots, path, lacks=active)
        # A guest can write any header into a raw base, but cannot change its length.
        is_raw = active == name and length % GIB == 0
        header = None if is_raw else read_header(path)
        if header is None:
            return Data(length, snapshots, path, "raw")
        lacks = "" if active == name else self._missing_link(name, header)
        return Data(header.size, snapshots, path, "qcow2", lacks)

    def _read_info(self, name: str) -> dict[str, str]:
        try:
            with open(self.path(name + ".info"), encoding="utf-8") as file:
                return dict(json.load(file))
        except FileNotFoundError:
            return {}

    def _missing_link(self, base: str, header: Header | None) -> str:
        """Follow the overlays down. After a merge into an overlay, a volume has no base."""
        seen = set()
        while header and header.link.startswith(base) and header.link not in seen:
            link = header.link
            seen.add(link)
            if not self._exists(link):
                return link
            header = None if link == base else read_header(self.path(link))
        return ""

    def _exists(self, name: str) -> bool:
        """Unlike os.path.exists, this raises the error of a server that does not answer."""
        try:
            os.stat(self.path(name))
        except FileNotFoundError:
            return False
        return True
