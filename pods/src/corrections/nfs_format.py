# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Takes the format of an NFS volume from the database, and checks each link of its chain.

Cinder lets its tools guess the format from the first bytes of a file, which are the guest's data.
With this guard, a raw volume stays raw whatever it contains, and every file that an operation reads
belongs to the volume. Wrong and missing records are corrected where the evidence decides.
"""

from __future__ import annotations

import contextvars
import json
import os
import re
from dataclasses import dataclass, field
from typing import Any

from . import _nfs as nfs
from ._correction import NFS, Correction
from ._nfs import QCOW2, RAW
from ._patch import Patch, Proceed, load, need, setting
from ._refusals import (
    GIB,
    ON_SNAPSHOTS,
    Operation,
    Request,
    attached,
    refusal,
    refuse,
    refusing,
    volume_of,
)

# The methods of Cinder's driver that inspect a file before they run a tool on it.
INSPECTING = (
    "initialize_connection",
    "extend_volume",
    "create_snapshot",
    "delete_snapshot",
    "create_cloned_volume",
    "create_volume_from_snapshot",
    "copy_volume_to_image",
    "_create_snapshot",
    "_do_create_snapshot",
    "_delete_snapshot",
    "_create_cloned_volume",
    "_create_volume_from_snapshot",
    "_copy_volume_from_snapshot",
    "_copy_volume_to_image",
)
# The operations that read or build on the chain of a volume.
READING = (*ON_SNAPSHOTS, Operation.CLONE, Operation.UPLOAD, Operation.BACKUP)
UNKNOWN_FORMAT = (
    "neither the database nor the backend's settings tell whether its file is raw or qcow2; "
    "clone it while it is detached, and use the clone"
)
# The signatures by which qemu-img takes a file for an image.
IMAGE_HEADER = re.compile(
    rb"QFI\xfb|QED\0|KDMV|COWD|#|\s*version=|conectix|vhdxfile|LUKS|Bochs|Withou|.{64}\x7f\x10\xda\xbe",
    re.DOTALL,
)


@dataclass
class Files:
    """The files of the volume that the current operation works on."""

    driver: Any
    volume: Any
    base: str
    base_format: str | None
    # The files whose links were checked in this operation.
    checked: set[str] = field(default_factory=set)
    # The result of that check for the file that qemu-img converts now, by its path.
    converting: dict[str, Any] = field(default_factory=dict)
    # The raw copies that this operation has made, such as the one for an upload.
    raw_copies: set[str] = field(default_factory=set)

    def is_raw(self, path: str) -> bool:
        return path in self.raw_copies or (
            path == self.base and self.base_format == RAW
        )

    def owns(self, path: object) -> bool:
        in_chain = path == self.base or str(path).startswith(self.base + ".")
        return in_chain or path in self.raw_copies


CURRENT: contextvars.ContextVar[Files | None] = contextvars.ContextVar(
    "files", default=None
)


def files_with(path: object) -> Files | None:
    files = CURRENT.get()
    return files if files and files.owns(path) else None


def correct_records(driver: Any, volume: Any, decided: str | None) -> None:
    """Make the database agree with the files. Without a decided format, it only follows NAME.info."""
    known, overlay = nfs.records(volume), nfs.has_overlay(driver, volume)
    base = nfs.recorded_base_format(known, overlay)
    # If the base below an overlay looks like qcow2, the overlay may read it so: see misread_base.
    if not (overlay and nfs.looks_like_qcow2(driver.local_path(volume))):
        base = decided or base
    wanted = {"format": QCOW2 if overlay else base}
    if overlay or "base_format" in known:
        wanted["base_format"] = base
    # Cinder reads the object, which can be older than the database.
    seen = volume.admin_metadata if volume.obj_attr_is_set("admin_metadata") else known
    changes = {
        name: value
        for name, value in wanted.items()
        if value and (known.get(name) != value or seen.get(name) != value)
    }
    if changes:
        nfs.record(volume, **changes)


def with_format(proceed: Proceed, driver: Any, request: Request) -> Any:
    """Run an operation with the format of its volume."""
    volume = request.volume
    if not volume.provider_location or nfs.left_to_array(driver, request):
        return proceed()
    base, decided = driver.local_path(volume), nfs.base_format(driver, volume)
    # Cinder's table has no unique key, so two operations could add the same record twice.
    with load("oslo_concurrency.lockutils").lock(f"formats-{volume.id}"):
        correct_records(driver, volume, decided)
    is_plain_raw = decided == RAW and not nfs.has_overlay(driver, volume)
    if is_plain_raw and os.path.getsize(base) < volume.size * GIB:
        # A restore without the guard leaves a file that ends after the last data.
        os.truncate(base, volume.size * GIB)
    with setting(CURRENT, Files(driver, volume, base, decided)):
        return proceed()


def lend_record(proceed: Proceed, self: Any, *, src_vref: Any) -> Any:
    """Since 2026.1, a snapshot needs a record. A source without one gets it only for this clone."""
    generic = nfs.inherits(self, "_create_cloned_volume")
    if not generic or attached(src_vref) or "format" in nfs.records(src_vref):
        return proceed()
    nfs.record(src_vref, format=QCOW2)
    try:
        return proceed()
    finally:
        nfs.forget_formats(src_vref)


def write_image_as_raw(proceed: Proceed, self: Any, context: Any, volume: Any) -> Any:
    """Cinder writes an image as raw data, also on a backend with qcow2 volumes."""
    with setting(CURRENT, Files(self, volume, self.local_path(volume), RAW)):
        result = proceed()
    nfs.record_plain_file(volume, RAW)
    return result


def describe_raw(check: Proceed, files: Files, path: str) -> Any:
    """Describe a raw file without reading it, as Cinder does since 2026.1 to attach one."""
    if not nfs.inherits(files.driver, *INSPECTING):
        # A vendor's code may rely on Cinder's check before it runs a tool of its own.
        check()
    length, size = os.path.getsize(path), files.volume.size * GIB
    if 0 < length - size <= nfs.LUKS_HEADER and nfs.is_luks(files.driver, files.volume):
        # A volume that comes from Ceph has its header in addition to its size.
        length = size
    facts = {"filename": path, "format": RAW, "virtual-size": length}
    return load("oslo_utils.imageutils").QemuImgInfo(json.dumps(facts), format="json")


def check_chain(proceed: Proceed, self: Any, path: str) -> Any:
    """Check the whole chain below each file that is not raw, as QEMU would follow the links."""
    files = files_with(path)
    if not files:
        return proceed()
    if files.is_raw(path):
        return describe_raw(proceed, files, path)
    info = lower = proceed()
    chain = [path]
    while path not in files.checked and lower.backing_file:
        below = os.path.join(os.path.dirname(path), lower.backing_file)
        if below in chain:
            raise refusal(f"the chain of {os.path.basename(below)} has a loop")
        chain.append(below)
        if lower.backing_file_format == RAW:
            break
        # This is Cinder's check. It refuses a link to a file of another volume.
        lower = proceed(path=below)
    files.checked.update(chain)
    return info


def name_source_format(
    proceed: Proceed, source: str, dest: str, out_format: str
) -> Any:
    """Name the format of the source. Cinder's checks get what the driver's own check has found."""
    files = files_with(source)
    if not files:
        return proceed()
    info = files.driver._qemu_img_info(source, files.volume.name)
    files.converting[source] = info
    try:
        result = proceed(src_format=info.file_format, data=info)
    finally:
        files.converting.pop(source, None)
    if out_format == RAW:
        files.raw_copies.add(dest)
    return result


def describe_known_file(
    proceed: Proceed, path: str, *, allow_qcow2_backing_file: bool
) -> Any:
    """Correct the calls that bypass the driver. Any file that is not raw gets Cinder's check for images."""
    files = files_with(path)
    # Only the driver's own check sets this argument.
    if not files or allow_qcow2_backing_file:
        return proceed()
    if path in files.converting:
        # After a conversion, 2025.1 probes the source again, only to log its size.
        return files.converting[path]
    return describe_raw(proceed, files, path) if files.is_raw(path) else proceed()


