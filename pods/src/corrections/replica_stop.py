# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Lets a service that stops leave new requests to the other replicas, or to its next pod.

A service stays a consumer of its queues until its work has ended, but reads none of them. It sends no
heartbeats meanwhile, so the scheduler would fail the requests that can wait for the next pod. A backup
service has a queue of its own, and each backup needs two messages from it.
"""

from __future__ import annotations

import functools
import logging
import threading
import time
from typing import Any

from ._budget import waiting_requests
from ._correction import BACKUP, SCHEDULER, VOLUME, Correction
from ._database import admin, utc_now
from ._patch import Patch, Proceed, load, need, need_attribute
from ._replicas import set_heartbeat, take_no_work
from .lost_requests import UNFINISHED

LOG = logging.getLogger(__name__)
# Seconds in which another service notes a choice that it has already made.
CHOICE = 3
# Seconds that a backup service waits for messages. Running work gets the whole grace period.
LAST_MESSAGES = 300


def cancel(connection: Any) -> None:
    for consumer, tag in connection._consumers.items():
        consumer.cancel(tag)


def cancel_consumers(service: Any) -> None:
    """Only the thread of a listener may use its connection. It runs the task at the latest when it stops."""
    for server in (
        service.rpcserver,
        service.backend_rpcserver,
        service.cluster_rpcserver,
    ):
        if server:
            listener = server.listener._poll_style_listener
            task = functools.partial(cancel, listener.conn)
            listener._message_operations_handler.do(task)


def migrations() -> set[int]:
    messages: dict[int, Any] = {key: work[0] for key, work in list(UNFINISHED.items())}
    return {
        k for k, m in messages.items() if m["method"] in ("migrate_volume", "retype")
    }


def leave_queues(service: Any) -> None:
    """A migration calls the queue of its own service, so the service goes on until its earlier ones end."""
    earlier = set(UNFINISHED)
    # A burst can take minutes, in which no other pod would answer the attachments.
    while waiting_requests() and not service.cluster and earlier:
        time.sleep(1)
        earlier &= set(UNFINISHED)
    waiting = migrations()
    while waiting := waiting & migrations():
        time.sleep(1)
    cancel_consumers(service)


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


def stay_up(service: Any) -> None:
    """Run until the process ends. A scheduler that restarts too needs the capabilities again."""
    while True:
        try:
            if service.binary == BACKUP:
                take_no_work(service)
            else:
                set_heartbeat(service.origin_service_id, utc_now())
                service.manager._publish_service_capabilities(admin())
        except Exception as error:  # noqa: BLE001 - a server may be down
            LOG.warning("cannot send a heartbeat: %s", type(error).__name__)
        time.sleep(service.report_interval)


def report_state(proceed: Proceed, self: Any) -> None:
    if "stopping" not in vars(self):
        proceed()


def stop(proceed: Proceed, self: Any) -> None:
    # The process that forks the services stops its own copies, which have not started.
    if self.rpcserver and "stopping" not in vars(self):
        self.stopping = True
        if self.binary != SCHEDULER and self.report_interval:
            threading.Thread(target=stay_up, args=(self,), daemon=True).start()
        prepare = finish_backups if self.binary == BACKUP else leave_queues
        try:
            prepare(self)
        except Exception:
            LOG.exception("this replica may get requests while it stops")
    proceed()


def apply(patch: Patch) -> None:
    rabbit = load("oslo_messaging._drivers.impl_rabbit")
    amqp = load("oslo_messaging._drivers.amqpdriver")
    adapter = load("oslo_messaging._drivers.base").PollStyleListenerAdapter
    service = load("cinder.service").Service
    need(rabbit.Consumer, "cancel", "tag")
    need(amqp.MessageOperationsHandler, "do")
    need(
        load("cinder.manager").SchedulerDependentManager,
        "_publish_service_capabilities",
    )
    need_attribute(rabbit.Connection, "_consumers")
    need_attribute(amqp.AMQPListener, "conn", "_message_operations_handler")
    need_attribute(adapter, "_poll_style_listener")
    need_attribute(service, "rpcserver", "backend_rpcserver", "cluster_rpcserver")
    patch.wrap(service, report_state)
    patch.wrap(service, stop)


CORRECTION = Correction(apply, services=(SCHEDULER, VOLUME, BACKUP))
