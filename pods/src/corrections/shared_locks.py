# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Keeps the locks of running work, and lets new work wait for the lock server.

Cinder gives up all locks as soon as it begins to stop, and can take no new one, also with locks in
files. Without an answer of the server, a volume stays in creating or deleting for ever, and tooz renews
a lock that it has failed to release.
"""

from __future__ import annotations

import logging
import time
from typing import Any

from ._correction import API, BACKUP, VOLUME, Correction
from ._patch import Patch, Proceed, load, need_attribute

LOG = logging.getLogger(__name__)
# Seconds between two attempts.
PAUSE = 5


def stop(proceed: Proceed, self: Any) -> None:
    """Each operation releases its own locks."""


def acquire(proceed: Proceed, self: Any, blocking: object) -> Any:
    while True:
        try:
            return proceed()
        except load("tooz").ToozError as error:
            if blocking is not True:
                raise
            LOG.warning("waiting for the lock server (%s)", type(error).__name__)
        time.sleep(PAUSE)


def release(proceed: Proceed, self: Any) -> Any:
    try:
        return proceed()
    except load("tooz").ToozError as error:
        LOG.warning("lock %s is left to expire (%s)", self.name, type(error).__name__)
        return False
    finally:
        self._coord._acquired_locks.discard(self)


def apply(patch: Patch) -> None:
    coordination = load("cinder.coordination")
    patch.wrap(coordination.Coordinator, stop)
    # An image needs only the library for its server.
    url = coordination.CONF.coordination.backend_url
    if not url.startswith(("redis:", "etcd3+")):
        return
    if url.startswith("redis:"):
        module = load("tooz.drivers.redis")
        driver, lock = module.RedisDriver, module.RedisLock
    else:
        module = load("tooz.drivers.etcd3gw")
        driver, lock = module.Etcd3Driver, module.Etcd3Lock
    need_attribute(lock, "_coord")
    need_attribute(driver, "_acquired_locks")
    patch.wrap(lock, release)
    # A request that waits would take a thread from those that need no lock.
    if patch.service != API:
        patch.wrap(lock, acquire)


CORRECTION = Correction(apply, services=(API, VOLUME, BACKUP))
