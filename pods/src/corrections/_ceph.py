# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Lets the drivers for volumes and backups delete as the command rbd does: in a full pool, and after a kill.

Ceph holds back all writes to a full pool, also those that free space, unless the client asks it to try.

If a client dies while it removes an image, that image keeps its space, but nobody can open it.
Cinder then thinks that the image is gone. A second removal frees the space.
"""

from __future__ import annotations

import contextlib
import errno
from collections.abc import Callable, Iterator
from contextvars import ContextVar
from typing import Any

from ._budget import DELETION_BUDGETS, Budget
from ._patch import Patch, Proceed, load, setting
from ._states import LOG

TRY_IF_FULL: ContextVar[bool] = ContextVar("try_if_full", default=False)
# A write that Ceph holds back keeps a connection and one of the few native threads.
WAITING_FOR_SPACE = Budget(lambda: 1)


def _connect_to_rados(proceed: Proceed, self: Any) -> Any:
    cluster, pool = proceed()
    if TRY_IF_FULL.get():
        pool.set_osdmap_full_try()
    return cluster, pool


def delete(proceed: Proceed, self: Any) -> Any:
    """Renaming an image and flattening its clones need space. After an error, the owner could not delete again."""
    try:
        with setting(TRY_IF_FULL, True):
            return proceed()
    except Exception as error:
        if getattr(error, "errno", None) not in (errno.EDQUOT, errno.ENOSPC):
            raise
    LOG.warning("a deletion needs space in a full pool, and waits for it")
    # The deletions that free the space need the share.
    for budget in DELETION_BUDGETS:
        budget.give_back()
    with WAITING_FOR_SPACE.share():
        return proceed()


def threaded(target: Any) -> Any:
    """Run the methods of an object in native threads. Otherwise one that waits for Ceph stops the service."""
    wrap = getattr(load("cinder.utils"), "tpool_wrap", None)
    return (wrap or load("eventlet.tpool").Proxy)(target)


@contextlib.contextmanager
def open_image(
    driver: Any, client: Any, name: str, *, read_only: bool = True
) -> Iterator[Any]:
    """In a full pool, even the opening for writes waits."""
    image = threaded(
        threaded(driver.rbd).Image(client.ioctx, name, read_only=read_only)
    )
    try:
        yield image
    finally:
        image.close()


def connect(driver: Any, pool: str | None = None) -> Any:
    """Without a pool, the driver takes its own."""
    return load("cinder.volume.drivers.rbd").RADOSClient(driver, pool)


def repeat_while_busy(driver: Any, removal: Callable[[], None]) -> None:
    """Try for a minute. By default, Ceph counts a dead client as a user of its image for 30 seconds."""
    retry = load("cinder.utils").retry
    retry(driver.rbd.ImageBusy, interval=5, retries=13, backoff_rate=1)(removal)()


def delete_in_full_pools(patch: Patch, driver: Any, *deletions: str) -> None:
    patch.wrap(driver, _connect_to_rados)
    for name in deletions:
        patch.wrap(driver, delete, name=name)
