# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Ends the new volumes and backups whose request was lost with a scheduler or with its node.

A scheduler acknowledges a message before it chooses a host. If it dies in between, or the API dies
before it sends the message, the object stays in creating. It has no host, so no service cleans it up.
"""

from __future__ import annotations

import contextlib
from datetime import datetime, timezone
from typing import Any

from ._correction import SCHEDULER, Correction
from ._patch import Patch, Proceed, extension, load
from ._replicas import admin, after_handover, stored
from .failed_backups import release_source

WITHOUT_HOST = {"status": "creating", "host": None}
REASON = "The request was lost, because a service stopped. Create the backup again."


def in_creating(kind: Any, **filters: str) -> Any:
    return kind.get_all(admin(), filters={"status": "creating", **filters})


def end_volumes(before: datetime) -> None:
    for volume in in_creating(load("cinder.objects").VolumeList):
        # A volume also has no host between two attempts to create it.
        if (volume.scheduled_at or volume.created_at) < before:
            volume.conditional_update({"status": "error"}, WITHOUT_HOST)


def end_backups(before: datetime) -> None:
    backups = load("cinder.objects").BackupList
    # An import does not pass the scheduler.
    imported = load("cinder.backup.api").IMPORT_VOLUME_ID
    failed = {"status": "error", "fail_reason": REASON}
    for backup in in_creating(backups):
        if backup.created_at >= before or backup.volume_id == imported:
            continue
        if not backup.conditional_update(failed, WITHOUT_HOST):
            continue
        # Somebody may have reset the source, and then backed it up again or deleted it.
        others = in_creating(backups, volume_id=backup.volume_id)
        if all(other.snapshot_id != backup.snapshot_id for other in others):
            with contextlib.suppress(load("cinder.exception").NotFound):
                release_source(admin(), backup)


def init_host_with_rpc(proceed: Proceed, self: Any) -> None:
    began = datetime.now(timezone.utc)
    proceed()
    after_handover(lambda: end_volumes(began))
    after_handover(lambda: end_backups(began))


def create_backup(proceed: Proceed, self: Any, context: Any, backup: Any) -> None:
    """A request that was only late must not read a source that has been released."""
    if not stored(backup).fail_reason:
        proceed()


def apply(patch: Patch) -> None:
    manager = extension("scheduler_manager")
    patch.wrap(manager, init_host_with_rpc)
    patch.wrap(manager, create_backup)


CORRECTION = Correction(apply, services=(SCHEDULER,))
