# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Remove a file of an attached NFS volume only when the server has merged it.

Cinder asks Nova for the merge, and waits until the progress of the snapshot is 90%. The temporary
snapshot of a backup still has that value from its creation, so Cinder removes the volume's data at once.
Nova also reports success if QEMU's job has failed, for example on a full export. If Cinder is killed
during the merge, its next attempt merges or removes another file, which the volume or a snapshot needs.
"""

from __future__ import annotations

from typing import Any

from . import _nfs as nfs
from ._correction import NFS, Correction
from ._patch import Patch, Proceed, need
from ._refusals import Operation, Request, attached, refusal, refusing, volume_of


def await_merge(
    proceed: Proceed, self: Any, context: Any, snapshot: Any, delete_info: Any
) -> None:
    # The active file takes the data of the file below it. Any other file is merged downwards.
    if delete_info["merge_target_file"]:
        obsolete = delete_info["file_to_merge"]
    else:
        obsolete = nfs.chain(self, snapshot.volume)[1]
    snapshot.update({"status": "deleting", "progress": "0%"})
    # The driver has no use for this column. It tells the next attempt what this one has begun.
    snapshot.provider_location = obsolete
    snapshot.save()
    proceed()
    if obsolete in nfs.chain(self, snapshot.volume):
        raise refusal(f"the server has not merged the file {obsolete}, so it stays")


def finish_merged_deletion(proceed: Proceed, self: Any, snapshot: Any) -> Any:
    """Finish a deletion whose merge is complete."""
    volume = volume_of(snapshot)
    obsolete = snapshot.provider_location if volume else None
    if not obsolete or not obsolete.startswith(volume.name):
        return proceed()
    path = nfs.beside(self, volume, obsolete)
    if not nfs.exists(path) or obsolete in nfs.chain(self, volume):
        return proceed()
    files = nfs.read_info(self, volume)
    if merged := files.pop(snapshot.id, None):
        files = {key: merged if f == obsolete else f for key, f in files.items()}
        self._write_info_file(self.local_path(volume) + ".info", files)
    return self._delete(path)


def apply(patch: Patch) -> None:
    need(patch.model, "_get_backing_chain_for_path", "volume", "path")
    need(patch.model, "_write_info_file", "info_path", "snap_info")
    need(patch.model, "_delete", "path")


def at_risk(driver: Any, request: Request) -> bool:
    if not attached(request.volume):
        return False
    if request.operation == Operation.BACKUP:
        return nfs.inherits(driver, "create_cloned_volume", "_create_cloned_volume")
    return nfs.has_overlay(driver, request.volume)


CORRECTION = Correction(
    apply,
    refusing(at_risk, Operation.BACKUP, Operation.DELETE_SNAPSHOT),
    driver=NFS,
)
