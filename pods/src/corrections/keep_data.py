# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Keeps the end of a volume, its snapshots and its key, and the data that a backup needs.

Cinder trusts the size in a row, which is too small after a restore of the database. The RBD driver
deletes an image with its snapshots before it writes a new one. And a key is deleted with the first row
that names it, although the copy of a migration and a snapshot have the key of their volume.

Only the status backing-up protects a volume during its backup, and a detachment resets that status.
Before the deletion of a backup, Cinder looks for its incremental ones only in the caller's project.
"""

from __future__ import annotations

import contextlib
import functools
import os
from collections.abc import Callable
from typing import Any

from ._backups import running_backups
from ._correction import API, BACKUP, VOLUME, Correction
from ._database import sql
from ._patch import Patch, Proceed, extension, load, need
from ._refusals import (
    GIB,
    Operation,
    Request,
    add_check,
    enforce,
    explain,
    missing_guard,
    on_nfs,
    refusal,
)
from ._states import LOG

# A row in one of these states is the one that gives the key up. A new clone changes its key.
KEY_USERS = """SELECT id FROM {} WHERE encryption_key_id = :key AND deleted + 0 = 0
AND status NOT IN ('deleting', 'creating') LIMIT 1"""
CHILDREN = "SELECT id FROM backups WHERE parent_id = :id AND deleted = 0 LIMIT 1"
IN_GROUP = "SELECT id FROM volumes WHERE group_id = :id AND deleted = 0"
# The methods of the API that change or remove the data of a volume, except the restore.
CHANGES = {
    "delete": Operation.DELETE,
    "reimage": Operation.REIMAGE,
    "revert_to_snapshot": Operation.REVERT,
    "_extend": Operation.EXTEND,
    "retype": Operation.RETYPE,
    "migrate_volume": Operation.MIGRATE,
}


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
    """A new volume has no earlier status.

    With disable_sparse, Cinder 29 writes over the old image. That keeps the old data after the end of
    the new one, and needs a module of qemu-img that few images have.
    """
    if not volume.previous_status:
        return proceed()
    replace = functools.partial(proceed, disable_sparse=False)
    return enforce(replace, self, Request(Operation.REIMAGE, volume))


def have_one_key(api: Any, context: Any, *subjects: Any) -> bool:
    """A copy has the key of its source under another ID."""
    ids = {subject.encryption_key_id for subject in subjects}
    if len(ids) == 1 or None in ids:
        return len(ids) == 1
    return len({api.key_manager.get(context, key).get_encoded() for key in ids}) == 1


def reimage(
    proceed: Proceed, self: Any, context: Any, volume: Any, *, image_snap: Any
) -> Any:
    """The image of a server can stand for a snapshot. Cinder copies its bytes, and keeps the volume's key."""
    if not image_snap:
        return proceed()
    if not have_one_key(self, context, image_snap, volume):
        why = "has another encryption than the volume"
    elif image_snap.volume_size > volume.size:
        why = "is larger than the volume"
    else:
        return proceed()
    raise refusal(f"the snapshot of the image {why}; create a volume from the image")


def backup_runs(_: Any, request: Request) -> str | None:
    if request.volume.id and running_backups(request.volume.id):
        return "a backup of it is running; try again after that backup"
    return None


def refuse_during_backup(request: Request) -> None:
    if text := backup_runs(None, request):
        raise refusal(explain(request, text))


def change(operation: Operation) -> Callable[..., Any]:
    def wrapper(proceed: Proceed, self: Any, context: Any, volume: Any) -> Any:
        refuse_during_backup(Request(operation, volume))
        return proceed()

    return wrapper


def restore(proceed: Proceed, self: Any, context: Any, *, volume_id: Any) -> Any:
    if volume_id:
        volume = self.volume_api.get(context, volume_id)
        refuse_during_backup(Request(Operation.RESTORE, volume))
    return proceed()


def delete_group(proceed: Proceed, *, group: Any, delete_volumes: bool) -> Any:
    """Here Cinder does not even look at the status of the volumes."""
    for volume in sql(IN_GROUP, id=group.id) if delete_volumes else ():
        refuse_during_backup(Request(Operation.DELETE, volume))
    return proceed()


def delete_backup(proceed: Proceed, self: Any, context: Any, backup: Any) -> Any:
    """The answer is the one that Cinder gives to the owner."""
    if sql(CHILDREN, id=backup.id):
        context.authorize("backup:delete", target_obj=backup)
        raise load("cinder.exception").InvalidBackup(
            reason="Incremental backups exist for this backup."
        )
    return proceed()


def apply(patch: Patch) -> None:
    patch.wrap(load("cinder.volume.volume_utils"), delete_encryption_key)
    if patch.service == API:
        for method, operation in CHANGES.items():
            patch.wrap(extension("volume_api_class"), change(operation), name=method)
        patch.wrap(extension("volume_api_class"), reimage)
        patch.wrap(extension("backup_api_class"), restore)
        patch.wrap(extension("backup_api_class"), delete_backup, name="delete")
        patch.wrap(load("cinder.group.api").API, delete_group, name="delete")
    elif patch.service == BACKUP:
        # The API can accept a backup and a restore at the same moment.
        add_check(patch, extension("backup_manager"), backup_runs, Operation.RESTORE)
    else:
        correct_volume_service(patch)


def correct_volume_service(patch: Patch) -> None:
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

    def create(proceed: Proceed, *, force: bool, incremental: bool) -> Any:
        if force or incremental:
            raise refusal(missing_guard(patch))
        return proceed()

    if patch.service == API:
        patch.wrap(extension("volume_api_class"), delete)
        patch.wrap(extension("backup_api_class"), create)
    elif patch.service == VOLUME:
        patch.wrap(rbd().RBDDriver, refuse, name="extend_volume")
        for method in "copy_image_to_volume", "copy_image_to_encrypted_volume":
            patch.wrap(rbd().RBDDriver, _copy_image_to_volume, name=method)
        why = missing_guard(patch)
        add_check(patch, rbd().RBDDriver, lambda *_: why, Operation.REIMAGE)


CORRECTION = Correction(apply, refuse_without, services=(API, VOLUME, BACKUP))
