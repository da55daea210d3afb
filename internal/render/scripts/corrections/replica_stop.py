# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Lets a replica that stops leave new requests to the others.

A service stays a consumer of its queues until its work has ended, but reads none of them. A backup
service has a queue of its own, and each backup needs two messages from it.
"""

from __future__ import annotations

import functools
import logging
import threading
import time
from typing import Any

from ._correction import BACKUP, SCHEDULER, VOLUME, Correction
from ._patch import Patch, Proceed, load, need
from ._replicas import admin, take_no_work

LOG = logging.getLogger(__name__)
# Seconds in which another service notes a choice that it has already made.
CHOICE = 3
# Seconds that a backup service waits for messages. Running work gets the whole grace period.
LAST_MESSAGES = 300
# Seconds in which a listener with a connection runs a task.
LISTENER = 10


def cancel_consumers(service: Any) -> None:
    """Only the thread of a listener may use its connection."""

    def cancel(connection: Any, done: threading.Event) -> None:
        try:
            for consumer, tag in connection._consumers.items():
                consumer.cancel(tag)
        finally:
            done.set()

    events = []
    for server in (
        service.rpcserver,
        service.backend_rpcserver,
        service.cluster_rpcserver,
    ):
        if server:
            listener = server.listener._poll_style_listener
            events.append(threading.Event())
            task = functools.partial(cancel, listener.conn, events[-1])
            listener._message_operations_handler.do(task)
    for event in events:
        event.wait(LISTENER)


def unfinished_backups(service: Any) -> set[str]:
    # A heartbeat may have been under way.
    take_no_work(service)
    backups = load("cinder.objects").BackupList
    found: set[str] = set()
    # In 2025.1, a filter takes only one value.
    for status in "creating", "restoring", "deleting":
        filters = {"host": service.host, "status": status}
        found.update(backup.id for backup in backups.get_all(admin(), filters=filters))
    return found


def finish_backups(service: Any) -> None:
    """Later backups do not count. They arrive only if no other replica runs, and would never end the wait."""
    take_no_work(service)
    time.sleep(CHOICE)
    end = time.monotonic() + LAST_MESSAGES
    waiting = unfinished_backups(service)
    while waiting and time.monotonic() < end:
        time.sleep(1)
        waiting &= unfinished_backups(service)


def report_state(proceed: Proceed, self: Any) -> None:
    if "stopping" not in vars(self):
        proceed()


def stop(proceed: Proceed, self: Any) -> None:
    if "stopping" not in vars(self):
        self.stopping = True
        prepare = finish_backups if self.binary == BACKUP else cancel_consumers
        try:
            prepare(self)
        except Exception:
            LOG.exception("this replica may get requests while it stops")
    proceed()


def apply(patch: Patch) -> None:
    need(load("oslo_messaging._drivers.impl_rabbit").Consumer, "cancel", "tag")
    need(load("oslo_messaging._drivers.amqpdriver").MessageOperationsHandler, "do")
    service = load("cinder.service").Service
    patch.wrap(service, report_state)
    patch.wrap(service, stop)


CORRECTION = Correction(apply, services=(SCHEDULER, VOLUME, BACKUP))
