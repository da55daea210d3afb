# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""How the pods of a service share work, and hand it over.

The age of its heartbeat says whether a backup replica takes new work. Unlike a disabled service, an
old heartbeat needs nobody to take it back.
"""

from __future__ import annotations

import threading
from collections.abc import Callable
from datetime import datetime, timedelta, timezone
from typing import Any

from ._patch import load

MISSED_HEARTBEATS = 3
# Seconds after which a volume service has taken over each request of a scheduler that runs.
HANDOVER = 150


def admin() -> Any:
    return load("cinder.context").get_admin_context()


def stored(backup: Any) -> Any:
    """A message has the backup as its sender saw it."""
    return type(backup).get_by_id(admin().elevated(read_deleted="yes"), backup.id)


def after_handover(work: Callable[[], None]) -> None:
    """Do some work later, unless the process ends before."""
    timer = threading.Timer(HANDOVER, work)
    timer.daemon = True
    timer.start()


def heartbeat_limit() -> datetime:
    """Return the time after which a replica that takes work has sent a heartbeat."""
    interval = load("oslo_config.cfg").CONF.report_interval
    return datetime.now(timezone.utc) - timedelta(seconds=MISSED_HEARTBEATS * interval)


def take_no_work(service: Any) -> None:
    """Make the heartbeat of a service too old for new work. Cinder still shows the service as up."""
    values = {"updated_at": heartbeat_limit().replace(tzinfo=None, microsecond=0)}
    load("cinder.db.api").service_update(admin(), service.origin_service_id, values)
