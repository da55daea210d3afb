# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Keeps Cinder from treating a qcow2 file on NFS as the raw data of its volume.

Backups, restores and migrations open the active file and copy its bytes. That is right only for a
plain raw file. With this guard, a backup reads a temporary raw clone, and the others are refused.
"""

from __future__ import annotations

import os
from contextvars import ContextVar
from typing import Any

from . import _nfs as nfs
from ._correction import NFS, Correction
from ._nfs import QCOW2, RAW
from ._patch import Patch, Proceed, load, need, setting
from ._refusals import (
    GIB,
    Operation,
    Request,
    attached,
    on_nfs,
    refusal,
    refuse,
    refusing,
    volume_of,
)

# The methods that Cinder's driver runs for an operation. They know overlays; a vendor's may not.
KNOW_OVERLAYS = {
    Operation.CLONE: ("_create_cloned_volume",),
    Operation.BACKUP: ("_create_cloned_volume",),
    Operation.EXTEND: ("extend_volume",),
    Operation.UPLOAD: ("copy_volume_to_image", "_copy_volume_to_image"),
}
OVERWRITING = (Operation.RESTORE, Operation.REIMAGE)

FOR_BACKUP: ContextVar[bool] = ContextVar("for_backup", default=False)
# Says that the current clone has reached the code of Cinder's driver.
CLONED_BY_CINDER: ContextVar[bool] = ContextVar("cloned_by_cinder", default=False)


def is_image(driver: Any, volume: Any) -> bool:
    """Tell whether the bytes of the active file are not the data of the volume.

    Cinder copies the only file of an encrypted volume as it is, so that does not count.
    """
    if nfs.has_overlay(driver, volume):
        return True
    if volume.encryption_key_id or not volume.provider_location:
        return False
    header = nfs.looks_like_qcow2(driver.local_path(volume))
    return header and nfs.base_format(driver, volume) != RAW


def overwrites_overlay(driver: Any, request: Request) -> str | None:
    volume = request.volume
    if nfs.has_overlay(driver, volume):
        return "it has or has had a snapshot on NFS; use a new volume"
    if volume.encryption_key_id and 0 < request.size < volume.size:
        return "an encrypted volume on NFS needs a backup of the same size"
    return None


def is_encrypted_image(driver: Any, volume: Any) -> bool:
    encrypted = bool(volume.encryption_key_id)
    return encrypted and nfs.looks_like_qcow2(driver.local_path(volume))


def migrates_image(driver: Any, request: Request) -> str | None:
    volume = request.volume
    if is_image(driver, volume):
        return "it is a qcow2 file on NFS; back it up, and restore it into a new volume"
    # Cinder copies only as many bytes as the volume has. luks-length does not cover a qcow2 file.
    path = driver.local_path(volume)
    if is_encrypted_image(driver, volume) and os.path.getsize(path) > volume.size * GIB:
        return (
            "its encrypted file is longer than the volume; back it up, and restore it"
        )
    return None


def may_miss_data(driver: Any) -> str:
    return (
        f"{type(driver).__name__} may miss the data that was written after a snapshot; "
        "delete the snapshots while the volume is detached"
    )


def unknown_code(driver: Any, request: Request) -> str | None:
    methods = KNOW_OVERLAYS[request.operation]
    if nfs.has_overlay(driver, request.volume) and not nfs.inherits(driver, *methods):
        return may_miss_data(driver)
    return None


def clones_encrypted(driver: Any, request: Request) -> str | None:
    """The temporary clone for a backup gets no key."""
    volume = request.volume
    if not volume.encryption_key_id:
        return None
    generic = nfs.inherits(driver, "create_cloned_volume", "_create_cloned_volume")
    if nfs.has_overlay(driver, volume) or (attached(volume) and generic):
        return "an encrypted volume on NFS must be detached and have no snapshot"
    return None


def require_cinders_clone(proceed: Proceed, self: Any, *, src_vref: Any) -> Any:
    """A vendor's method may call that of Cinder, or copy the base alone. Only the call shows which."""
    has_overlay = volume_of(src_vref) and nfs.has_overlay(self, src_vref)
    with setting(CLONED_BY_CINDER, False):
        update = proceed()
        if has_overlay and not CLONED_BY_CINDER.get():
            raise refusal(may_miss_data(self))
    return update


