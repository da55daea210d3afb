# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Keeps Cinder's NFS driver from losing the data of volumes that have snapshots.

After a snapshot, the file of a volume is a qcow2 overlay that has only the later
changes. Cinder treats it as the whole volume: it backs up the overlay alone, and writes
raw data over it in a restore or a revert. It reports success each time. An overlay also
stays if a snapshot is deleted while its volume is attached.

Each function in CORRECTIONS replaces the method of the same name, which it gets as its
first argument. sitecustomize.py calls `install`.
"""

from __future__ import annotations

import contextlib
import functools
import os
import re
import sys
from collections.abc import Callable
from types import ModuleType
from typing import Any

# In these states, Cinder itself reads or writes the file of a volume as raw data.
COPYING = ("backing-up", "restoring-backup", "reverting", "downloading")
# The name of an overlay is that of its volume, with the ID of a snapshot.
OVERLAY = re.compile(r"(.+)\.(?:tmp-snap-)?[0-9a-f-]{36}")
GIB = 1 << 30

Method = Callable[..., Any]


def nfs() -> Any:
    return sys.modules["cinder.volume.drivers.nfs"]


def refuse_overlay(self: Any, volume: Any) -> None:
    if self._snapshots_exist(volume):
        raise nfs().exception.InvalidVolume(
            reason=f"volume {volume.id} has or has had a snapshot on NFS, "
            "so this operation would lose data; use a clone of the volume"
        )


def is_raw(self: Any, volume: Any) -> bool:
    """Return whether the driver writes a copy of a volume as a raw file."""
    return not volume.encryption_key_id and not self.configuration.nfs_qcow2_volumes


def record(volume: Any, **metadata: str) -> None:
    with volume.obj_as_admin():
        volume.admin_metadata_update(metadata, False)


def record_format(self: Any, volume: Any) -> None:
    """Record the format of the active file, which 2025.1 does not do for its snapshots."""
    known = volume.get_by_id(volume.obj_context.elevated(), volume.id).admin_metadata
    overlay, recorded = self._snapshots_exist(volume), known.get("format")
    if overlay and recorded == "raw":
        record(volume, format="qcow2", base_format="raw")
    elif not overlay and recorded == "qcow2" and known.get("base_format") == "raw":
        record(volume, format="raw")


def do_setup(original: Method, self: Any, context: Any) -> None:
    """Let Cinder copy and resize an overlay. Its check for images refuses every backing file."""
    inspect = nfs().image_utils.qemu_img_info

    def qemu_img_info(path: str, *args: Any, **kwargs: Any) -> Any:
        overlay = OVERLAY.fullmatch(os.path.basename(path))
        on_export = path.startswith(self.configuration.nfs_mount_point_base)
        if overlay and on_export and not kwargs.get("allow_qcow2_backing_file"):
            # This check accepts only backing files of the same volume.
            return self._qemu_img_info(path, overlay[1])
        return inspect(path, *args, **kwargs)

    nfs().image_utils.qemu_img_info = qemu_img_info
    original(context)


def initialize_connection(
    original: Method, self: Any, volume: Any, *args: Any, **kwargs: Any
) -> Any:
    if volume.status in COPYING and not self._is_volume_attached(volume):
        refuse_overlay(self, volume)
    record_format(self, volume)
    return original(volume, *args, **kwargs)


def extend_volume(original: Method, self: Any, volume: Any, new_size: int) -> Any:
    record_format(self, volume)
    return original(volume, new_size)


def copy_image_to_volume(
    original: Method, self: Any, context: Any, volume: Any, *args: Any, **kwargs: Any
) -> Any:
    refuse_overlay(self, volume)
    return original(context, volume, *args, **kwargs)


def before_volume_copy(
    original: Method, self: Any, context: Any, src_vol: Any, *args: Any, **kwargs: Any
) -> Any:
    """Refuse a migration, which would copy the overlay and delete the volume."""
    refuse_overlay(self, src_vol)
    return original(context, src_vol, *args, **kwargs)


def get_backup_device(original: Method, self: Any, context: Any, backup: Any) -> Any:
    """Back up a temporary clone, as Cinder does for an attached volume. It has all data."""
    volume, is_snapshot = original(context, backup)
    if is_snapshot or not self._snapshots_exist(volume):
        return volume, is_snapshot
    try:
        # The clones of Dell's driver have only the data before the first snapshot.
        if (
            type(self)._create_cloned_volume
            is not nfs().NfsDriver._create_cloned_volume
        ):
            refuse_overlay(self, volume)
        clone = self._create_temp_cloned_volume(context, volume, status="backing-up")
    except Exception as error:
        # No service waits for this answer, so the backup would never end.
        nfs().volume_utils.update_backup_error(backup, str(error))
        volume.status, volume.previous_status = volume.previous_status, volume.status
        volume.save()
        raise
    # The backup service deletes this volume at the end.
    backup.temp_volume_id = clone.id
    backup.save()
    return clone, False


def create_cloned_volume(
    original: Method, self: Any, volume: Any, src_vref: Any
) -> Any:
    """Record the format of a clone. Cinder records that of the overlay of its source."""
    try:
        update = original(volume, src_vref)
    except Exception:
        # Cinder does not know where the unfinished file is.
        with contextlib.suppress(OSError):
            os.remove(os.path.join(self._local_volume_dir(src_vref), volume.name))
        raise
    if is_raw(self, volume):
        record(volume, format="raw")
    return update


def _copy_volume_from_snapshot(
    original: Method,
    self: Any,
    snapshot: Any,
    volume: Any,
    volume_size: int,
    *args: Any,
    **kwargs: Any,
) -> None:
    """Give a copy the mode of other volumes instead of 0666, and the size that was asked for."""
    original(snapshot, volume, volume_size, *args, **kwargs)
    path = self._local_path_volume(volume)
    self._set_rw_permissions(path)
    if is_raw(self, snapshot.volume) and os.path.getsize(path) < volume_size * GIB:
        os.truncate(path, volume_size * GIB)


def snapshot_revert_use_temp_snapshot(_original: Method, _self: Any) -> bool:
    """The revert below either happens completely, or changes nothing."""
    return False


def revert_to_snapshot(
    _original: Method, self: Any, _context: Any, volume: Any, snapshot: Any
) -> None:
    """Replace the overlay with an empty one. Cinder reverts only to the newest snapshot."""
    files = self._read_info_file(self._local_path_volume_info(volume))
    if files.get(snapshot.id) != files["active"]:
        raise ValueError(f"snapshot {snapshot.id} is not the newest one of its volume")
    overlay = self._local_path_active_image(volume)
    backing = self._qemu_img_info(overlay, volume.name).backing_file
    self._do_create_snapshot(snapshot, backing, overlay + ".new")
    os.replace(overlay + ".new", overlay)


CORRECTIONS: tuple[Method, ...] = (
    do_setup,
    initialize_connection,
    extend_volume,
    copy_image_to_volume,
    before_volume_copy,
    get_backup_device,
    create_cloned_volume,
    _copy_volume_from_snapshot,
    snapshot_revert_use_temp_snapshot,
    revert_to_snapshot,
)


def not_implemented(*_: object) -> None:
    raise NotImplementedError


def install(module: ModuleType) -> None:
    """Correct the class NfsDriver of cinder.volume.drivers.nfs."""
    driver = module.NfsDriver

    def correct(method: Method) -> None:
        original = getattr(driver, method.__name__, not_implemented)

        @functools.wraps(original)
        def replacement(self: Any, *args: Any, **kwargs: Any) -> Any:
            # Most drivers that derive from this class have snapshots of their own.
            if type(self).create_snapshot is not driver.create_snapshot:
                return original(self, *args, **kwargs)
            return method(functools.partial(original, self), self, *args, **kwargs)

        setattr(driver, method.__name__, replacement)

    for method in CORRECTIONS:
        correct(method)
