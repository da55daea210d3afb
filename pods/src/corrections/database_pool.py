# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Makes each process keep one pool of database connections.

A constructor of Cinder replaces the pool. The scheduler runs it for each new volume, and the backup
service for each operation. Connections that are in use at that moment stay open until Python's
garbage collector finds them, and a request that waits for one of them stalls. So no setting limits
the connections of a busy service. Cinder still replaces the pool before it forks.
"""

from __future__ import annotations

from contextvars import ContextVar
from typing import Any

from ._correction import API, BACKUP, SCHEDULER, VOLUME, Correction
from ._patch import Missing, Patch, Proceed, load, setting

CONSTRUCTING: ContextVar[bool] = ContextVar("constructing", default=False)


def __init__(proceed: Proceed, self: Any) -> None:
    with setting(CONSTRUCTING, True):
        proceed()


def dispose_engine(proceed: Proceed) -> None:
    if not CONSTRUCTING.get():
        proceed()


def apply(patch: Patch) -> None:
    # The constructor calls the function of the first module up to 2026.1, and then that of the second.
    modules = [load("cinder.db"), load("cinder.db.api")]
    owners = [module for module in modules if "dispose_engine" in vars(module)]
    if not owners:
        raise Missing("the function cinder.db.api.dispose_engine")
    for owner in owners:
        patch.wrap(owner, dispose_engine)
    patch.wrap(load("cinder.db.base").Base, __init__)


CORRECTION = Correction(apply, services=(API, SCHEDULER, VOLUME, BACKUP))
