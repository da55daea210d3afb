# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Lets a replica start while the others work.

A service that starts sets the unfinished work of its host name to error. All schedulers have one
host name. A backup service is shown as up before that cleanup, and afterwards still gets the messages
of the work that it has ended.
"""

from __future__ import annotations

from datetime import datetime, timezone
from typing import Any

from ._correction import BACKUP, SCHEDULER, Correction
from ._patch import Patch, Proceed, extension, load
from ._replicas import after_handover, stored, take_no_work


def do_cleanup(proceed: Proceed, self: Any, context: Any, cleanup_request: Any) -> None:
    """Only the cleanup at the start has no time limit."""
    if cleanup_request.until:
        proceed()
        return
    cleanup_request.until = datetime.now(timezone.utc)
    after_handover(proceed)


def __init__(proceed: Proceed, self: Any) -> None:
    proceed()
    take_no_work(self)


def create_backup(proceed: Proceed, self: Any, context: Any, backup: Any) -> None:
    if not stored(backup).fail_reason:
        proceed()


def continue_backup(proceed: Proceed, self: Any, context: Any, backup: Any) -> None:
    now = stored(backup)
    if now.fail_reason or now.status == "available":
        self._cleanup_temp_volumes_snapshots_when_backup_created(context, now)
    else:
        proceed()


def restore_backup(
    proceed: Proceed, self: Any, context: Any, backup: Any, volume_id: str
) -> None:
    now = stored(backup)
    if (now.status, now.restore_volume_id) == ("restoring", volume_id):
        proceed()


def apply(patch: Patch) -> None:
    if patch.service == SCHEDULER:
        patch.wrap(extension("scheduler_manager"), do_cleanup)
        return
    patch.wrap(load("cinder.service").Service, __init__)
    manager = extension("backup_manager")
    patch.wrap(manager, create_backup)
    patch.wrap(manager, continue_backup)
    patch.wrap(manager, restore_backup)


CORRECTION = Correction(apply, services=(SCHEDULER, BACKUP))
