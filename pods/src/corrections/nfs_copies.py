# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Gives a clone on NFS, and a volume from a snapshot, the right size, format and mode.

Cinder leaves such a copy at the size of its source, records the format of the source, and lets
everybody write to the file. It also leaves the file of a failed or killed copy behind.
"""

from __future__ import annotations

import contextlib
import os
from contextvars import ContextVar
from typing import Any

from . import _nfs as nfs
from ._correction import NFS, Correction
from ._nfs import QCOW2, RAW
from ._patch import Patch, Proceed, load, need, setting
from ._refusals import COPIES, GIB, Request, refuse, refusing, volume_of

# The files that qemu-img writes for the current copy, with their formats.
WRITTEN: ContextVar[dict[str, str] | None] = ContextVar("written", default=None)


def note_written_file(proceed: Proceed, source: str, dest: str, out_format: str) -> Any:
    if (written := WRITTEN.get()) is not None:
        # For Cinder, a LUKS file is raw.
        written[dest] = QCOW2 if out_format == QCOW2 else RAW
    return proceed()


def finish(driver: Any, copy: Any, written: dict[str, str]) -> None:
    path = driver.local_path(copy)
    if not os.path.isfile(path):
        return
    if path in written:
        driver._set_rw_permissions(path)
    # A vendor's driver copies the file in its own way. A raw file has the length of its source.
    has_raw_length = os.path.getsize(path) % GIB == 0 and not copy.encryption_key_id
    file_format = written.get(path, RAW if has_raw_length else None)
    if file_format:
        nfs.record_plain_file(copy, file_format)
    if copy.encryption_key_id:
        return
    if (file_format or nfs.base_format(driver, copy)) == RAW:
        if os.path.getsize(path) < copy.size * GIB:
            os.truncate(path, copy.size * GIB)
        return
    info = driver._qemu_img_info(path, copy.name)
    if info.virtual_size < copy.size * GIB:
        resize = load("cinder.image.image_utils").resize_image
        resize(path, copy.size, file_format=info.file_format)


def locate(copy: Any, export: str) -> None:
    """Store the export before the file exists. Otherwise the deletion of a killed copy skips the file."""
    copy.provider_location = export
    copy.save()


def locate_new_copy(proceed: Proceed, self: Any, volume: Any) -> Any:
    if WRITTEN.get() is not None and volume_of(volume):
        locate(volume, volume.provider_location)
    return proceed()


def make_copy(proceed: Proceed, self: Any, volume: Any, **arguments: Any) -> Any:
    if not (copy := volume_of(volume)):
        return proceed()
    if "src_vref" in arguments and nfs.inherits(self, "create_cloned_volume"):
        locate(copy, arguments["src_vref"].provider_location)
    written: dict[str, str] = {}
    try:
        with setting(WRITTEN, written):
            update = proceed()
        if location := (update or {}).get("provider_location"):
            copy.provider_location = location
            finish(self, copy, written)
    except Exception:
        # Cinder removes the row of a temporary copy, and not its file.
        if copy.provider_location:
            with contextlib.suppress(OSError):
                os.remove(self.local_path(copy))
        raise
    return update


def grows(driver: Any, request: Request) -> bool:
    return bool(request.size > (request.snapshot_size or request.volume.size))


def grows_encrypted(driver: Any, request: Request) -> str | None:
    if request.volume.encryption_key_id and grows(driver, request):
        return "the copy of an encrypted volume on NFS must have the size of its source"
    return None


def apply(patch: Patch) -> None:
    images = load("cinder.image.image_utils")
    need(patch.model, "_set_rw_permissions", "path")
    need(patch.model, "_qemu_img_info", "path", "volume_name")
    need(images, "resize_image", "file_format")
    need(load("cinder.objects.volume").Volume, "admin_metadata_update")
    refuse(patch, grows_encrypted, *COPIES)


CORRECTION = Correction(apply, refusing(grows, *COPIES), driver=NFS)
