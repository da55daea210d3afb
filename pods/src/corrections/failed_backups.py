# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Ends a backup that cannot start, and gives its volume or snapshot the earlier status.

The backup service does not wait for the volume service to provide the data. If that fails, the backup
would stay in creating, and its volume in backing-up. If no backup service runs, the scheduler leaves
a snapshot in backing-up, and changes the status of its volume instead. A backup also stays in
creating if the backup service cannot reach its own storage at the start.

At its end, a backup writes the earlier status even if the volume has been detached meanwhile. The
volume is then in-use without an attachment, and its owner can neither use nor delete it.
A second backup can also have begun since the detachment, and then needs the status backing-up.

If the deletion of a backup on NFS, S3 or Swift cannot list its objects, Cinder forgets the backup and
leaves them behind. Here that deletion fails, so the owner can repeat it.
"""

from __future__ import annotations

from contextvars import ContextVar
from typing import Any

from ._correction import BACKUP, SCHEDULER, Correction
from ._database import admin, database, sql, wrap_database
from ._patch import Patch, Proceed, extension, load, load_class, need, setting

# Cinder notes one of these as the earlier status when a backup releases its volume.
AFTER_A_BACKUP = ("backing-up", "error_backing-up")
LEFT_IN_USE = """SELECT id FROM volumes v WHERE deleted + 0 = 0 AND status = 'in-use'
AND attach_status = 'detached' AND previous_status IN ('backing-up', 'error_backing-up')
AND NOT EXISTS (SELECT 1 FROM volume_attachment a WHERE a.volume_id = v.id AND a.deleted = 0)"""
LATER_BACKUPS = """SELECT later.id FROM backups own JOIN backups later ON later.volume_id = own.volume_id
WHERE own.id = :id AND later.id <> :id AND later.deleted = 0 AND later.snapshot_id IS NULL
AND later.status = 'creating' AND later.created_at >= own.created_at"""

BACKUP_ID: ContextVar[str] = ContextVar("backup_id", default="")


def source_volume(context: Any, backup: Any) -> Any:
    return load("cinder.objects").Volume.get_by_id(context, backup.volume_id)


def release_source(context: Any, backup: Any) -> None:
    if backup.snapshot_id:
        snapshot = load("cinder.objects").Snapshot.get_by_id(
            context, backup.snapshot_id
        )
        snapshot.update_single_status_where("available", "backing-up")
    elif not sql(LATER_BACKUPS, id=backup.id):
        volume = source_volume(context, backup)
        volume.update_single_status_where(volume.previous_status, "backing-up")


def fail(context: Any, backup: Any, error: Exception) -> None:
    try:
        release_source(context, backup)
    finally:
        # The column has room for 255 characters.
        text = (str(error) or type(error).__name__)[:255]
        load("cinder.volume.volume_utils").update_backup_error(backup, text)


def get_backup_device(proceed: Proceed, self: Any, context: Any, backup: Any) -> Any:
    try:
        return proceed()
    except Exception as error:
        fail(context, backup, error)
        raise


def continue_backup(proceed: Proceed, self: Any, context: Any, backup: Any) -> Any:
    try:
        with setting(BACKUP_ID, backup.id):
            return proceed()
    except Exception as error:
        # The volume service may have noted a temporary volume.
        with backup.as_read_deleted():
            backup.refresh()
        if backup.status == "creating":
            fail(context, backup, error)
            self._cleanup_temp_volumes_snapshots_when_backup_created(context, backup)
        raise


def create_backup(proceed: Proceed, self: Any, context: Any, backup: Any) -> None:
    before = source_volume(context, backup) if backup.snapshot_id else None
    proceed()
    if before and backup.status == "error":
        release_source(context, backup)
        before.conditional_update(
            {"status": before.status, "previous_status": before.previous_status},
            {"status": before.previous_status, "previous_status": before.status},
        )


def volume_update(proceed: Proceed, context: Any, volume_id: str, values: Any) -> Any:
    """A detachment has set the right status. Another backup can have begun since then."""
    if values.get("previous_status") not in AFTER_A_BACKUP:
        return proceed()
    if sql(LATER_BACKUPS, id=BACKUP_ID.get()):
        return None
    volume = load("cinder.objects").Volume.get_by_id(context, volume_id)
    released = values | {"status": volume.previous_status}
    return volume.conditional_update(released, {"status": "backing-up"})


def init_host(proceed: Proceed, self: Any) -> None:
    """Release the volumes that backups without this correction have left in-use."""
    proceed()
    stuck = {"status": "in-use", "attach_status": "detached"}
    for (volume_id,) in sql(LEFT_IN_USE):
        database().conditional_update(
            admin(),
            load("cinder.objects").Volume.model,
            {"status": "available"},
            stuck | {"id": volume_id},
        )


def objects_on_s3(driver: Any, backup: Any) -> list[str]:
    """Cinder's own listing also fails if a page has no object."""
    pages = driver.conn.get_paginator("list_objects_v2").paginate(
        Bucket=backup.container, Prefix=backup.service_metadata
    )
    try:
        return [entry["Key"] for page in pages for entry in page.get("Contents", ())]
    except driver.conn.exceptions.NoSuchBucket:
        return []


def stored_objects(driver: Any, backup: Any) -> list[str]:
    """Return no names only if the storage has answered that there are none."""
    if any(base.__name__ == "S3BackupDriver" for base in type(driver).__mro__):
        return objects_on_s3(driver, backup)
    try:
        return list(driver._generate_object_names(backup))
    except (FileNotFoundError, NotADirectoryError):
        pass
    except PermissionError:
        # A user can name a folder that the service cannot enter. Such a backup has not finished.
        if backup.object_count:
            raise
    except Exception as error:
        if getattr(error, "http_status", None) != 404:
            raise
        # A proxy that has lost its route to Swift answers 404 for the account too.
        driver.conn.head_account()
    return []


def delete_backup(proceed: Proceed, self: Any, backup: Any) -> None:
    """A backup gets the prefix of its objects only after its container exists."""
    has_begun = None not in (backup.container, backup.service_metadata)
    names = stored_objects(self, backup) if has_begun else []
    # Each operation has its own driver.
    self._generate_object_names = lambda _: names
    try:
        proceed()
    finally:
        del self._generate_object_names


def apply(patch: Patch) -> None:
    need(load("cinder.objects.volume").Volume, "update_single_status_where")
    if patch.service == SCHEDULER:
        patch.wrap(extension("scheduler_manager"), create_backup)
        return
    need(load("cinder.volume.volume_utils"), "update_backup_error", "backup", "err")
    if patch.service == BACKUP:
        manager = extension("backup_manager")
        need(manager, "_cleanup_temp_volumes_snapshots_when_backup_created")
        patch.wrap(manager, continue_backup)
        patch.wrap(manager, init_host)
        wrap_database(patch, volume_update)
        driver = load_class(load("oslo_config.cfg").CONF.backup_driver)
        if hasattr(driver, "get_container_entries"):
            need(driver, "_generate_object_names", "backup")
            patch.wrap(driver, delete_backup)
        return
    base = load("cinder.volume.driver").BaseVD
    patch.wrap(patch.driver, get_backup_device, like=base)


CORRECTION = Correction(apply, services=(SCHEDULER, BACKUP), driver="BaseVD")
