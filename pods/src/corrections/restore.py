# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Makes a restore give the bytes of the backup, and keep the size of the volume.

Cinder empties the file of an NFS volume, so it ends after the last data. A restore from Ceph can
shrink an image to the size of the backup. For a new volume Cinder skips empty blocks, which is wrong
if an incremental backup has emptied them, and which misplaces later data of a backup on Ceph.
"""

from __future__ import annotations

import os
from typing import Any

from ._correction import BACKUP, Correction
from ._patch import Patch, Proceed, extension, load, load_class, need
from ._refusals import (
    GIB,
    Operation,
    Request,
    add_check,
    missing_guard,
    on_nfs,
    read_volume,
    reason,
    refusal,
)

# A key in the metadata of a backup on Ceph. Without it, data that starts like qcow2 may be such a file.
FORMAT_KEY = "data_format"


def backup_driver() -> Any:
    # This module registers the option.
    load("cinder.backup.manager")
    return load_class(load("oslo_config.cfg").CONF.backup_driver)


def driver_is(name: str) -> bool:
    return any(base.__name__ == name for base in backup_driver().__mro__)


def from_ceph() -> bool:
    return driver_is("CephBackupDriver")


def in_chunks() -> bool:
    """The drivers for NFS, S3 and Swift keep a list of the chunks of each backup."""
    return driver_is("ChunkedBackupDriver")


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
        backup.metadata = dict(backup.metadata) | {FORMAT_KEY: "raw"}
        backup.save()
    return proceed()


def may_hold_image(driver: Any, backup: Any, volume: Any) -> bool:
    """Tell whether a backup can have a qcow2 file in place of its data, as those without nfs-qcow2 do."""
    if from_ceph():
        marked = backup.metadata.get(FORMAT_KEY) == "raw"
        return not marked and volume.admin_metadata.get("format") == "qcow2"
    if not in_chunks():
        return False
    while backup.parent_id:
        backup = backup.get_by_id(driver.context, backup.parent_id)
    entries = driver._read_metadata(backup)["objects"]
    length = sum(part["length"] for entry in entries for part in entry.values())
    return bool(length != backup.size * GIB)


def accept_image(backup: Any, volume: Any) -> None:
    """Fail the restore of a qcow2 file, unless the volume was such a file too."""
    if volume.admin_metadata.get("format") != "qcow2" or volume.size != backup.size:
        backup.fail_reason = (
            f"the backup contains a qcow2 file; restore it into a new volume of {backup.size} GiB "
            "on the NFS backend that it came from"
        )
        backup.save()
        raise refusal(backup.fail_reason)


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


def apply(patch: Patch) -> None:
    need(load("cinder.objects.volume").Volume, "admin_metadata_update")
    need(load("cinder.version"), "version_string")
    if in_chunks():
        need(backup_driver(), "_read_metadata", "backup")
    base = load("cinder.backup.driver").BackupDriver
    patch.wrap(backup_driver(), restore, like=base)
    if from_ceph():
        patch.wrap(backup_driver(), backup, like=base)


def refuse_without(patch: Patch) -> None:
    """A restore into an existing volume of the backup's size stays possible."""
    text = "use an empty volume of the backup's size; " + missing_guard(patch)

    def loses_size(_: Any, request: Request) -> str | None:
        larger = request.volume.size > request.size
        return text if larger and (on_nfs(request.volume) or from_ceph()) else None

    def restore_backup(
        proceed: Proceed, self: Any, *, backup: Any, volume_id: str, **arguments: Any
    ) -> Any:
        volume = read_volume(backup.obj_context, volume_id)
        why = reason(self, Request(Operation.RESTORE, volume, backup.size))
        skips_wrongly = on_nfs(volume) or backup.parent_id or from_ceph()
        if arguments.get("volume_is_new") and skips_wrongly:
            why = f"the restore into a new volume is refused: {text}"
        if not why:
            return proceed()
        volume.status = "error_restoring"
        volume.save()
        backup.status, backup.fail_reason = "available", why[:255]
        backup.save()
        raise refusal(why)

    manager = extension("backup_manager")
    add_check(patch, manager, loses_size, Operation.RESTORE)
    patch.wrap(manager, restore_backup)


CORRECTION = Correction(apply, refuse_without, services=(BACKUP,))
