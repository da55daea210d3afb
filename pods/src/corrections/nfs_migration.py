# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Keeps the file of a volume that has moved to NFS, and records its format.

The driver gives the copy the name of the original, and Cinder then deletes the original. With this
guard, the copy keeps its own name if that name is taken, as when two backends reach one directory.
"""

from __future__ import annotations

import os
from typing import Any

from . import _nfs as nfs
from ._correction import NFS, Correction
from ._patch import Patch, Proceed, load, need
from ._refusals import GIB, missing_guard, refusal


def name_is_taken(driver: Any, copy: Any, volume_id: str) -> bool:
    name = load("oslo_config.cfg").CONF.volume_name_template % volume_id
    return os.path.lexists(nfs.beside(driver, copy, name))


def keep_both_files(
    proceed: Proceed, self: Any, *, volume: Any, new_volume: Any
) -> Any:
    path = self.local_path(new_volume)
    has_raw_length = os.path.isfile(path) and os.path.getsize(path) == volume.size * GIB
    if has_raw_length and not new_volume.encryption_key_id:
        # Cinder has written raw data, also on a backend with qcow2 volumes.
        # Which of the two records survives the migration depends on the role of the user.
        nfs.record_plain_file(volume, nfs.RAW)
        nfs.record_plain_file(new_volume, nfs.RAW)
    if name_is_taken(self, new_volume, volume.id):
        # The copy of an attached volume keeps its own name.
        return proceed(original_volume_status="in-use")
    return proceed()


def apply(patch: Patch) -> None:
    need(load("cinder.objects.volume").Volume, "admin_metadata_update")
    need(patch.model, "update_migrated_volume", "original_volume_status")


def refuse_without(patch: Patch) -> None:
    """Refuse when the source connects to the copy. Only the destination sees that the name is taken."""

    def initialize_connection(proceed: Proceed, self: Any, volume: Any) -> Any:
        role, _, source = (volume.migration_status or "").partition(":")
        if role == "target" and name_is_taken(self, volume, source):
            text = f"the migration of volume {source} is refused"
            raise refusal(f"{text}: {missing_guard(patch)}")
        return proceed()

    patch.wrap(patch.driver, initialize_connection, like=patch.model)


CORRECTION = Correction(apply, refuse_without, driver=NFS)
