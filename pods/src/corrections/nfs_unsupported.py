# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Tell the API in advance what the NFS driver cannot do.

Cinder accepts these requests, and its driver fails later. An attached volume then has the status
error_extending, for example, and only an administrator can make it usable again.
"""

from __future__ import annotations

import os
from typing import Any

from . import _nfs as nfs
from ._correction import NFS, Correction
from ._patch import Patch, Proceed
from ._refusals import Operation, Request, add_check, attached, refusal

# These methods of Cinder's driver refuse an attached volume. Those of a vendor may accept it.
ONLY_DETACHED = {
    Operation.EXTEND: ("extend_volume",),
    Operation.CLONE: ("create_cloned_volume", "_create_cloned_volume"),
}


def needs_detach(driver: Any, request: Request) -> str | None:
    # Cinder clones an attached volume for its backup, when the status is backing-up.
    in_use = attached(request.volume) and request.volume.status == "in-use"
    if in_use and nfs.inherits(driver, *ONLY_DETACHED[request.operation]):
        return "it is on NFS and attached; detach it first"
    return None


def lacks_snapshots(driver: Any, request: Request) -> str | None:
    if nfs.inherits(driver, "create_snapshot") and not nfs.has_snapshots(driver):
        return "its NFS backend has no snapshots; back it up, or ask the administrator"
    return None


def locked_out(driver: Any, volume: Any) -> str | None:
    """libvirt changes the owner of a file if the export lets root do that."""
    if not volume.provider_location or volume.status == "deleting":
        return None
    for path in nfs.active_path(driver, volume), driver.local_path(volume):
        if not os.access(path, os.R_OK) and os.path.exists(path):
            file = os.stat(path)
            return (
                f"Cinder cannot read its file, which has the user {file.st_uid} and the group {file.st_gid}; "
                "ask the administrator to add that group to spec.supplementalGroups"
            )
    return None


def cannot_read(driver: Any, request: Request) -> str | None:
    if nfs.left_to_array(driver, request):
        return None
    return locked_out(driver, request.volume)


def refuse_unreadable_file(proceed: Proceed, self: Any, volume: Any) -> Any:
    if text := locked_out(self, volume):
        raise refusal(f"volume {volume.id} cannot be attached: {text}")
    return proceed()


def apply(patch: Patch) -> None:
    # The other checks read the file.
    add_check(patch, patch.driver, cannot_read, *Operation, first=True)
    add_check(patch, patch.driver, needs_detach, *ONLY_DETACHED)
    add_check(patch, patch.driver, lacks_snapshots, Operation.SNAPSHOT)


CORRECTION = Correction(apply, driver=NFS)
