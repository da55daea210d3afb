# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Keeps the data of an NFS volume if the server is full or does not answer.

NFS reports a failed write only when the file is synced or closed, and qemu-img ignores that error.
Cinder empties NAME.info before it writes the file, and takes a file that it cannot read for absent.
It also removes a merged overlay while NAME.info or another overlay still names it.
"""

from __future__ import annotations

import contextlib
import functools
import json
import os
from collections.abc import Iterator
from contextvars import ContextVar
from typing import Any

from . import _nfs as nfs
from ._correction import NFS, Correction
from ._patch import Patch, Proceed, load, need, setting
from ._refusals import COPIES, Operation, Request, attached, refusing, volume_of

# The files that the current deletion of a snapshot removes at its end.
OBSOLETE: ContextVar[list[str] | None] = ContextVar("obsolete", default=None)


@contextlib.contextmanager
def checked_writes(path: str, flags: int = 0) -> Iterator[None]:
    """Raise the error of a write by another process. The kernel reports it to each open descriptor."""
    descriptor = os.open(path, os.O_RDONLY | flags, 0o660)
    try:
        yield
        # A long wait within this process would stop all its green threads.
        load("oslo_concurrency.processutils").execute("sync", path)
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def check_conversion(proceed: Proceed, source: str, dest: str) -> Any:
    if not os.path.isabs(dest) or dest.startswith("/dev/"):
        return proceed()
    with checked_writes(dest, os.O_CREAT):
        return proceed()


def check_rebase(proceed: Proceed, self: Any, image: str) -> Any:
    with checked_writes(image):
        return proceed()


def read_info_or_fail(proceed: Proceed, self: Any, info_path: str) -> Any:
    return proceed(empty_if_missing=False) if nfs.exists(info_path) else proceed()


def overwrite(path: str, text: bytes) -> None:
    """Replace a JSON text. The file keeps its owner, and a shorter text needs no free space."""
    with open(path, "r+b") as file:
        length = file.seek(0, os.SEEK_END)
        # Spaces leave the old text valid. If they fit, the new text does too.
        for data in b" " * (len(text) - length), text.ljust(length):
            file.write(data)
            file.flush()
            os.fsync(file.fileno())
            file.seek(0)


def write_info_safely(
    proceed: Proceed, self: Any, info_path: str, snap_info: dict[str, str]
) -> None:
    # Cinder refuses a text without this key.
    if "active" in snap_info and nfs.exists(info_path):
        overwrite(info_path, json.dumps(snap_info, indent=1, sort_keys=True).encode())
        return
    new = info_path + ".new"
    try:
        proceed(info_path=new)
        with open(new, "rb") as file:
            os.fsync(file.fileno())
        os.replace(new, info_path)
    finally:
        with contextlib.suppress(OSError):
            os.remove(new)


def postpone_removal(proceed: Proceed, self: Any, path: str) -> None:
    obsolete = OBSOLETE.get()
    if obsolete is None:
        proceed()
    else:
        obsolete.append(path)


def clear_old_errors(driver: Any, volume: Any) -> None:
    """The kernel reports the errors of a failed merge to the next one, which writes that data again."""
    for name in {volume.name, *nfs.read_info(driver, volume).values()}:
        path = nfs.beside(driver, volume, name)
        with contextlib.suppress(OSError), open(path, "rb") as file:
            os.fsync(file.fileno())


def has_left_chain(driver: Any, snapshot: Any) -> bool:
    """Tell whether an earlier deletion has merged and unlinked an overlay that NAME.info still lists."""
    files = nfs.read_info(driver, snapshot.volume)
    if snapshot.id not in files or files[snapshot.id] == files["active"]:
        return False
    return files[snapshot.id] not in nfs.chain(driver, snapshot.volume)


def remove_files_last(proceed: Proceed, self: Any, snapshot: Any) -> Any:
    volume = volume_of(snapshot)
    if volume and volume.provider_location and not attached(volume):
        clear_old_errors(self, volume)
        if has_left_chain(self, snapshot):
            proceed = functools.partial(self._delete_stale_snapshot, snapshot)
    obsolete: list[str] = []
    with setting(OBSOLETE, obsolete):
        result = proceed()
    for path in obsolete:
        self._delete(path)
    return result


def apply(patch: Patch) -> None:
    need(patch.model, "_get_backing_chain_for_path", "volume", "path")
    need(patch.model, "_delete_stale_snapshot", "snapshot")


def at_risk(driver: Any, request: Request) -> bool:
    if request.operation == Operation.CLONE:
        return nfs.inherits(driver, "create_cloned_volume")
    deleted = request.volume.status == "deleting"
    return not deleted and nfs.has_overlay(driver, request.volume)


CORRECTION = Correction(
    apply, refusing(at_risk, Operation.DELETE_SNAPSHOT, *COPIES), driver=NFS
)
