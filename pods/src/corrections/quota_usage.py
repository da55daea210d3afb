# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Keeps the usage of a quota exact.

For the first volume of a type, Cinder creates the project's usage of that type, commits, and locks all
usages again. It keeps the values that it read before. So it overwrites the change of a simultaneous
request, and some quota stays reserved for ever.

If the API cannot send a new volume to the scheduler, it keeps the volume but returns its quota. The
deletion returns that quota again.
"""

from __future__ import annotations

from typing import Any

from ._correction import API, VOLUME, Correction
from ._database import database
from ._patch import Patch, Proceed, load


def _get_quota_usages(proceed: Proceed, context: Any) -> Any:
    context.session.flush()
    context.session.expire_all()
    return proceed()


def revert(proceed: Proceed, self: Any, context: Any, result: Any) -> None:
    """The flows that take over an existing volume use this task too, with another kind of result."""
    properties = result["volume_properties"] if isinstance(result, dict) else None
    if not isinstance(properties, load("cinder.objects").VolumeProperties):
        proceed()


def apply(patch: Patch) -> None:
    patch.wrap(database(), _get_quota_usages)
    patch.wrap(load("cinder.volume.flows.api.create_volume").QuotaCommitTask, revert)


CORRECTION = Correction(apply, services=(API, VOLUME))
