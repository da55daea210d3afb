# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Remove a file of an attached NFS volume only when the server has merged it.

Cinder asks Nova for the merge, and waits until the progress of the snapshot is 90%. The temporary
snapshot of a backup still has that value from its creation, so Cinder removes the volume's data at once.
Nova also reports success if QEMU's job has failed, for example on a full export.
"""

from __future__ import annotations

from typing import Any

from . import _nfs as nfs
from ._correction import Correction
from ._patch import Patch, Proceed, need
from ._refusals import Operation, Request, attached, refusal, refuse_at_risk


def chain(driver: Any, volume: Any) -> list[str]:
    """Return the files that the volume consists of, from the active one down."""
    files = driver._get_backing_chain_for_path(volume, nfs.active_path(driver, volume))
    return [file["filename"] for file in files]


def _nova_assisted_vol_snap_delete(
    proceed: Proceed, self: Any, context: Any, snapshot: Any, delete_info: Any
) -> None:
    # The active file takes the data of the file below it. Any other file is merged downwards.
    if delete_info["merge_target_file"]:
        obsolete = delete_info["file_to_merge"]
    else:
        obsolete = chain(self, snapshot.volume)[1]
    snapshot.update({"status": "deleting", "progress": "0%"})
    snapshot.save()
    proceed()
    if obsolete in chain(self, snapshot.volume):
        raise refusal(f"the server has not merged the file {obsolete}, so it stays")


def apply(patch: Patch) -> None:
    generic = nfs.generic_driver()
    need(generic, "_get_backing_chain_for_path", "volume", "path")
    patch.wrap(patch.driver, _nova_assisted_vol_snap_delete, like=generic)


def at_risk(driver: Any, request: Request) -> bool:
    if not attached(request.volume):
        return False
    if request.operation == Operation.BACKUP:
        return nfs.inherits(driver, "create_cloned_volume", "_create_cloned_volume")
    return nfs.has_overlay(driver, request.volume)


def refuse_without(patch: Patch) -> None:
    refuse_at_risk(patch, at_risk, Operation.BACKUP, Operation.DELETE_SNAPSHOT)


CORRECTION = Correction(apply, refuse_without, driver=nfs.NFS)
