# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Reverts an NFS volume by replacing its overlay with an empty one.

Cinder's driver has no revert, and the general one writes raw data over the overlay. This revert runs
under Cinder's lock of the volume. It happens completely, or changes nothing.
"""

from __future__ import annotations

import contextlib
import os
from typing import Any

from . import _nfs as nfs
from ._correction import NFS, Correction
from ._patch import Patch, Proceed, need
from ._refusals import Operation, Request, attached, refusal, refuse, refusing


def replace_overlay(driver: Any, volume: Any, snapshot: Any) -> None:
    files = nfs.read_info(driver, volume)
    if files.get(snapshot.id) != files["active"]:
        raise refusal(f"snapshot {snapshot.id} is not the newest one of its volume")
    overlay = nfs.active_path(driver, volume)
    backing = driver._qemu_img_info(overlay, volume.name).backing_file
    empty = overlay + ".new"
    try:
        driver._do_create_snapshot(snapshot, backing, empty)
        os.replace(empty, overlay)
    finally:
        with contextlib.suppress(FileNotFoundError):
            os.remove(empty)


def revert_overlay(
    proceed: Proceed, self: Any, context: Any, volume: Any, snapshot: Any
) -> None:
    """A driver that has a revert of its own keeps it."""
    try:
        proceed()
    except NotImplementedError:
        if not nfs.has_overlay(self, volume):
            raise
        replace_overlay(self, volume, snapshot)


def skip_temporary_snapshot(proceed: Proceed, self: Any) -> bool:
    """2025.1 would first make another snapshot, which would then be the newest one."""
    return not nfs.has_snapshots(self) and bool(proceed())


def in_use(driver: Any, request: Request) -> str | None:
    """The API looks only at the status, which an administrator can reset."""
    if attached(request.volume) and nfs.has_overlay(driver, request.volume):
        return "it is attached; detach it first"
    return None


def apply(patch: Patch) -> None:
    need(patch.model, "_qemu_img_info", "path", "volume_name")
    need(
        patch.model,
        "_do_create_snapshot",
        "snapshot",
        "backing_filename",
        "new_snap_path",
    )
    refuse(patch, in_use, Operation.REVERT)


def at_risk(driver: Any, request: Request) -> bool:
    return nfs.has_overlay(driver, request.volume)


CORRECTION = Correction(apply, refusing(at_risk, Operation.REVERT), driver=NFS)
