# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Keeps notifications in memory while their bus is down, and sends them later.

Cinder sends each one within the operation. So an outage either stops the volumes, or loses the messages.
"""

from __future__ import annotations

import functools
import logging
import os
import queue
import threading
import time
from collections.abc import Callable
from typing import Any

from ._correction import API, BACKUP, SCHEDULER, VOLUME, Correction
from ._patch import Patch, Proceed, load

LOG = logging.getLogger("cinder.notifications")

MAX_MESSAGES = 5000
# Seconds that an operation waits for its message, and seconds between two attempts.
PATIENCE = 1
PAUSE = 5


class Sender:
    """Sends the messages of one topic in their order. Its thread ends with the process."""

    def __init__(self, topic: str) -> None:
        self._topic = topic
        self._messages: queue.Queue[tuple[Callable[[], None], threading.Event]] = (
            queue.Queue(MAX_MESSAGES)
        )
        self._late = False
        threading.Thread(target=self._run, daemon=True).start()

    def add(self, send: Callable[[], None]) -> None:
        """Wait while the bus works. So a service that finishes its work has sent everything."""
        sent = threading.Event()
        try:
            self._messages.put_nowait((send, sent))
        except queue.Full:
            LOG.error("a message for %s is lost: too many are waiting", self._topic)
            return
        if not self._late and not sent.wait(PATIENCE):
            self._late = True

    def _run(self) -> None:
        while True:
            send, sent = self._messages.get()
            while not self._try(send):
                time.sleep(PAUSE)
            sent.set()
            if self._messages.empty():
                self._late = False

    def _try(self, send: Callable[[], None]) -> bool:
        """Return whether the message needs no further attempt."""
        try:
            send()
        except Exception as error:  # noqa: BLE001 - each library has its own errors
            kind = type(error)
            if kind in (TypeError, ValueError):
                LOG.error("a message for %s is lost: it is no JSON", self._topic)
                return True
            LOG.error(
                "messages for %s wait for the bus: %s", self._topic, kind.__name__
            )
            return False
        return True


@functools.cache
def sender_of(transport: object, topic: str, process: int) -> Sender:
    """A child process needs its own sender, because a fork copies no thread."""
    return Sender(topic)


def _send_notification(
    proceed: Proceed, self: Any, target: Any, ctxt: Any, message: Any
) -> None:
    # The driver changes the message, which all topics share.
    sender = sender_of(self, target.topic, os.getpid())
    sender.add(lambda: proceed(message=dict(message)))


def apply(patch: Patch) -> None:
    patch.wrap(load("oslo_messaging.transport").Transport, _send_notification)


CORRECTION = Correction(apply, services=(API, SCHEDULER, VOLUME, BACKUP))
