# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Ends a backup for which the volume service cannot provide the data.

The backup service does not wait for that answer. So the backup would stay in creating, and its volume
in backing-up. With this correction the backup gets the status error, with the reason.
"""

from __future__ import annotations

from typing import Any

from ._correction import Correction
from ._patch import Patch, Proceed, load, need
from ._refusals import read_volume


def release_source(context: Any, backup: Any) -> None:
    if backup.snapshot_id:
        snapshot = load("cinder.objects").Snapshot.get_by_id(
            context, backup.snapshot_id
        )
        snapshot.update_single_status_where("available", "backing-up")
    else:
        volume = read_volume(context, backup.volume_id)
        volume.update_single_status_where(volume.previous_status, "backing-up")


def get_backup_device(proceed: Proceed, self: Any, context: Any, backup: Any) -> Any:
    try:
        return proceed()
    except Exception as error:
        try:
            release_source(context, backup)
        finally:
            # The column has room for 255 characters.
            text = (str(error) or type(error).__name__)[:255]
            load("cinder.volume.volume_utils").update_backup_error(backup, text)
        raise


def apply(patch: Patch) -> None:
    need(load("cinder.volume.volume_utils"), "update_backup_error", "backup", "err")
    need(load("cinder.objects.volume").Volume, "update_single_status_where")
    base = load("cinder.volume.driver").BaseVD
    patch.wrap(patch.driver, get_backup_device, like=base)


CORRECTION = Correction(apply, driver="BaseVD")