def resize_with_format(proceed: Proceed, source: str) -> Any:
    files = files_with(source)
    if not files or (source == files.base and not files.base_format):
        return proceed()
    info = files.driver._qemu_img_info(source, files.volume.name)
    return proceed(file_format=info.file_format)


def compare_size(proceed: Proceed, self: Any, path: str, size: int) -> bool:
    """2025.1 inspects an extended overlay with the check for images, which refuses every link."""
    files = files_with(path)
    if not files:
        return bool(proceed())
    return bool(
        self._qemu_img_info(path, files.volume.name).virtual_size // GIB == size
    )


def looks_like_image(path: str) -> bool:
    return bool(IMAGE_HEADER.match(nfs.first_bytes(path, 512)))


def undecided(driver: Any, volume: Any) -> bool:
    if volume.encryption_key_id or not os.path.isfile(driver.local_path(volume)):
        return False
    return nfs.base_format(driver, volume) is None


def unknown_format(driver: Any, request: Request) -> str | None:
    if nfs.has_snapshots(driver) and undecided(driver, request.volume):
        return UNKNOWN_FORMAT
    return None


def snapshot_with_format(proceed: Proceed, self: Any, snapshot: Any) -> Any:
    """This runs under Cinder's lock. The operation that had the lock may have changed the records."""
    # This covers the temporary snapshot for a backup, which would change what a server sees.
    if attached(snapshot.volume) and undecided(self, snapshot.volume):
        raise refusal(f"volume {snapshot.volume.id} is attached, and {UNKNOWN_FORMAT}")
    return with_format(proceed, self, Request(Operation.SNAPSHOT, snapshot.volume))


