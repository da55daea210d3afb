# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The files of an NFS volume, and their formats.

A volume starts as one file, its base. Each snapshot puts a qcow2 overlay on top, which links to the
file below it. The file NAME.info names the active file. An overlay can stay after its snapshot is
gone. Only Cinder and QEMU write the header of an overlay, but a guest writes all bytes of a raw base.

Of a driver, only chain needs more than the public method local_path, so a missing guard can use the rest.
"""

from __future__ import annotations

import json
import os
import time
from typing import Any

from ._patch import load, parameters_of
from ._refusals import GIB, LUKS_MAGIC, ON_SNAPSHOTS, Request, read_volume

RAW, QCOW2 = "raw", "qcow2"
QCOW2_MAGIC = b"QFI\xfb"
# With the longest key, the header of a LUKS file is a little shorter than this.
LUKS_HEADER = 2 << 20
# Cinder writes NAME.info in place, so the file can be empty for a moment.
INFO_WRITE_SECONDS = 10


def generic_driver() -> Any:
    """Return Cinder's own class."""
    return load("cinder.volume.drivers.nfs").NfsDriver


def inherits(driver: Any, *methods: str) -> bool:
    """Tell whether a driver runs Cinder's own code for these methods."""
    return all(
        getattr(driver.uncorrected, name, None) is getattr(generic_driver(), name, None)
        for name in methods
    )


def has_snapshots(driver: Any) -> bool:
    """Tell whether users get snapshots with overlays. Otherwise a driver has its own kind, or none."""
    return bool(driver.configuration.safe_get("nfs_snapshot_support"))


def exists(path: str) -> bool:
    """Unlike os.path.exists, this raises the error of a server that does not answer."""
    try:
        os.stat(path)
    except FileNotFoundError:
        return False
    return True


def read_info(driver: Any, volume: Any) -> dict[str, str]:
    """Return the name of the file of each snapshot, and that of the file "active"."""
    if not volume.provider_location:
        return {}
    deadline = time.monotonic() + INFO_WRITE_SECONDS
    while True:
        try:
            with open(driver.local_path(volume) + ".info", encoding="utf-8") as file:
                return dict(json.load(file))
        except FileNotFoundError:
            return {}
        except json.JSONDecodeError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.1)


def beside(driver: Any, volume: Any, name: str) -> str:
    """Return the path of a file in the folder of a volume."""
    return os.path.join(os.path.dirname(driver.local_path(volume)), name)


def active_path(driver: Any, volume: Any) -> str:
    """Return the file that a server opens."""
    return beside(driver, volume, read_info(driver, volume).get("active", volume.name))


def has_overlay(driver: Any, volume: Any) -> bool:
    return bool(read_info(driver, volume).get("active", volume.name) != volume.name)


def left_to_array(driver: Any, request: Request) -> bool:
    """Tell whether a request is about a snapshot that the storage makes, without the volume's file."""
    own_kind = not has_snapshots(driver) and not inherits(driver, "create_snapshot")
    about_snapshot = own_kind and request.operation in ON_SNAPSHOTS
    return about_snapshot and not has_overlay(driver, request.volume)


def chain(driver: Any, volume: Any) -> list[str]:
    """Return the files that the volume consists of, from the active one down."""
    if not has_overlay(driver, volume):
        return [volume.name]
    files = driver._get_backing_chain_for_path(volume, active_path(driver, volume))
    return [file["filename"] for file in files]


def first_bytes(path: str, count: int) -> bytes:
    try:
        with open(path, "rb") as file:
            return file.read(count)
    except FileNotFoundError:
        return b""


def looks_like_qcow2(path: str) -> bool:
    """A guest can write this header. So it can rule a format out, but never proves one."""
    return first_bytes(path, len(QCOW2_MAGIC)) == QCOW2_MAGIC


def is_luks(driver: Any, volume: Any) -> bool:
    """A guest cannot write the header of an encrypted volume, so the header proves the format."""
    if not volume.encryption_key_id or not volume.provider_location:
        return False
    header = first_bytes(active_path(driver, volume), len(LUKS_MAGIC))
    return header == LUKS_MAGIC


def records(volume: Any) -> dict[str, str]:
    """Return the current keys format and base_format, among others."""
    return dict(read_volume(volume.obj_context, volume.id).admin_metadata)


def store(volume: Any, metadata: dict[str, str], delete_others: bool) -> None:
    with volume.obj_as_admin():
        volume.admin_metadata_update(metadata, delete_others)
    # Otherwise the next save writes this field again, which fails without the role admin.
    volume.obj_reset_changes(["admin_metadata"])


def record(volume: Any, **metadata: str) -> None:
    store(volume, metadata, delete_others=False)


def forget_formats(volume: Any) -> None:
    others = records(volume)
    others.pop("format", None)
    others.pop("base_format", None)
    store(volume, others, delete_others=True)


def record_plain_file(volume: Any, file_format: str) -> None:
    """Record the format of a volume whose only file was just written."""
    record(volume, format=file_format, base_format=file_format)


def recorded_base_format(known: dict[str, str], overlay: bool) -> str | None:
    """Return what the database says of the base. The key format is about the active file."""
    if RAW in (known.get("format"), known.get("base_format")):
        return RAW
    return known.get("base_format") or (None if overlay else known.get("format"))


def attaches_as_recorded() -> bool:
    """Tell whether Cinder itself attaches a file as raw if the database says so. 2025.1 probes it."""
    return "img_format" in parameters_of(generic_driver(), "_qemu_img_info")


def base_format(driver: Any, volume: Any) -> str | None:
    """Return the format of the base of a volume, or None if the evidence does not decide it.

    The evidence is the database, the backend's settings and the length of the file, which a guest
    cannot change for a raw file. For Cinder, a LUKS file is raw. Its own probe is safe for any other
    encrypted volume: that gives None.
    """
    if is_luks(driver, volume):
        return RAW
    if volume.encryption_key_id or not volume.provider_location:
        return None
    path = driver.local_path(volume)
    if not os.path.isfile(path):
        return None
    overlay = has_overlay(driver, volume)
    recorded = recorded_base_format(records(volume), overlay)
    configured = QCOW2 if driver.configuration.safe_get("nfs_qcow2_volumes") else RAW
    length = os.path.getsize(path)
    # Below an overlay, the base keeps its length when the volume grows.
    raw_length = length % GIB == 0 if overlay else length == volume.size * GIB
    header = looks_like_qcow2(path)
    if raw_length and (RAW in (recorded, configured) or not header):
        return RAW
    if QCOW2 in (recorded, configured):
        return QCOW2 if header and not raw_length else None
    if not header or (recorded == RAW and attaches_as_recorded()):
        return RAW
    return None
