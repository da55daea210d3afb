# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Tells whether the service of this pod sends its heartbeats to the database.

The correction heartbeat-record makes the service note each heartbeat in a file.
The script health reads that file. The database could not tell the same: all schedulers
share one row, and a query would cost each pod a process and a connection.

Without the file nothing is known, and no pod is unready or restarted for it. That is the
case for a service that started with older scripts, or whose Cinder has other internals.
"""

from __future__ import annotations

import contextlib
import json
import os
import sys
import time
import urllib.parse

# Importing typing and subprocess would slow down every probe.
TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from subprocess import Popen
    from typing import Any

# Seconds between two tests. All other durations follow from it.
INTERVAL = float(os.environ.get("CINDER_HEALTH_INTERVAL", "10"))
# How long a heartbeat may be overdue. The kubelet needs 15 more seconds for three probes.
GRACE = 5 * INTERVAL
# A scheduler waits up to a minute for the volume services before its first heartbeat.
START = 6 * INTERVAL
# How long a scheduler gets to recover by itself. A call to the broker can hang for a minute.
RECOVERY = 9 * INTERVAL
# The share of one core from which a backup service is busy. At rest it uses about 0.01.
BUSY = 0.1

TMP = (
    os.environ["TMPDIR"] if os.access(os.environ.get("TMPDIR", ""), os.W_OK) else "/tmp"
)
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


def problem(notes: dict[str, Any]) -> str | None:
    """Return why heartbeats are missing, or None. The text does not change while the cause stays."""
    if not missing(notes):
        return None
    url = urllib.parse.urlsplit(os.environ["OS_DATABASE__CONNECTION"])
    database = f"database {url.path[1:]} on {url.hostname}"
    return {
        REFUSED: f"database: the service cannot write its heartbeat to {database}; "
        "check whether it is read-only, full or out of connections",
        WRITING: f"database: {database} does not answer the heartbeat of the service; "
        "check the server, its locks and the network",
        CHECKING: "heartbeat: the service sends none, because its check of its driver "
        "or of the message broker fails; read the log of the container",
    }.get(
        notes["stage"],
        "heartbeat: the service has stopped sending it; "
        "read the log of the container, and delete the pod if this lasts",
    )


def test_servers(*arguments: str) -> None:
    """Write to the database and to the broker without any effect. Raise an error if one refuses."""
    import oslo_messaging
    import sqlalchemy
    from oslo_config.cfg import CONF

    engine = sqlalchemy.create_engine(
        os.environ["OS_DATABASE__CONNECTION"],
        poolclass=sqlalchemy.pool.NullPool,
        isolation_level="READ COMMITTED",
    )
    # The server would skip an update that changes nothing, and so hide a full disk.
    count = sqlalchemy.text(
        "UPDATE services SET report_count = report_count + :step "
        "WHERE `binary` = 'cinder-scheduler' AND deleted = 0"
    )
    with engine.begin() as connection:
        for step in (1, -1):
            connection.execute(count, {"step": step})
    CONF(list(arguments), project="cinder")
    # No queue has this topic, so the broker confirms the message and drops it.
    target = oslo_messaging.Target(topic="cinder-health")
    transport = oslo_messaging.get_rpc_transport(CONF)
    oslo_messaging.get_rpc_client(transport, target).cast({}, "test")


def await_stuck_scheduler(test: list[str], deadline: float) -> None:
    """Return when heartbeats stay missing although the command test succeeds all the time."""
    import subprocess

    def servers_work() -> bool:
        try:
            # An error may quote a URL with its password.
            done = subprocess.run(
                test, capture_output=True, timeout=deadline, check=False
            )
        except (OSError, subprocess.TimeoutExpired):
            return False
        return done.returncode == 0

    since = None
    while True:
        time.sleep(2 * INTERVAL)
        if not (overdue(read()) and servers_work() and overdue(notes := read())):
            since = None
        elif since is None or since < notes["at"]:
            since = time.monotonic()
        elif time.monotonic() - since > notes["interval"] + RECOVERY:
            return


def end(service: Popen[bytes]) -> None:
    """End a service, also one that is stopped or hangs."""
    service.terminate()
    time.sleep(2 * INTERVAL)
    service.kill()
