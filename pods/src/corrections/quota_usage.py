# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Keeps the usage of a quota exact.

For the first volume of a type, Cinder creates the project's usage of that type, commits, and locks all
usages again. It keeps the values that it read before. So it overwrites the change of a simultaneous
request, and some quota stays reserved for ever.

If the API cannot send a new volume to the scheduler, it keeps the volume but returns its quota. The
deletion returns that quota again.

In the retype of an attached volume, Cinder moves the usage to the new type as soon as Nova begins to
copy. If Nova fails, the volume keeps its type, and the usage stays with the new one.
"""

from __future__ import annotations

from typing import Any

from ._correction import API, VOLUME, Correction
from ._database import admin, database
from ._patch import Patch, Proceed, extension, load, need

# Changes no row if Cinder has given up the retype, or if Nova repeats its request.
FAIL_MIGRATION = """UPDATE volumes SET migration_status = 'error'
WHERE id = :id AND migration_status = 'migrating' AND previous_status = 'in-use'"""


def _get_quota_usages(proceed: Proceed, context: Any) -> Any:
    context.session.flush()
    context.session.expire_all()
    return proceed()


def revert(proceed: Proceed, self: Any, context: Any, result: Any) -> None:
    """The flows that take over an existing volume use this task too, with another kind of result."""
    properties = result["volume_properties"] if isinstance(result, dict) else None
    if not isinstance(properties, load("cinder.objects").VolumeProperties):
        proceed()


def move_usage_back(volume: Any, new_volume: Any) -> None:
    """Move the usage of a volume from the new type back to the old one, once for each retype.

    Nova can fail before Cinder has committed, so the usage must be able to go below zero for a moment.
    A reservation would stop at zero. A new count would lose the other retypes that Nova is still copying.
    """
    db, context = database(), admin()
    with db.main_context_manager.writer.using(context) as session:
        usages = db._get_quota_usages(context, volume.project_id)
        fail_migration = load("sqlalchemy").text(FAIL_MIGRATION)
        if not session.execute(fail_migration, {"id": volume.id}).rowcount:
            return
        old_type, new_type = volume.volume_type_id, new_volume.volume_type_id
        for type_id, sign in (old_type, 1), (new_type, -1):
            type_name = db.volume_type_get(context, type_id, inactive=True)["name"]
            for resource, amount in ("volumes", 1), ("gigabytes", volume.size):
                if usage := usages.get(f"{resource}_{type_name}"):
                    usage.in_use += sign * amount


def migrate_volume_completion(
    proceed: Proceed, self: Any, *, volume: Any, new_volume: Any, error: bool
) -> Any:
    changes_type = volume.volume_type_id != new_volume.volume_type_id
    if error and changes_type:
        retry = load("oslo_db.api").wrap_db_retry(max_retries=5, retry_on_deadlock=True)
        retry(move_usage_back)(volume, new_volume)
    return proceed()


def apply(patch: Patch) -> None:
    patch.wrap(database(), _get_quota_usages)
    patch.wrap(load("cinder.volume.flows.api.create_volume").QuotaCommitTask, revert)
    if patch.service == VOLUME:
        need(database(), "_get_quota_usages", "project_id")
        need(database(), "volume_type_get", "inactive")
        patch.wrap(extension("volume_manager"), migrate_volume_completion)


CORRECTION = Correction(apply, services=(API, VOLUME))
