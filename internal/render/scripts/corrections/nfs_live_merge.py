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
from ._refusals import Operation, Request, attached, refusal, refusing


def _nova_assisted_vol_snap_delete(
    proceed: Proceed, self: Any, context: Any, snapshot: Any, delete_info: Any
) -> None:
    # The active file takes the data of the file below it. Any other file is merged downwards.
    if delete_info["merge_target_file"]:
        obsolete = delete_info["file_to_merge"]
    else:
        obsolete = nfs.chain(self, snapshot.volume)[1]
    snapshot.update({"status": "deleting", "progress": "0%"})
    snapshot.save()
    proceed()
    if obsolete in nfs.chain(self, snapshot.volume):
        raise refusal(f"the server has not merged the file {obsolete}, so it stays")


def apply(patch: Patch) -> None:
    need(patch.model, "_get_backing_chain_for_path", "volume", "path")
    patch.wrap_driver(_nova_assisted_vol_snap_delete)


def at_risk(driver: Any, request: Request) -> bool:
    if not attached(request.volume):
        return False
    if request.operation == Operation.BACKUP:
        return nfs.inherits(driver, "create_cloned_volume", "_create_cloned_volume")
    return nfs.has_overlay(driver, request.volume)


CORRECTION = Correction(
    apply,
    refusing(at_risk, Operation.BACKUP, Operation.DELETE_SNAPSHOT),
    driver=nfs.NFS,
)
