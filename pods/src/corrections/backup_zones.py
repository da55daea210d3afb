# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Lets the one backup service work for all availability zones. It mounts all backends.

Cinder would look for a backup service in the zone of the volume or of the backup.
"""

from __future__ import annotations

from typing import Any

from ._correction import API, SCHEDULER, VOLUME, Correction
from ._patch import Patch, Proceed, extension, load


def _get_available_backup_service_host(
    proceed: Proceed, self: Any, host: Any, az: Any
) -> Any:
    return proceed(az=None)


def apply(patch: Patch) -> None:
    if patch.service == API:
        owner = extension("backup_api_class")
    elif patch.service == SCHEDULER:
        # This module registers the option.
        load("cinder.scheduler.driver")
        owner = extension("scheduler_host_manager")
    else:
        # For a volume from a backup, the volume service ignores backup_api_class.
        owner = load("cinder.backup.api").API
    patch.wrap(owner, _get_available_backup_service_host)


CORRECTION = Correction(apply, services=(API, SCHEDULER, VOLUME))
