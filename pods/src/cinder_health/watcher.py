# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Watches the storage of a volume or backup service, and whether its driver starts.

A driver that has started shows in Cinder's database: a service counts up services.report_count, and
only while its driver is initialised. Cinder never takes that state back, so the watcher looks only once.

Until then the service is not ready. The watcher ends it, so that the kubelet starts the container
again, if the storage goes away, or if the start makes no progress for a quarter of an hour although
storage, broker and database answer. That ends no work: a driver that never started takes none, and the
backup service first finishes what it restores meanwhile.
"""

from __future__ import annotations

import contextlib
import os
import subprocess
import sys
import threading
import time
from typing import Any

from . import driver, heartbeat, readiness, servers
from .configuration import Service, Storage
from .settings import FAILS, INTERVAL, REFUSED, WORKS
from .tester import NoAnswer, Tester

# How often in a row a service may miss its first report, each time for a minute by default. A driver
# that lists a large pool while it starts takes minutes, and report_interval may be longer than one.
PATIENCE = int(os.environ.get("CINDER_HEALTH_PATIENCE", "15"))


def say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


class Watcher:
    """Its threads end with the process."""

    def __init__(self, service: Service) -> None:
        self.service, self.storage = service, Storage(service)
        # Why the watcher has ended the service.
        self.restart_reason: str | None = None
        self._tester = Tester(service.helper("test-storage", *self.storage.test))
        self._process: subprocess.Popen[bytes] | None = None
        self._has_answered = threading.Event()
        self._driver_started = False
        self._lock = threading.Lock()
        self._findings: dict[str, Any] = {
            "answers": False,
            "problem": "the first test has not ended yet",
            "reported": False,
        }
        readiness.write_findings(self._findings)

    def await_storage(self) -> None:
        """Begin to test the storage, and return when it answers."""
        threading.Thread(target=self._watch_storage, daemon=True).start()
        self._has_answered.wait()
        if self.storage.directory:
            driver.enable(self.storage.directory)

    def watch(self, process: subprocess.Popen[bytes]) -> None:
        """Begin to watch the process of the service."""
        self._process = process
        threading.Thread(target=self._watch_driver, daemon=True).start()
        if self.storage.directory:
            threading.Thread(
                target=self._watch_failure, args=(process,), daemon=True
            ).start()

    def driver_failure(self) -> str:
        """Return why Cinder has given up a backend of type Driver, or an empty text."""
        return driver.failure() if self.storage.directory else ""

    def _note(self, **changes: object) -> None:
        with self._lock:
            if (
                changes.get("problem", self._findings["problem"])
                != self._findings["problem"]
            ):
                say(f"storage: {changes['problem'] or self.storage.name + ' works'}")
            self._findings.update(changes)
            if self._findings["answers"]:
                self._has_answered.set()
            if self._findings != readiness.read_findings():
                readiness.write_findings(self._findings)

    def _restart(self, reason: str) -> None:
        self.restart_reason = f"storage: the driver did not start, and {reason}; the container starts again, and its log says more"
        say(self.restart_reason)
        if self._process:
            self._process.terminate()

    def _watch_storage(self) -> None:
        while True:
            try:
                self._test_storage()
                if self._process and not (
                    self._findings["answers"] or self._driver_started
                ):
                    self._restart(self._findings["problem"])
                    return
            except Exception as error:  # noqa: BLE001 - the next test may have room for a process or a file
                say(f"storage: the test failed: {error!r}")
            time.sleep(
                self.storage.pause
                if self._findings["answers"]
                else self.storage.short_pause
            )

    def _test_storage(self) -> None:
        name = self.storage.name
        try:
            result, text = self._tester.test()
        except NoAnswer as part:
            what = f"{name}: {part}" if str(part) else name
            self._note(answers=False, problem=what + " does not answer")
            return
        if result in (FAILS, REFUSED):
            self._note(answers=result == REFUSED, problem=f"{name}: {text}")
        else:
            # A test that could not be made says nothing against the storage.
            self._note(answers=True, problem=None)

    def _watch_driver(self) -> None:
        """Wait for the service's first report, and end a service that never makes one."""
        missed = 0
        while missed < PATIENCE:
            result, _ = servers.ask(
                self.service,
                "first-report",
                self.storage.host,
                self.service.binary,
                deadline=None,
            )
            if result == WORKS:
                self._driver_started = True
                self._request_capabilities()
                self._note(reported=True, conflict=None)
                self._watch_outages()
                return
            conflict = servers.queue_conflict(self.service) if result == FAILS else None
            if conflict == "" and self._findings.get("conflict"):
                # Not every service declares its queues again by itself.
                self._restart("the broker accepts its queues again")
                return
            if conflict:
                self._note(conflict=conflict)
            has_cause = (
                self._findings["problem"] or conflict or not readiness.has_broker()
            )
            is_stuck = not (
                has_cause or heartbeat.start_makes_progress(heartbeat.read())
            )
            missed = missed + 1 if result == FAILS and is_stuck else 0
            if result != FAILS:
                time.sleep(INTERVAL)
        self._restart(self.storage.name + " works")

    def _watch_failure(self, process: subprocess.Popen[bytes]) -> None:
        while not driver.failure():
            time.sleep(INTERVAL / 10)
        process.terminate()

    def _watch_outages(self) -> None:
        """After each long outage of the broker, the database or the heartbeats, wait for a heartbeat.

        The heartbeats resume up to half a minute after the first connection. Until then, the
        scheduler takes the service for dead, and puts new volumes into error.
        """
        missed = 0
        while True:
            time.sleep(INTERVAL / 2)
            with contextlib.suppress(OSError):
                missed = missed + 1 if readiness.missing_connection() else 0
                notes = heartbeat.read()
                if not self._findings.get("outage"):
                    # 20 seconds; the scheduler does not notice a shorter outage.
                    if missed >= 4 or heartbeat.missing(notes):
                        self._note(outage=True)
                elif not missed and not heartbeat.overdue(notes):
                    self._request_capabilities()
                    self._note(outage=False)

    def _request_capabilities(self) -> None:
        """A scheduler may have missed them, and a backup service that starts first says that it does not work."""
        result, _ = servers.ask(
            self.service,
            "request-capabilities",
            self.storage.host,
            *self.service.arguments,
        )
        if result != WORKS:
            say(
                "scheduler: it may refuse new volumes or backups for a minute, "
                "because nobody could ask this service for its capabilities"
            )
