# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Lets a service start without failing the work that waits for it, or that others do.

A service that starts ends all unfinished work of its host name: also the backups in its queue, a volume
that a backup service fills, and the requests of other schedulers. lost-requests does that instead. A
backup service also takes requests before its driver is ready, and a scheduler before it knows a backend
that restarts too.
"""

from __future__ import annotations

import time
from contextvars import ContextVar
from typing import Any

from ._correction import BACKUP, SCHEDULER, VOLUME, Correction
from ._patch import Patch, Proceed, extension, load, need_attribute, setting
from ._replicas import take_no_work

# Seconds that a request waits for the driver.
DRIVER_START = 60
STARTED = time.monotonic()
IN_REQUEST: ContextVar[bool] = ContextVar("in_request", default=False)


def do_cleanup(proceed: Proceed, self: Any, context: Any, cleanup_request: Any) -> None:
    """Only the cleanup at the start has no time limit."""
    if cleanup_request.until:
        proceed()


def _wait_for_scheduler(proceed: Proceed, self: Any) -> None:
    """Cinder's own wait ends after a minute. Its option would also delay the first heartbeat."""
    proceed()
    end = STARTED + load("oslo_config.cfg").CONF.service_down_time
    while not self.driver.is_ready() and time.monotonic() < end:
        time.sleep(1)


def _cleanup_incomplete_backup_operations(proceed: Proceed, self: Any) -> None:
    pass


def __init__(proceed: Proceed, self: Any) -> None:
    proceed()
    take_no_work(self)


def is_working(proceed: Proceed, self: Any) -> Any:
    """A request proves that messages arrive. Debian's service would send itself one more, and get no
    answer while it stops or while all its threads are busy."""
    if not IN_REQUEST.get():
        return proceed()
    end = time.monotonic() + DRIVER_START
    while not self.is_initialized and time.monotonic() < end:
        time.sleep(1)
    return self.is_initialized


def create_backup(proceed: Proceed, self: Any) -> None:
    with setting(IN_REQUEST, True):
        proceed()


def delete_backup(proceed: Proceed, self: Any) -> None:
    with setting(IN_REQUEST, True):
        proceed()


def apply(patch: Patch) -> None:
    manager = extension(patch.service.removeprefix("cinder-") + "_manager")
    if patch.service == SCHEDULER:
        patch.wrap(manager, _wait_for_scheduler)
    if patch.service != BACKUP:
        patch.wrap(manager, do_cleanup)
        return
    need_attribute(manager, "is_initialized")
    patch.wrap(load("cinder.service").Service, __init__)
    patch.wrap(manager, _cleanup_incomplete_backup_operations)
    patch.wrap(manager, is_working)
    patch.wrap(manager, create_backup)
    patch.wrap(manager, delete_backup)


CORRECTION = Correction(
    apply, services=(SCHEDULER, VOLUME, BACKUP), needs="lost-requests"
)
