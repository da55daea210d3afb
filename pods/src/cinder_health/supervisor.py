# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Runs a service on the message bus, passes signals on to it, and ends with it.

Cinder gives up a storage driver that cannot start, and never tries again: the process goes on, takes
requests off the bus, and puts every volume into error. So no service starts before its storage answers.

A scheduler whose heartbeats stop is ended, but only while database and broker accept writes.
"""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import threading
import time
from typing import NoReturn

from . import heartbeat, probes, readiness, servers
from .configuration import SCHEDULER, Service
from .settings import INTERVAL, WORKS
from .watcher import Watcher, say

# How long a scheduler gets to recover by itself. A call to the broker can hang for a minute.
RECOVERY = 9 * INTERVAL
SIGNALS = signal.SIGTERM, signal.SIGINT, signal.SIGHUP, signal.SIGUSR1, signal.SIGUSR2


def watcher_of(service: Service) -> Watcher | None:
    """A service whose storage cannot be tested may still work. So it runs, but is never ready."""
    if service.binary == SCHEDULER:
        return None
    try:
        return Watcher(service)
    except NotImplementedError as error:
        problem = str(error)
    except Exception as error:  # noqa: BLE001 - its text may quote a credential of the configuration
        problem = f"its configuration cannot be read ({type(error).__name__})"
    say("storage: " + problem)
    readiness.write_findings({"problem": problem})
    return None


def await_stuck_scheduler(service: Service) -> None:
    """Return when heartbeats stay missing although the servers accept writes all the time."""

    def servers_work() -> bool:
        return servers.ask(service, "test-servers", *service.arguments)[0] == WORKS

    since = None
    while True:
        time.sleep(2 * INTERVAL)
        stuck = heartbeat.overdue(heartbeat.read()) and servers_work()
        notes = heartbeat.read()
        if not (stuck and heartbeat.overdue(notes)):
            since = None
        elif since is None or since < notes["at"]:
            since = time.monotonic()
        elif time.monotonic() - since > notes["interval"] + RECOVERY:
            return


class Supervisor:
    """The process of one service."""

    def __init__(self, service: Service) -> None:
        self._service = service
        self._process: subprocess.Popen[bytes] | None = None
        self._starting = self._stopping = False
        # Why the supervisor has ended a scheduler.
        self._stuck = ""

    def run(self) -> int:
        """Return the exit code of the container."""
        # The notes of the last container are still there.
        heartbeat.forget()
        for signum in SIGNALS:
            signal.signal(signum, self._forward)
        watcher = watcher_of(self._service)
        probes.start("ready", readiness.ReadinessProbe().check)
        if watcher:
            watcher.await_storage()
        process = self._start()
        if watcher:
            watcher.watch(process)
        if self._service.binary == SCHEDULER:
            threading.Thread(
                target=self._end_if_stuck, args=(process,), daemon=True
            ).start()
        code = process.wait()
        cause = self._stuck or (watcher and watcher.driver_failure())
        if code == -signal.SIGKILL:
            # This also notes the kill, which the next container then reports.
            cause = cause or readiness.memory_kill(INTERVAL)
        if (code >= 0 or cause) and not self._stopping:
            cause = (
                cause
                or (watcher and watcher.restart_reason)
                or servers.queue_conflict(self._service)
            )
            if cause:
                # The operator quotes the last line of the log. A signal may have cut the one before.
                say("\n" + cause)
            # A service that cannot start ends with 0, and the kubelet reports the log only after a failure.
            code = code or 1
        return code if code >= 0 else 128 - code

    def _start(self) -> subprocess.Popen[bytes]:
        # The service may already run before Popen returns.
        self._starting = True
        self._process = subprocess.Popen(self._service.command)
        self._starting = False
        if self._stopping:
            self._process.terminate()
        return self._process

    def _forward(self, signum: int, _: object) -> None:
        self._stopping = self._stopping or signum in (signal.SIGTERM, signal.SIGINT)
        if self._stopping:
            heartbeat.update(stopping=True)
        if self._process and self._process.returncode is None:
            self._process.send_signal(signum)
        elif signum == signal.SIGTERM and not self._starting:
            sys.exit(0)

    def _end_if_stuck(self, process: subprocess.Popen[bytes]) -> None:
        await_stuck_scheduler(self._service)
        if self._stopping:
            return
        self._stuck = (
            "heartbeat: the scheduler sent none although database and message broker work, "
            "so its container starts again"
        )
        process.terminate()
        # It may be stopped, or hang.
        time.sleep(2 * INTERVAL)
        process.kill()


def run(*command: str) -> NoReturn:
    # The other threads may wait for a mount that hangs.
    os._exit(Supervisor(Service(command)).run())
