# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Keeps the end of a volume, its snapshots and its key.

Cinder trusts the size in a row, which is too small after a restore of the database. The RBD driver
deletes an image with its snapshots before it writes a new one. And a key is deleted with the first row
that names it, although the copy of a migration and a snapshot have the key of their volume.
"""

from __future__ import annotations

import contextlib
import os
from typing import Any

from ._correction import API, BACKUP, VOLUME, Correction
from ._database import sql
from ._patch import Patch, Proceed, extension, load, need
from ._refusals import (
    GIB,
    Operation,
    Request,
    add_check,
    enforce,
    missing_guard,
    on_nfs,
    refusal,
)
from ._states import LOG

# A row in one of these states is the one that gives the key up. A new clone changes its key.
KEY_USERS = """SELECT id FROM {} WHERE encryption_key_id = :key AND deleted + 0 = 0
AND status NOT IN ('deleting', 'creating') LIMIT 1"""


def rbd() -> Any:
    return load("cinder.volume.drivers.rbd")


def delete_encryption_key(proceed: Proceed, *, encryption_key_id: str) -> None:
    for table in "volumes", "snapshots", "backups":
        if users := sql(KEY_USERS.format(table), key=encryption_key_id):
            LOG.info("a key stays, because %s in %s needs it", users[0][0], table)
            return
    proceed()


def image_length(driver: Any, volume: Any) -> int:
    with rbd().RBDVolumeProxy(driver, volume.name, read_only=True) as image:
        return int(image.size())


def file_length(path: str, encrypted: bool) -> int:
    """Only the qcow2 file of an encrypted volume is copied as it is. No guest can write its header."""
    if encrypted:
        with open(path, "rb") as file:
            header = file.read(32)
        if header.startswith(b"QFI\xfb"):
            return int.from_bytes(header[24:32], "big")
    return os.path.getsize(path)


def stored_length(driver: Any, volume: Any) -> int:
    """Return the bytes of a volume on Ceph or NFS. Other storage, and missing data, give 0."""
    if isinstance(driver, rbd().RBDDriver):
        with contextlib.suppress(driver.rbd.ImageNotFound):
            return image_length(driver, volume)
    elif on_nfs(volume) and hasattr(driver, "_get_mount_point_for_share"):
        with contextlib.suppress(FileNotFoundError):
            path = driver.local_path(volume)
            return file_length(path, bool(volume.encryption_key_id))
    return 0


def is_longer(driver: Any, request: Request) -> str | None:
    """Headers add less than one GiB."""
    gib, size = stored_length(driver, request.volume) // GIB, request.volume.size
    if gib > size:
        return f"its data is longer than its size of {size} GiB; extend it to {gib} GiB first"
    return None


def unless_longer(proceed: Proceed, driver: Any, request: Request) -> Any:
    if text := is_longer(driver, request):
        raise refusal(f"volume {request.volume.id} is not copied: {text}")
    return proceed()


def _migrate_volume_generic(proceed: Proceed, self: Any, *, volume: Any) -> Any:
    return unless_longer(proceed, self.driver, Request(Operation.MIGRATE, volume))


def initialize_connection(proceed: Proceed, self: Any, *, volume: Any) -> Any:
    """A server gets all data, but the backup service goes by the row."""
    if volume.status not in ("backing-up", "restoring-backup"):
        return proceed()
    return unless_longer(proceed, self.driver, Request(Operation.BACKUP, volume))


def _resize(proceed: Proceed, self: Any, volume: Any, **more: Any) -> None:
    if image_length(self, volume) < (more.get("size") or int(volume.size) * GIB):
        proceed()


def loses_snapshots(driver: Any, request: Request) -> str | None:
    """A restored database may lack their rows. Clones and backups do not need their snapshots on this image."""
    with (
        contextlib.suppress(driver.rbd.ImageNotFound),
        rbd().RBDVolumeProxy(driver, request.volume.name, read_only=True) as image,
    ):
        if any(map(belongs_to_a_user, image.list_snaps())):
            return "Ceph would lose its snapshots; delete them first"
    return None


def belongs_to_a_user(snapshot: dict[str, Any]) -> bool:
    """The namespace is not 0 for a snapshot in the trash, or for one of a mirror."""
    name = snapshot["name"]
    internal = name.startswith("backup.") or name.endswith(".clone_snap")
    return not internal and not snapshot.get("namespace")


def _copy_image_to_volume(proceed: Proceed, self: Any, *, volume: Any) -> Any:
    """A new volume has no earlier status."""
    if not volume.previous_status:
        return proceed()
    return enforce(proceed, self, Request(Operation.REIMAGE, volume))


def apply(patch: Patch) -> None:
    patch.wrap(load("cinder.volume.volume_utils"), delete_encryption_key)
    if patch.service != VOLUME:
        return
    need(rbd(), "RBDVolumeProxy", "read_only")
    patch.wrap(rbd().RBDDriver, _resize)
    patch.wrap(rbd().RBDDriver, _copy_image_to_volume)
    any_driver = load("cinder.volume.driver").BaseVD
    add_check(patch, any_driver, is_longer, Operation.REIMAGE, Operation.RESTORE)
    add_check(patch, rbd().RBDDriver, loses_snapshots, Operation.REIMAGE)
    manager = extension("volume_manager")
    patch.wrap(manager, _migrate_volume_generic)
    patch.wrap(manager, initialize_connection)


def refuse_without(patch: Patch) -> None:
    def refuse(proceed: Proceed, self: Any) -> None:
        raise refusal(missing_guard(patch))

    def delete(proceed: Proceed, self: Any, context: Any, volume: Any) -> Any:
        if volume.encryption_key_id and not volume.use_quota:
            raise refusal(missing_guard(patch))
        return proceed()

    if patch.service == API:
        patch.wrap(extension("volume_api_class"), delete)
    elif patch.service == VOLUME:
        patch.wrap(rbd().RBDDriver, refuse, name="extend_volume")
        for method in "copy_image_to_volume", "copy_image_to_encrypted_volume":
            patch.wrap(rbd().RBDDriver, _copy_image_to_volume, name=method)
        why = missing_guard(patch)
        add_check(patch, rbd().RBDDriver, lambda *_: why, Operation.REIMAGE)


CORRECTION = Correction(apply, refuse_without, services=(API, VOLUME, BACKUP))