def delete_with_format(proceed: Proceed, self: Any, snapshot: Any) -> Any:
    """The overlay may have become a part of the volume since the entry: see nfs_failed_snapshots.py."""
    if not (volume := volume_of(snapshot)):
        return proceed()
    return with_format(proceed, self, Request(Operation.DELETE_SNAPSHOT, volume))


def misread_base(driver: Any, request: Request) -> str | None:
    """Find a snapshot from before this guard, which took a raw base for an image."""
    volume = request.volume
    if volume.status == "deleting" or not nfs.has_overlay(driver, volume):
        return None
    base = driver.local_path(volume)
    if not looks_like_image(base) or nfs.base_format(driver, volume) != RAW:
        return None
    for name in set(nfs.read_info(driver, volume).values()) - {volume.name}:
        path = nfs.beside(driver, volume, name)
        try:
            info = driver._qemu_img_info(path, volume.name)
        except Exception:
            # The checks hold no lock, so a clone may have merged its temporary overlay.
            if nfs.exists(path):
                raise
            continue
        if info.backing_file == volume.name and info.backing_file_format != RAW:
            return "a snapshot reads its raw file as an image; ask the administrator to repair that link"
    return None


def apply(patch: Patch) -> None:
    images = load("cinder.image.image_utils")
    need(patch.model, "_qemu_img_info", "volume_name")
    need(images, "convert_image", "src_format", "data")
    need(images, "resize_image", "file_format")
    need(load("cinder.objects.volume").Volume, "admin_metadata_update")
    refuse(patch, unknown_format, Operation.SNAPSHOT)
    refuse(patch, misread_base, *READING)


def at_risk(driver: Any, request: Request) -> bool:
    """Tell whether a tool could take the base for an image. A running guest can make it so."""
    volume = request.volume
    if volume.encryption_key_id or volume.status == "deleting":
        return False
    if nfs.left_to_array(driver, request):
        return False
    if request.operation == Operation.BACKUP and not attached(volume):
        # The backup of a plain file runs no tool. That of a chain makes a clone, which is checked.
        return False
    makes_overlays = nfs.inherits(driver, "create_cloned_volume") or nfs.has_snapshots(
        driver
    )
    if makes_overlays and attached(volume) and not nfs.has_overlay(driver, volume):
        return True
    return looks_like_image(driver.local_path(volume))


CORRECTION = Correction(
    apply,
    refusing(at_risk, Operation.EXTEND, *READING),
    driver=NFS,
)
