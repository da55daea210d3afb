# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Copy the end of an encrypted volume too.

On Ceph, such a volume is longer than its size, by the 2 MiB of its LUKS header, and it stays so on NFS.
A migration and the driver for backups on Ceph copy only as many bytes as the size says, and report
success.
"""

from __future__ import annotations

import contextlib
import math
import os
from typing import Any

from ._correction import BACKUP, VOLUME, Correction
from ._patch import Patch, Proceed, extension, load
from ._refusals import GIB, LUKS_MAGIC, missing_guard, refusal


def ceph_image(file: Any) -> Any:
    """Return the image behind an open volume, or None. A proxy of eventlet would turn it into a function."""
    return getattr(getattr(file, "_obj", file), "rbd_image", None)


def luks_length(file: Any) -> int:
    """Return the length of a Ceph image or file with a LUKS header, or 0. A file of whole GiB gives 0."""
    image, path = ceph_image(file), getattr(file, "name", file)
    if image is not None:
        header = image.read(0, len(LUKS_MAGIC))
        length = image.size()
    elif isinstance(path, str) and os.path.isfile(path) and os.path.getsize(path) % GIB:
        with load("cinder.utils").temporary_chown(path), open(path, "rb") as opened:
            header = opened.read(len(LUKS_MAGIC))
        length = os.path.getsize(path)
    else:
        return 0
    return int(length) if header == LUKS_MAGIC else 0


def make_room(source: Any, destination: Any) -> int:
    """Return luks_length of the source. A file grows by itself, and a disk that is too short fails."""
    length = luks_length(source)
    image = ceph_image(destination)
    if image is not None and image.size() < length:
        image.resize(length)
    return length


def copy_volume(proceed: Proceed, src: Any, dest: Any, size_in_m: int) -> Any:
    mib = math.ceil(make_room(src, dest) / (1 << 20))
    return proceed(size_in_m=max(size_in_m, mib))


def _transfer_data(proceed: Proceed, *, src: Any, dest: Any, length: int) -> Any:
    return proceed(length=max(length, make_room(src, dest)))


def _check_restore_vol_size(
    proceed: Proceed, *, restore_vol: Any, restore_length: int
) -> Any:
    return proceed(restore_length=max(restore_length, luks_length(restore_vol)))


def ceph_backups() -> Any:
    return load("cinder.backup.drivers.ceph").CephBackupDriver


def apply(patch: Patch) -> None:
    if patch.service == VOLUME:
        patch.wrap(load("cinder.volume.volume_utils"), copy_volume)
    else:
        patch.wrap(ceph_backups(), _transfer_data)
        patch.wrap(ceph_backups(), _check_restore_vol_size)


def refuse_without(patch: Patch) -> None:
    def unless_encrypted(proceed: Proceed, subject: Any) -> Any:
        if subject.encryption_key_id:
            raise refusal(f"{subject.id} is encrypted, and {missing_guard(patch)}")
        return proceed()

    def _copy_volume_data(proceed: Proceed, *, src_vol: Any) -> Any:
        return unless_encrypted(proceed, src_vol)

    def backup(proceed: Proceed, *, backup: Any) -> Any:
        return unless_encrypted(proceed, backup)

    if patch.service == VOLUME:
        patch.wrap(extension("volume_manager"), _copy_volume_data)
        return
    # An image without this driver has no such backups.
    with contextlib.suppress(ModuleNotFoundError):
        patch.wrap(ceph_backups(), backup)
        patch.wrap(ceph_backups(), backup, name="restore")


CORRECTION = Correction(apply, refuse_without, services=(VOLUME, BACKUP))
