# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Writes known bytes into a volume of the test, and compares a volume with them.

It opens one volume by its name. It lists nothing, and creates nothing.
"""

from __future__ import annotations

import contextlib
import hashlib
import importlib
import os
import secrets
from collections.abc import Iterator
from typing import Any, Protocol

from check_volumes import REQUEST_TIMEOUT, Failure, Object

MIB, SIZE = 2**20, 2**30
BLOCK = 4 * MIB
# Offsets and lengths. The pieces are at both ends, and across the border of two objects of Ceph.
FIRST = ((0, MIB), (SIZE // 2 - 70001, MIB), (SIZE - MIB, MIB))
# The second backup has a change within old data, new data, and zeros in place of old data.
CHANGED, ZEROED = ((4099, 513), (SIZE // 4 + 1, MIB)), (SIZE // 2, MIB)


class Volume(Protocol):
    """The methods of an image of Ceph that the test needs."""

    def size(self) -> int: ...
    def read(self, offset: int, length: int) -> bytes: ...
    def write(self, data: bytes, offset: int) -> int: ...
    def flush(self) -> None: ...


class File:
    """A volume on NFS."""

    def __init__(self, descriptor: int) -> None:
        self.descriptor = descriptor

    def size(self) -> int:
        return os.fstat(self.descriptor).st_size

    def read(self, offset: int, length: int) -> bytes:
        data = b""
        while more := os.pread(self.descriptor, length - len(data), offset + len(data)):
            data += more
        return data

    def write(self, data: bytes, offset: int) -> int:
        return os.pwrite(self.descriptor, data, offset)

    def flush(self) -> None:
        os.fsync(self.descriptor)


@contextlib.contextmanager
def open_file(folders: list[str], name: str, read_only: bool) -> Iterator[Volume]:
    flags = (os.O_RDONLY if read_only else os.O_RDWR) | os.O_NOFOLLOW
    paths = [os.path.join(folder, name) for folder in folders]
    descriptor = os.open(next(filter(os.path.lexists, paths), paths[0]), flags)
    try:
        yield File(descriptor)
    finally:
        os.close(descriptor)


@contextlib.contextmanager
def open_image(ceph: Object, name: str, read_only: bool) -> Iterator[Volume]:
    rados: Any = importlib.import_module("rados")
    rbd: Any = importlib.import_module("rbd")
    # By default the client waits for ever.
    limits = {
        f"{option}_timeout": str(4 * REQUEST_TIMEOUT)
        for option in ("client_mount", "rados_mon_op", "rados_osd_op")
    }
    try:
        with (
            rados.Rados(
                rados_id=ceph["rbd_user"],
                clustername=ceph["rbd_cluster_name"],
                conffile=ceph["rbd_ceph_conf"],
                conf=limits,
            ) as cluster,
            cluster.open_ioctx(ceph["rbd_pool"]) as pool,
            rbd.Image(pool, name, read_only=read_only) as image,
        ):
            yield image
    except (rados.Error, rbd.Error) as error:
        raise OSError(str(error)) from error


@contextlib.contextmanager
def open_volume(store: Object, name: str, read_only: bool) -> Iterator[Volume]:
    """store has the folders of an NFS backend, or the options of a Ceph backend."""
    opened = (
        open_image(store["ceph"], name, read_only)
        if "ceph" in store
        else open_file(store["folders"], name, read_only)
    )
    try:
        with opened as volume:
            yield volume
    except OSError as error:
        verb = "read" if read_only else "write to"
        raise Failure(f"the test cannot {verb} {name}: {error}", final=True) from error


class Content:
    """The bytes of the volume. They differ in each run, so the data of an earlier run does not pass."""

    def __init__(self) -> None:
        self.seed = secrets.token_bytes(16)
        self.pieces: list[tuple[int, bytes]] = []

    def random(self, offset: int, length: int) -> tuple[int, bytes]:
        return offset, hashlib.shake_128(self.seed + b"%d" % offset).digest(length)

    def write_first(self, volume: Volume) -> None:
        self.write(volume, [self.random(*piece) for piece in FIRST])

    def write_changes(self, volume: Volume) -> None:
        zeros = ZEROED[0], bytes(ZEROED[1])
        self.write(volume, [*(self.random(*piece) for piece in CHANGED), zeros])

    def write(self, volume: Volume, pieces: list[tuple[int, bytes]]) -> None:
        for offset, data in pieces:
            if volume.write(data, offset) != len(data):
                raise OSError("the storage has taken only a part of the data")
        volume.flush()
        self.pieces += pieces

    def block(self, start: int) -> bytearray:
        block = bytearray(BLOCK)
        for offset, data in self.pieces:
            first, end = max(offset, start), min(offset + len(data), start + BLOCK)
            if first < end:
                block[first - start : end - start] = data[first - offset : end - offset]
        return block

    def difference(self, volume: Volume) -> str:
        """Compare all bytes, also those that the test has not written."""
        if volume.size() != SIZE:
            return f"has {volume.size()} bytes instead of {SIZE}"
        for start in range(0, SIZE, BLOCK):
            found, expected = volume.read(start, BLOCK), self.block(start)
            if found != expected:
                same = len(os.path.commonprefix([found, bytes(expected)]))
                return f"has wrong data from byte {start + same}"
        return ""
