# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Cinder's NFS driver with all corrections.

Each attribute of the classes below is a method of Cinder, with the steps that run around it. The first
step is the outermost: it calls the next one with proceed, and the last one calls Cinder. The module of
a step is its correction, and a disabled or missing correction takes its steps out.

The step enforce runs the checks that the corrections have added: see _refusals.py.
"""

from __future__ import annotations

import dataclasses
import functools
from collections.abc import Callable, Iterator
from typing import Any

from . import nfs_copies as copies
from . import nfs_encryption as encryption
from . import nfs_failed_snapshots as failures
from . import nfs_format as formats
from . import nfs_live_merge as live_merge
from . import nfs_migration as migration
from . import nfs_permissions as permissions
from . import nfs_qcow2 as qcow2
from . import nfs_revert as revert
from . import nfs_unsupported as unsupported
from . import nfs_writes as writes
from ._correction import VOLUME, Correction
from ._patch import Patch, load, parameters_of
from ._refusals import enforce, is_enforced, with_request


class Driver:
    """cinder.volume.drivers.nfs.NfsDriver, or the subclass of a vendor."""

    # Volumes
    _do_create_volume = (encryption.record_luks_file, copies.locate_new_copy)
    _create_encrypted_volume_file = (encryption.create_luks_file,)
    extend_volume = (enforce, formats.with_format)
    delete_volume = (failures.remove_all_files,)
    initialize_connection = (
        unsupported.refuse_unreadable_file,
        failures.refuse_outdated_file,
        enforce,
        qcow2.check_backup_source,
        formats.with_format,
    )

    # Images
    copy_image_to_volume = (enforce, formats.write_image_as_raw)
    copy_image_to_encrypted_volume = (encryption.encrypt_image,)
    copy_volume_to_image = (enforce, formats.with_format)

    # Snapshots. A public method takes Cinder's lock of the volume, and then calls the private one.
    create_snapshot = (enforce, formats.with_format)
    _create_snapshot = (failures.remove_unused_overlay, formats.snapshot_with_format)
    _do_create_snapshot = (permissions.give_overlay_the_group,)
    delete_snapshot = (enforce, formats.with_format)
    _delete_snapshot = (
        failures.handle_unlisted_overlay,
        writes.remove_files_last,
        live_merge.finish_merged_deletion,
        formats.delete_with_format,
    )
    _nova_assisted_vol_snap_delete = (live_merge.await_merge,)
    revert_to_snapshot = (enforce, formats.with_format)
    _revert_to_snapshot = (revert.revert_overlay,)
    snapshot_revert_use_temp_snapshot = (revert.skip_temporary_snapshot,)

    # Copies
    create_cloned_volume = (
        enforce,
        qcow2.require_cinders_clone,
        formats.with_format,
        copies.make_copy,
    )
    _create_cloned_volume = (
        failures.end_temporary_snapshot,
        encryption.copy_luks_file,
        qcow2.note_cinders_clone,
        formats.lend_record,
    )
    create_volume_from_snapshot = (enforce, formats.with_format, copies.make_copy)

    # Backups and migrations
    get_backup_device = (enforce, qcow2.back_up_raw_clone)
    before_volume_copy = (enforce, qcow2.keep_encrypted_image_on_nfs)
    update_migrated_volume = (migration.keep_both_files,)

    # Files
    _qemu_img_info = (formats.check_chain,)
    _is_file_size_equal = (formats.compare_size,)
    _rebase_img = (writes.check_rebase,)
    _read_info_file = (writes.read_info_or_fail,)
    _write_info_file = (writes.write_info_safely,)
    _delete = (writes.postpone_removal,)


class ImageUtils:
    """cinder.image.image_utils, through which the driver runs qemu-img."""

    convert_image = (
        writes.check_conversion,
        qcow2.make_backup_copy_raw,
        formats.name_source_format,
        copies.note_written_file,
    )
    resize_image = (formats.resize_with_format,)
    qemu_img_info = (formats.describe_known_file,)


class ProcessUtils:
    """oslo_concurrency.processutils, through which the driver runs du."""

    execute = (permissions.accept_partial_sum,)


class Snapshot:
    """cinder.objects.snapshot.Snapshot, of which a clone makes a temporary one."""

    create = (failures.note_temporary_snapshot,)


Step = Callable[..., Any]

OWNERS: dict[type, Callable[[Patch], Any]] = {
    Driver: lambda patch: patch.driver,
    ImageUtils: lambda _: load("cinder.image.image_utils"),
    ProcessUtils: lambda _: load("oslo_concurrency.processutils"),
    Snapshot: lambda _: load("cinder.objects.snapshot").Snapshot,
}


def steps(model: Any) -> Iterator[tuple[type, str, Step]]:
    """Yield each step with its class and its method, the innermost first."""
    for table in OWNERS:
        for method, around in vars(table).items():
            # Later releases have another parameter here, and need no correction.
            fixed = method == "_is_file_size_equal" and parameters_of(
                model, method
            ) != ["self", "path", "size"]
            if not method.startswith("__") and not fixed:
                yield from ((table, method, step) for step in reversed(around))


def correction_of(step: Step) -> str:
    return step.__module__.rpartition(".")[2].replace("_", "-")


def wrap(patch: Patch, table: type, method: str, step: Step) -> None:
    if step in (enforce, formats.with_format):
        step = with_request(step, patch.model, method)
    model = patch.model if table is Driver else None
    patch.wrap(OWNERS[table](patch), step, like=model, name=method)


def try_steps(correction: Correction, patch: Patch) -> None:
    """Apply a correction, and raise Missing if one of its steps does not fit this Cinder."""
    correction.apply(patch)
    trial = Patch(patch.name, VOLUME, patch.driver, patch.model)
    try:
        for table, method, step in steps(patch.model):
            if correction_of(step) == patch.name:
                wrap(trial, table, method, step)
    finally:
        trial.undo()


def correct(
    driver: Any,
    model: Any,
    corrections: list[tuple[str, Correction]],
    apply: Callable[[Correction, Patch], bool],
) -> None:
    """Give a class the steps of the corrections that apply reports as active. model is Cinder's class."""
    active = set()
    for name, correction in corrections:
        checked = dataclasses.replace(
            correction, apply=functools.partial(try_steps, correction)
        )
        if apply(checked, Patch(name, VOLUME, driver, model)):
            active.add(name)
    patch = Patch("", VOLUME, driver, model)
    for table, method, step in steps(model):
        if (
            is_enforced(driver, method)
            if step is enforce
            else correction_of(step) in active
        ):
            wrap(patch, table, method, step)
