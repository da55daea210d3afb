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
from ._database import admin, database, sql, utc_now
from ._patch import Patch, Proceed, extension, load

ADD = """UPDATE quota_usages SET in_use = in_use + :amount, updated_at = :now
WHERE project_id = :project AND resource = :resource AND deleted = 0"""


def _get_quota_usages(proceed: Proceed, context: Any) -> Any:
    context.session.flush()
    context.session.expire_all()
    return proceed()


def revert(proceed: Proceed, self: Any, context: Any, result: Any) -> None:
    """The flows that take over an existing volume use this task too, with another kind of result."""
    properties = result["volume_properties"] if isinstance(result, dict) else None
    if not isinstance(properties, load("cinder.objects").VolumeProperties):
        proceed()


def add_usage(volume: Any, type_id: str, count: int) -> None:
    """Change the usage of a type by a number of such volumes, without a reservation.

    Nova can fail before Cinder has committed. The usage is then below zero until that commit, which a
    reservation would prevent. A new count would lose the other retypes that Nova is still copying.
    """
    name = database().volume_type_get(admin(), type_id, inactive=True)["name"]
    for resource, amount in ("volumes", count), ("gigabytes", count * volume.size):
        sql(
            ADD,
            project=volume.project_id,
            resource=f"{resource}_{name}",
            amount=amount,
            now=utc_now(),
        )


def migrate_volume_completion(
    proceed: Proceed, self: Any, *, volume: Any, new_volume: Any, error: bool
) -> Any:
    waits_for_nova = (
        volume.previous_status == "in-use" and volume.migration_status == "migrating"
    )
    changes_type = volume.volume_type_id != new_volume.volume_type_id
    result = proceed()
    if error and waits_for_nova and changes_type:
        add_usage(volume, volume.volume_type_id, 1)
        add_usage(volume, new_volume.volume_type_id, -1)
    return result


def apply(patch: Patch) -> None:
    patch.wrap(database(), _get_quota_usages)
    patch.wrap(load("cinder.volume.flows.api.create_volume").QuotaCommitTask, revert)
    if patch.service == VOLUME:
        patch.wrap(extension("volume_manager"), migrate_volume_completion)


CORRECTION = Correction(apply, services=(API, VOLUME))
