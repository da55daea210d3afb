# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Runs cinder-volume-usage-audit, and waits for the bus. That command would lose messages and succeed."""

from __future__ import annotations

import logging
import time
from typing import Any

from cinder.cmd import volume_usage_audit
from oslo_messaging import transport

LOG = logging.getLogger("cinder.usage")
PAUSE = 10

send = transport.Transport._send_notification


def send_until_it_works(
    self: Any, target: Any, context: Any, message: Any, **options: Any
) -> None:
    """The deadline of the Job ends the wait."""
    while True:
        try:
            send(self, target, context, dict(message), **options)
            return
        except Exception as error:  # noqa: BLE001 - each library has its own errors
            LOG.error("cannot send a notification: %s", type(error).__name__)
            time.sleep(PAUSE)


transport.Transport._send_notification = send_until_it_works
volume_usage_audit.main()
