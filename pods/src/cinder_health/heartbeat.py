# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Tells whether the service of this pod sends its heartbeats to the database.

The correction heartbeat-record makes the service note each heartbeat in a file.
The readiness probe reads that file. The database could not tell the same: all schedulers
share one row, and a query would cost each pod a process and a connection.

Without the file nothing is known, and no pod is unready or restarted for it. That is the
case for a service whose Cinder has other internals.
"""

from __future__ import annotations

import contextlib
import json
import os
import sys
import time
import urllib.parse
from collections.abc import Callable
from typing import Any

from .settings import INTERVAL, TMP

# How long a heartbeat may be overdue. The kubelet needs 15 more seconds for three probes.
GRACE = 5 * INTERVAL
# A scheduler waits up to a minute for the volume services before its first heartbeat.
START = 6 * INTERVAL
# The share of one core from which a backup service is busy. At rest it uses about 0.01.
BUSY = 0.1

FILE = os.path.join(TMP, "cinder-health-heartbeat.json")

# How far the service got with its latest heartbeat.
SENT, CHECKING, WRITING, REFUSED = "sent", "checking", "writing", "refused"


def read() -> dict[str, Any]:
    """Return the notes of the service. They are empty if nothing is known."""
    try:
        with open(FILE, encoding="utf-8") as file:
            return dict(json.load(file))
    except (OSError, ValueError):
        return {}


def write(notes: dict[str, Any]) -> None:
    # A backup service can have several processes.
    new = f"{FILE}.{os.getpid()}"
    try:
        with open(new, "w", encoding="utf-8") as file:
            json.dump(notes, file)
        os.replace(new, FILE)
    except OSError:
        # A full disk must not look like a missing heartbeat.
        forget()


def update(**changes: object) -> None:
    if notes := read():
        write(notes | changes)


def forget() -> None:
    with contextlib.suppress(OSError):
        os.remove(FILE)


class Recorder:
    """Notes the heartbeats of a cinder.service.Service.

    Its method report_state returns nothing and swallows errors. A heartbeat counts as sent
    unless the manager's is_working or the service's model_disconnected says otherwise.
    """

    def __init__(self, service: Any, module: Any) -> None:
        self.service = service
        self.caller = module.__name__
        self.settings = {
            "binary": service.binary,
            "interval": float(service.report_interval),
            "down_time": float(module.CONF.service_down_time),
        }
        self.working = True
        self.check: Callable[[], object] = service.manager.is_working
        self.report: Callable[[], object] = service.report_state
        service.manager.is_working = self.is_working
        service.report_state = self.report_state

    def sent(self, delay: float = 0) -> None:
        now = {"at": time.monotonic() + delay, "cpu": time.process_time()}
        write(read() | self.settings | now | {"pid": os.getpid(), "stage": SENT})

    def refused(self) -> bool:
        return bool(getattr(self.service, "model_disconnected", False))

    def enter(self, stage: str) -> None:
        # The cause must not change with each attempt while the database refuses them.
        if not self.refused():
            update(stage=stage)

    def is_working(self) -> object:
        # The backup service also calls this method for its capabilities.
        if sys._getframe(1).f_globals.get("__name__") != self.caller:
            return self.check()
        self.enter(CHECKING)
        result = self.check()
        self.working = bool(result)
        if result:
            self.enter(WRITING)
        return result

    def report_state(self) -> None:
        self.report()
        if not self.working:
            update(stage=CHECKING)
        elif self.refused():
            update(stage=REFUSED)
        else:
            self.sent()


def process(notes: dict[str, Any]) -> tuple[str, float]:
    """Return the state of the service's process, and its CPU seconds since the last heartbeat."""
    try:
        with open(f"/proc/{notes['pid']}/stat", "rb") as file:
            fields = file.read().rpartition(b")")[2].split()
    except OSError:
        return "", 0
    ticks = int(fields[11]) + int(fields[12])
    return fields[0].decode(), ticks / os.sysconf("SC_CLK_TCK") - notes["cpu"]


def start_makes_progress(notes: dict[str, Any]) -> bool:
    """Tell whether a volume service that starts has recently read another of its volumes."""
    last = notes.get("progress")
    return bool(last and time.monotonic() < last + notes["interval"] + GRACE)


def overdue(notes: dict[str, Any]) -> bool:
    """Tell whether a heartbeat is missing, even if the pod is still ready."""
    return bool(notes and time.monotonic() > notes["at"] + notes["interval"] + INTERVAL)


def missing(notes: dict[str, Any]) -> bool:
    """Tell whether the last heartbeat is too old for a ready pod."""
    if not notes:
        return False
    age = time.monotonic() - notes["at"]
    if age > notes["down_time"]:
        return True
    if age <= notes["interval"] + GRACE:
        return False
    # Compression can starve the heartbeats. Such a service is ready until Cinder takes it for down.
    if notes["binary"] == "cinder-backup" and notes["stage"] != REFUSED:
        return bool(process(notes)[1] < BUSY * age)
    return True


def halted(notes: dict[str, Any]) -> str | None:
    """Return a cause of missing heartbeats that also explains missing connections, or None."""
    if not missing(notes):
        return None
    if notes.get("stopping"):
        return "heartbeat: the service is shutting down and finishes its work"
    if process(notes)[0] in ("T", "t"):
        return "heartbeat: the process of the service is stopped; send it SIGCONT or delete the pod"
    return None


def database_name() -> str:
    url = urllib.parse.urlsplit(os.environ["OS_DATABASE__CONNECTION"])
    return f"database {url.path[1:]} on {url.hostname}"


def cannot_write() -> str:
    """Return the message for a database that refuses the heartbeats or has no connection."""
    return (
        f"database: the service cannot write its heartbeat to {database_name()}; "
        "check whether it is unreachable, read-only, full or out of connections"
    )


def problem(notes: dict[str, Any]) -> str | None:
    """Return why heartbeats are missing, or None. The text does not change while the cause stays."""
    if not missing(notes):
        return None
    return {
        REFUSED: cannot_write(),
        WRITING: f"database: {database_name()} does not answer the heartbeat of the service; "
        "check the server, its locks and the network",
        CHECKING: "heartbeat: the service sends none, because its check of its driver "
        "or of the message broker fails; read the log of the container",
    }.get(
        notes["stage"],
        "heartbeat: the service has stopped sending it; "
        "read the log of the container, and delete the pod if this lasts",
    )
