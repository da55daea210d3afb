# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""How the pods of a service share work, and hand it over.

The age of its heartbeat says whether a backup replica takes new work. Unlike a disabled service, an
old heartbeat needs nobody to take it back.
"""

from __future__ import annotations

import random
import re
from collections.abc import Iterable
from datetime import datetime, timedelta, timezone
from typing import Any

from ._database import admin
from ._patch import load

MISSED_HEARTBEATS = 3


def heartbeat_limit() -> datetime:
    """Return the time after which a replica that takes work has sent a heartbeat."""
    interval = load("oslo_config.cfg").CONF.report_interval
    return datetime.now(timezone.utc) - timedelta(seconds=MISSED_HEARTBEATS * interval)


def first_replica(host: str) -> str:
    return re.sub(r"_replica[2-9](?=@|$)", "", host.partition("#")[0])


def last_seen(service: Any) -> Any:
    return service.updated_at or service.created_at


def choose(services: Iterable[Any]) -> str | None:
    """Return the host of a backup replica that takes work, or else of one that is still up."""
    rows = [row for row in services if row.is_up and not row.disabled]
    heartbeats = {str(row.host): last_seen(row) for row in rows}
    if recent := [
        host for host, time in heartbeats.items() if time > heartbeat_limit()
    ]:
        return random.choice(recent)
    return max(heartbeats, key=heartbeats.__getitem__, default=None)


def set_heartbeat(service_id: int | None, time: datetime) -> None:
    """A service that is down stays down."""
    if load("cinder.objects").Service.get_by_id(admin(), service_id).is_up:
        values = {"updated_at": time.replace(tzinfo=None, microsecond=0)}
        load("cinder.db.api").service_update(admin(), service_id, values)


def take_no_work(service: Any) -> None:
    """Make a backup service get work only if no other one runs. Cinder still shows it as up."""
    set_heartbeat(service.origin_service_id, heartbeat_limit())
