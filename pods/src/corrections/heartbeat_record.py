# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Makes a service note its heartbeats in a file, for its readiness probe.

Cinder only logs a heartbeat that fails. cinder_health/heartbeat.py has the file and its readers.
"""

from __future__ import annotations

import contextlib
from typing import Any

from cinder_health import heartbeat

from ._correction import BACKUP, SCHEDULER, VOLUME, Correction
from ._patch import Patch, Proceed, load, need


def start(proceed: Proceed, self: Any) -> None:
    recorder = None
    with contextlib.suppress(AttributeError, TypeError):
        if self.report_interval:
            recorder = heartbeat.Recorder(self, load("cinder.service"))
    # Cinder starts a process again when it dies. Only a heartbeat may count for that one.
    if not recorder or heartbeat.read():
        proceed()
        return
    recorder.sent(heartbeat.START)
    proceed()
    recorder.sent()


def apply(patch: Patch) -> None:
    service = load("cinder.service").Service
    need(service, "report_state")
    patch.wrap(service, start)


CORRECTION = Correction(apply, services=(SCHEDULER, VOLUME, BACKUP))