def note_cinders_clone(proceed: Proceed, self: Any) -> Any:
    CLONED_BY_CINDER.set(True)
    return proceed()


def keep_encrypted_image_on_nfs(
    proceed: Proceed, self: Any, *, src_vol: Any, dest_vol: Any
) -> Any:
    """An encrypted volume is copied as a qcow2 file, which only another NFS backend can use.

    To change the encryption, Cinder would take that file for an empty disk, and format it.
    """
    if is_encrypted_image(self, src_vol) and not (
        on_nfs(dest_vol) and dest_vol.encryption_key_id == src_vol.encryption_key_id
    ):
        raise refusal(f"volume {src_vol.id} can move only to NFS, with its encryption")
    return proceed()


def check_backup_source(proceed: Proceed, self: Any, volume: Any) -> Any:
    """Check the file that the backup service is about to read."""
    if volume.status != "backing-up" or attached(volume):
        return proceed()
    # A clone has a temporary overlay while it holds Cinder's lock of the volume.
    locks = load("cinder.coordination").COORDINATOR
    with locks.get_lock(f"{self.driver_prefix}-{volume.id}"):
        if is_image(self, volume):
            raise refusal(f"the backup would read the qcow2 file of volume {volume.id}")
        return proceed()


def awaits_overlay(driver: Any, volume: Any) -> bool:
    """A snapshot that was requested before a backup can start after it."""
    if volume.encryption_key_id or not nfs.has_snapshots(driver):
        return False
    snapshots = load("cinder.objects").SnapshotList
    rows = snapshots.get_all_for_volume(volume.obj_context, volume.id)
    return any(snapshot.status == "creating" for snapshot in rows)


def back_up_raw_clone(proceed: Proceed, self: Any, context: Any, backup: Any) -> Any:
    """Back up a temporary clone, as Cinder does for an attached volume."""
    with setting(FOR_BACKUP, True):
        device, is_snapshot = proceed()
        is_source = not is_snapshot and device.id == backup.volume_id
        if not (is_source and (awaits_overlay(self, device) or is_image(self, device))):
            return device, is_snapshot
        clone = self._create_temp_cloned_volume(context, device, status="backing-up")
    # The backup service deletes this volume at the end.
    backup.temp_volume_id = clone.id
    backup.save()
    return clone, False


def make_backup_copy_raw(
    proceed: Proceed, source: str, dest: str, out_format: str
) -> Any:
    """Make the copy for a backup raw, also on a backend with qcow2 volumes."""
    if FOR_BACKUP.get() and out_format == QCOW2:
        return proceed(out_format=RAW)
    return proceed()


def apply(patch: Patch) -> None:
    need(load("cinder.coordination").COORDINATOR, "get_lock")
    need(patch.model, "_create_temp_cloned_volume", "status")
    refuse(patch, overwrites_overlay, *OVERWRITING)
    refuse(patch, migrates_image, Operation.MIGRATE)
    refuse(patch, unknown_code, *KNOW_OVERLAYS)
    refuse(patch, clones_encrypted, Operation.BACKUP)


def at_risk(driver: Any, request: Request) -> bool:
    if request.operation in (Operation.BACKUP, Operation.MIGRATE):
        return is_image(driver, request.volume)
    if request.operation in OVERWRITING:
        return nfs.has_overlay(driver, request.volume)
    own_clone = request.operation == Operation.CLONE and not nfs.inherits(
        driver, "create_cloned_volume"
    )
    if own_clone and nfs.has_overlay(driver, request.volume):
        return True
    return unknown_code(driver, request) is not None


CORRECTION = Correction(
    apply,
    refusing(at_risk, Operation.MIGRATE, *OVERWRITING, *KNOW_OVERLAYS),
    driver=NFS,
)
