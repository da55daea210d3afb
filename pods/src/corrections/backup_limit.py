# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Applies backup_max_operations to the copy of a backup's data.

Cinder 2025.1 limits only the short step before it. So any number of backups run at once, and each
needs memory for its chunks.
"""

from __future__ import annotations

from ._correction import BACKUP, Correction
from ._patch import Patch, extension, load, need


def apply(patch: Patch) -> None:
    own = need(load("cinder.backup.manager").BackupManager, "continue_backup")
    # Later releases have the decorator. With a second one, the backups would wait for each other.
    if hasattr(own, "__wrapped__"):
        return
    limit = need(load("cinder.utils"), "limit_operations")
    manager = extension("backup_manager")
    patch.set(manager, "continue_backup", limit(manager.continue_backup))


CORRECTION = Correction(apply, services=(BACKUP,))
