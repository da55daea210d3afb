# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Gives new work only to replicas that run.

The scheduler never forgets a backup service, and the API needs service_down_time for that. The
scheduler fails a backup if the only service restarts, although the request could wait in its queue. It
also keeps the first host and cluster that it has seen for a backend.
"""

from __future__ import annotations

from typing import Any

from ._correction import API, BACKUP, SCHEDULER, VOLUME, Correction
from ._database import admin
from ._patch import Patch, Proceed, load
from ._replicas import choose


def _get_any_available_backup_service(
    proceed: Proceed, self: Any, availability_zone: str | None
) -> Any:
    rows = load("cinder.objects").ServiceList.get_all_by_topic(admin(), BACKUP)
    if availability_zone:
        rows = [row for row in rows if row.availability_zone == availability_zone]
    return choose(rows)


def _update_backend_state_map(proceed: Proceed, self: Any) -> None:
    proceed()
    for backend in self.backend_state_map.values():
        host, cluster = backend.service["host"], backend.service["cluster_name"]
        backend.host, backend.cluster_name = host, cluster
        for name, pool in backend.pools.items():
            pool.host = f"{host}#{name}"
            pool.cluster_name = cluster and f"{cluster}#{name}"


def apply(patch: Patch) -> None:
    if patch.service == SCHEDULER:
        owner = load("cinder.scheduler.host_manager").HostManager
        patch.wrap(owner, _update_backend_state_map)
    else:
        owner = load("cinder.backup.api").API
    patch.wrap(owner, _get_any_available_backup_service)


CORRECTION = Correction(apply, services=(API, SCHEDULER, VOLUME))
