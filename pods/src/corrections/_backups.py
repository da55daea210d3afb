# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""What the guards know about the backups of a volume."""

from __future__ import annotations

from typing import Any

from ._database import sql
from ._patch import load

# A detachment resets the status of a volume, so only this table shows that a backup reads it.
RUNNING = """SELECT id FROM backups
WHERE volume_id = :volume AND deleted = 0 AND snapshot_id IS NULL AND status = 'creating'"""
# A deletion sets another status before it removes data.
USABLE = "SELECT id FROM backups WHERE id = :id AND deleted = 0 AND status IN ('available', 'restoring')"


def running_backups(volume_id: str) -> list[str]:
    """Return the IDs of the unfinished backups of a volume, without those of its snapshots."""
    return [row.id for row in sql(RUNNING, volume=volume_id)]


def is_usable(backup_id: str) -> bool:
    return bool(sql(USABLE, id=backup_id))


def make_full(context: Any, backup: Any) -> None:
    """Turn an incremental backup that has not begun into a full one, and tell its owner."""
    backup.parent = backup.parent_id = None
    backup.save()
    fields = load("cinder.message.message_field")
    load("cinder.message.api").API().create(
        context,
        fields.Action.BACKUP_CREATE,
        resource_uuid=backup.volume_id,
        detail=fields.Detail.INCREMENTAL_BACKUP_FORCES_FULL_BACKUP,
        level="WARNING",
    )
