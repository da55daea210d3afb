# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Makes a restore give the bytes of the backup and keep the size of the volume, or refuses it before it writes.

Cinder empties the file of an NFS volume, so it ends after the last data. A restore from Ceph can
shrink an image to the size of the backup. For a new volume Cinder skips empty blocks, which is wrong
if an incremental backup has emptied them, and which misplaces later data of a backup on Ceph.

Cinder also builds an incremental backup on a parent that it could not restore into the same volume.
"""

from __future__ import annotations

import os
from typing import Any

from ._backups import is_usable, make_full
from ._correction import BACKUP, Correction
from ._database import sql, utc_now
from ._patch import Patch, Proceed, extension, load, need
from ._refusals import (
    GIB,
    Operation,
    Request,
    add_check,
    explain,
    missing_guard,
    on_nfs,
    read_volume,
    reason,
    refusal,
)
from ._restorable import (
    backup_driver,
    chain_of,
    from_ceph,
    has_data,
    has_key,
    need_driver,
    obstacle,
    read_backup,
)
from ._states import LOG

# A key in the metadata of a backup on Ceph. Without it, data that starts like qcow2 may be such a file.
FORMAT_KEY = "data_format"
# The owner can remove that key, so a row has the same mark. Only the key is in an exported record.
MARK_RAW = """REPLACE INTO driver_initiator_data (initiator, namespace, `key`, created_at, updated_at)
VALUES (:id, 'cinder-operator.raw-backups', 'backups', :now, :now)"""
IS_RAW = "SELECT 1 FROM driver_initiator_data WHERE initiator = :id AND namespace = 'cinder-operator.raw-backups'"


def may_skip_zeros(backup: Any) -> bool:
    """Before Cinder 29, skipping empty blocks damages an incremental backup or one on Ceph."""
    major = load("cinder.version").version_string().partition(".")[0]
    fixed = major.isdecimal() and int(major) >= 29
    return fixed or not (backup.parent_id or from_ceph())


def is_file(volume_file: Any) -> bool:
    path = getattr(volume_file, "name", None)
    return isinstance(path, str) and os.path.isfile(path)


def starts_as_image(volume_file: Any, gib: int) -> bool:
    """Tell whether a volume starts with the header of a qcow2 file of this size."""
    header = b""
    if hasattr(volume_file, "rbd_image"):
        header = volume_file.rbd_image.read(0, 32)
    elif hasattr(volume_file, "name"):
        with open(volume_file.name, "rb") as file:
            header = file.read(32)
    size = int.from_bytes(header[24:32], "big")
    return header.startswith(b"QFI\xfb") and size == gib * GIB


def backup(proceed: Proceed, self: Any, backup: Any, volume_file: Any) -> Any:
    """Mark raw data that starts like an image. Ceph gives each backup the length of its volume."""
    raw = (
        not is_file(volume_file)
        or os.path.getsize(volume_file.name) == backup.size * GIB
    )
    if raw and starts_as_image(volume_file, backup.size):
        sql(MARK_RAW, id=backup.id, now=utc_now())
        backup.metadata = dict(backup.metadata) | {FORMAT_KEY: "raw"}
        backup.save()
    return proceed()


def may_hold_image(driver: Any, backup: Any, volume: Any) -> bool:
    """Tell whether a backup can have a qcow2 file in place of its data, as those without nfs-qcow2 do."""
    if from_ceph():
        marked = backup.metadata.get(FORMAT_KEY) == "raw" or sql(IS_RAW, id=backup.id)
        return not marked and volume.admin_metadata.get("format") == "qcow2"
    full = chain_of(backup)[-1]
    entries = driver._read_metadata(full)["objects"]
    length = sum(part["length"] for entry in entries for part in entry.values())
    return bool(length != full.size * GIB)


def fail(backup: Any, why: str) -> Exception:
    """Show the owner why a restore has failed. The column has room for 255 characters."""
    backup.fail_reason = why[:255]
    backup.save()
    return refusal(why)


def accept_image(backup: Any, volume: Any) -> None:
    """Fail the restore of a qcow2 file, unless the volume was such a file too."""
    if volume.admin_metadata.get("format") != "qcow2" or volume.size != backup.size:
        raise fail(
            backup,
            f"the backup contains a qcow2 file; restore it into a new volume of {backup.size} GiB "
            "on the NFS backend that it came from",
        )


def restore(
    proceed: Proceed,
    self: Any,
    backup: Any,
    volume_id: str,
    volume_file: Any,
    volume_is_new: bool,
) -> None:
    volume = read_volume(self.context, volume_id)
    size = volume.size * GIB
    if volume.encryption_key_id and is_file(volume_file):
        # The backup is the whole file, which has its own length.
        proceed(volume_is_new=False)
        return
    doubtful = may_hold_image(self, backup, volume)
    proceed(volume_is_new=volume_is_new and not doubtful and may_skip_zeros(backup))
    if doubtful and starts_as_image(volume_file, backup.size):
        accept_image(backup, volume)
    elif is_file(volume_file):
        volume_file.truncate(size)
        if volume.admin_metadata.get("format") == "qcow2":
            volume.admin_metadata_update({"format": "raw", "base_format": "raw"}, False)
    elif hasattr(volume_file, "rbd_image") and volume_file.rbd_image.size() < size:
        volume_file.rbd_image.resize(size)


def unless_deleted(proceed: Proceed, self: Any, backup: Any) -> None:
    """The end of another restore lets the owner delete the backup. Ceph then returns other data."""
    proceed()
    if not is_usable(backup.id):
        raise refusal(f"the backup {backup.id} was deleted or reset during its restore")


def does_not_fit(manager: Any, request: Request) -> str | None:
    backup = read_backup(request.backup_id)
    if not manager._is_our_backup(backup):
        return "the backup is on a target of another type; ask the administrator"
    return obstacle(lambda: manager.service(backup.obj_context), backup, request.volume)


def _run_restore(
    proceed: Proceed, self: Any, context: Any, backup: Any, volume: Any
) -> None:
    request = Request(Operation.RESTORE, volume, backup.size, backup_id=backup.id)
    if why := reason(self, request):
        raise fail(backup, why)
    if not has_data(self.service(context), backup):
        why = "the target lacks data of the backup; ask the administrator"
        raise fail(backup, explain(request, why))
    if not has_key(context, backup):
        why = "the key manager does not give you the key of the backup"
        raise fail(backup, explain(request, why))
    proceed()


def on_a_good_parent(proceed: Proceed, self: Any, backup: Any) -> Any:
    """The API can accept an incremental backup and the deletion of its parent at the same moment."""
    if backup.parent_id and not can_build_on_parent(self, backup):
        make_full(self.context, backup)
    updates = proceed()
    if backup.parent_id and not is_usable(backup.parent_id):
        raise refusal(f"the parent of the backup {backup.id} was deleted meanwhile")
    return updates


def can_build_on_parent(driver: Any, backup: Any) -> bool:
    if not is_usable(backup.parent_id):
        return False
    parent = read_backup(backup.parent_id)
    volume = read_volume(driver.context, backup.volume_id)
    if parent.service != backup.service or parent.size < backup.size:
        return False
    try:
        return not obstacle(lambda: driver, parent, volume) and has_data(driver, parent)
    except Exception:  # noqa: BLE001 - a full backup needs no other one
        LOG.exception("cannot read the backups before %s", backup.id)
        return False


def apply(patch: Patch) -> None:
    need(load("cinder.objects.volume").Volume, "admin_metadata_update")
    need(load("cinder.version"), "version_string")
    need_driver()
    base = load("cinder.backup.driver").BackupDriver
    patch.wrap(backup_driver(), restore, like=base)
    patch.wrap(backup_driver(), unless_deleted, like=base, name="restore")
    if from_ceph():
        patch.wrap(backup_driver(), backup, like=base)
    else:
        patch.wrap(backup_driver(), on_a_good_parent, like=base, name="backup")
    manager = extension("backup_manager")
    need(manager, "_is_our_backup", "backup")
    add_check(patch, manager, does_not_fit, Operation.RESTORE)
    patch.wrap(manager, _run_restore)


def refuse_without(patch: Patch) -> None:
    """The restore of an unencrypted backup into an existing volume of its size stays possible."""
    text = "use an empty volume of the backup's size; " + missing_guard(patch)

    def loses_size(_: Any, request: Request) -> str | None:
        larger = request.volume.size > request.size
        return text if larger and (on_nfs(request.volume) or from_ceph()) else None

    def is_encrypted(_: Any, request: Request) -> str | None:
        subjects = request.volume, read_backup(request.backup_id)
        encrypted = any(subject.encryption_key_id for subject in subjects)
        return missing_guard(patch) if encrypted else None

    def restore_backup(
        proceed: Proceed, self: Any, *, backup: Any, volume_id: str, **arguments: Any
    ) -> Any:
        volume = read_volume(backup.obj_context, volume_id)
        request = Request(Operation.RESTORE, volume, backup.size, backup_id=backup.id)
        why = reason(self, request)
        skips_wrongly = on_nfs(volume) or backup.parent_id or from_ceph()
        if arguments.get("volume_is_new") and skips_wrongly:
            why = f"the restore into a new volume is refused: {text}"
        if not why:
            return proceed()
        volume.status = "error_restoring"
        volume.save()
        backup.status = "available"
        raise fail(backup, why)

    manager = extension("backup_manager")
    add_check(patch, manager, loses_size, Operation.RESTORE)
    add_check(patch, manager, is_encrypted, Operation.RESTORE)
    patch.wrap(manager, restore_backup)


CORRECTION = Correction(apply, refuse_without, services=(BACKUP,))
