# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Lets several clients use one backup, or back up one source, at the same moment.

The first restore that ends makes its backup available. The drivers for NFS, S3 and Swift take that for
an administrator's reset, and cancel the others. So a restore that ends also removes its volume from the
backup, which a reset does not.

The API checks the status of a source, and sets backing-up later. It can accept two backups in between.
The first one that ends then releases the source, and the other fails, or reads a volume that changes.
It can also accept a deletion, a revert or an attachment in between, and then overwrites that status.

The API refuses a revert to a snapshot during its backup, but leaves the volume in reverting for ever.
"""

from __future__ import annotations

import contextlib
import threading
import time
from contextvars import ContextVar
from datetime import timedelta
from typing import Any

from ._correction import API, BACKUP, Correction
from ._database import admin, utc_now, wrap_database
from ._patch import Patch, Proceed, extension, load, setting
from ._refusals import refusal

VOLUME_ID: ContextVar[str] = ContextVar("volume_id", default="")
# A source is reserved for a request for at most this time.
EXPIRY = timedelta(minutes=1)


def try_to_release(worker: dict[str, Any]) -> bool:
    with contextlib.suppress(Exception):
        load("cinder.db.api").worker_destroy(admin(), **worker)
        return True
    return False


def release_later(worker: dict[str, Any]) -> None:
    """Try until the row expires. A client that repeats its request after a failover is then not refused."""
    end = utc_now() + EXPIRY
    while utc_now() < end and not try_to_release(worker):
        time.sleep(1)


def create(
    proceed: Proceed, self: Any, context: Any, *, volume_id: str, snapshot_id: Any
) -> Any:
    """The table workers has one row for an object. That of an API that has died expires."""
    # A request that Cinder forbids must not hold the source.
    volume = self.volume_api.get(context, volume_id)
    context.authorize("backup:create", target_obj=volume)
    if snapshot_id:
        self.volume_api.get_snapshot(context, snapshot_id)
    db = load("cinder.db.api")
    source = {"resource_type": "BackupSource", "resource_id": snapshot_id or volume_id}
    db.worker_destroy(admin(), until=utc_now() - EXPIRY, **source)
    try:
        row = db.worker_create(admin(), status="backing-up", **source)
    except load("cinder.exception").WorkerExists:
        raise refusal(
            "the source must be available, but a backup of it begins"
        ) from None
    worker = {**source, "id": row.id}
    try:
        return proceed()
    finally:
        if not try_to_release(worker):
            threading.Thread(target=release_later, args=[worker], daemon=True).start()


def volume_update(proceed: Proceed, context: Any, volume_id: str, values: Any) -> Any:
    """Without the status backing-up, the backup service fails the backup."""
    if values.get("status") != "backing-up" or "previous_status" not in values:
        return proceed()
    volume = load("cinder.objects").Volume.get_by_id(context, volume_id)
    return volume.conditional_update(values, {"status": values["previous_status"]})


def revert_to_snapshot(proceed: Proceed, self: Any, context: Any, volume: Any) -> Any:
    try:
        return proceed()
    except load("cinder.exception").InvalidSnapshot:
        volume.update_single_status_where("available", "reverting")
        raise


def restore_backup(proceed: Proceed, self: Any, *, volume_id: str) -> None:
    with setting(VOLUME_ID, volume_id):
        proceed()


def save(proceed: Proceed, self: Any) -> None:
    if VOLUME_ID.get() and self.status == "available":
        # Its owner can have deleted the backup after the end of another restore.
        ended = {"status": "available", "restore_volume_id": None}
        self.conditional_update(ended, {"status": self.Not("deleting")})
        self.obj_reset_changes(["status"])
    proceed()


def refresh(proceed: Proceed, self: Any) -> None:
    proceed()
    free = {"status": "available", "restore_volume_id": None}
    while VOLUME_ID.get() and all(self[key] == value for key, value in free.items()):
        taken = {"status": "restoring", "restore_volume_id": VOLUME_ID.get()}
        if not self.conditional_update(taken, free):
            proceed()


def apply(patch: Patch) -> None:
    if patch.service == API:
        patch.wrap(extension("backup_api_class"), create)
        patch.wrap(extension("volume_api_class"), revert_to_snapshot)
        wrap_database(patch, volume_update)
        return
    patch.wrap(extension("backup_manager"), restore_backup)
    patch.wrap(load("cinder.objects.backup").Backup, save)
    patch.wrap(load("cinder.objects.backup").Backup, refresh)


CORRECTION = Correction(apply, services=(API, BACKUP))
