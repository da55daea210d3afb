# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Tells why a service on the message bus cannot work.

It reads only files: the findings of the watcher, the notes of the heartbeats, and the kernel's table
of connections. So it never waits for a server or a mount.
"""

from __future__ import annotations

import contextlib
import json
import os
import time
import urllib.parse
from collections.abc import Iterator
from typing import Any

from corrections import _memory

from . import heartbeat
from .probes import Probe
from .settings import INTERVAL, TMP

FINDINGS = os.path.join(TMP, "cinder-health.json")
# This file exists once the service has had a connection to its database.
SEEN_DATABASE = os.path.join(TMP, "cinder-health-seen-database")
ESTABLISHED = "01"
# How long a kill for memory explains that the service has not started again.
RECENT_KILL = 60 * INTERVAL
MEMORY_FIELDS = {
    "cinder-scheduler": "spec.scheduler.deployment.resources.limits.memory",
    "cinder-backup": "spec.backup.deployment.resources.limits.memory",
    "cinder-volume": "spec.volume.deployment.resources.limits.memory, "
    "or spec.deployment.resources.limits.memory of a CinderBackend with its own resources",
}


def read_findings() -> dict[str, Any]:
    """Return what the watcher has found last. A scheduler has no findings."""
    try:
        with open(FINDINGS, encoding="utf-8") as file:
            return dict(json.load(file))
    except FileNotFoundError:
        return {}


def write_findings(findings: dict[str, Any]) -> None:
    # Nobody reads half a file.
    with open(FINDINGS + ".new", "w", encoding="utf-8") as file:
        json.dump(findings, file)
    os.replace(FINDINGS + ".new", FINDINGS)


def own_open_files() -> set[str]:
    """Return the open files of this container's processes. The pod may also see those of its node."""
    files, container = set(), os.readlink("/proc/self/ns/mnt")
    for pid in filter(str.isdecimal, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            if os.readlink(f"/proc/{pid}/ns/mnt") == container:
                for descriptor in os.listdir(f"/proc/{pid}/fd"):
                    with contextlib.suppress(OSError):
                        files.add(os.readlink(f"/proc/{pid}/fd/{descriptor}"))
    return files


def connected_ports() -> Iterator[int]:
    """Yield the remote port of each connection of the service.

    The pod runs one service, so every connection in its network namespace is that service's. On the
    network of its node, only the container's own sockets count.
    """
    own = own_open_files() if "CINDER_HOST_NETWORK" in os.environ else None
    for table in "/proc/net/tcp", "/proc/net/tcp6":
        # A kernel without IPv6 has no second table.
        with (
            contextlib.suppress(FileNotFoundError),
            open(table, encoding="ascii") as rows,
        ):
            for fields in map(str.split, rows):
                if fields[3] == ESTABLISHED and (
                    own is None or f"socket:[{fields[9]}]" in own
                ):
                    yield int(fields[2].rpartition(":")[2], 16)


def broker_ports() -> set[int]:
    """Return the ports of all brokers in the transport URL. The service connects to any of them."""
    ports = {int(os.environ["CINDER_AMQP_PORT"])}
    hosts = os.environ.get("OS_DEFAULT__TRANSPORT_URL", "").partition("://")[2]
    for host in hosts.partition("/")[0].partition("?")[0].split(","):
        if host:
            port = host.rpartition("@")[2].rpartition("]")[2].partition(":")[2]
            # An error would quote a part of the URL.
            ports.add(int(port) if port.isdecimal() else 5672)
    return ports


def has_broker() -> bool:
    return not broker_ports().isdisjoint(connected_ports())


def missing_connection() -> str | None:
    """Return which server the service has no connection to, or None.

    A service uses its database every few seconds. Some networks show the port of the database's pod,
    and not that of its Service. So a missing connection to it only counts if there was one before.
    """
    brokers = broker_ports()
    database = urllib.parse.urlsplit(os.environ["OS_DATABASE__CONNECTION"]).port or 3306
    found = set()
    for port in connected_ports():
        found.add(port)
        # For each table, the kernel goes through the sockets of the whole node.
        if database in found and brokers & found:
            break
    if not brokers & found:
        ports = " or ".join(map(str, sorted(brokers)))
        return f"message broker: the service has no connection to port {ports}"
    seen = os.path.exists(SEEN_DATABASE)
    if database not in found and seen:
        # The server may be up: a service also closes its connections to a read-only one.
        return heartbeat.cannot_write()
    if database in found and not seen:
        with contextlib.suppress(OSError), open(SEEN_DATABASE, "wb"):
            pass
    return None


def memory_kill(seconds: float) -> str | None:
    """Return a message if a process was killed for lack of memory within that time."""
    if time.time() - _memory.last_kill() > seconds:
        return None
    service = os.environ.get("CINDER_CORRECTIONS_SERVICE", "")
    field = MEMORY_FIELDS.get(service, "its memory limit")
    return (
        f"memory: a process of the service was killed for lack of memory; raise {field}"
    )


def has_started(findings: dict[str, Any], notes: dict[str, Any]) -> bool:
    """Tell whether the driver has started, and the process of the last heartbeat still runs."""
    runs = notes and heartbeat.process(notes)[0] not in ("", "Z")
    return bool(runs and findings.get("reported", True))


def problem() -> str | None:
    """Return why the service cannot work, or None. The text does not change while the cause stays."""
    findings, notes = read_findings(), heartbeat.read()
    if findings.get("problem"):
        return f"storage: {findings['problem']}"
    if findings.get("conflict"):
        return str(findings["conflict"])
    if cause := heartbeat.halted(notes):
        return cause
    cause = symptom(findings, notes)
    if cause and not has_started(findings, notes):
        return memory_kill(RECENT_KILL) or cause
    return cause


def symptom(findings: dict[str, Any], notes: dict[str, Any]) -> str | None:
    """Return a problem that a killed process can cause too, or None."""
    # A service connects to the broker only after this step.
    if heartbeat.start_makes_progress(notes):
        return "storage driver: it has not started yet, and is reading the volumes of the backend"
    if cause := missing_connection():
        return cause
    if findings and not findings["reported"]:
        return "storage driver: it has not started yet; if this lasts, the container's log says why"
    if cause := heartbeat.problem(notes):
        return cause
    if findings.get("outage"):
        return "heartbeat: the service is still recovering from an outage, so the scheduler may give it no work"
    return None


class ReadinessProbe:
    """Gives the result of problem, but waits before it repeats a failure of an unready pod.

    The operator reads the cause from the events of the pod. The kubelet records only 25 failed probes
    of a pod, and then one in 5 minutes. If one outage used them all, no condition could name the cause
    of the next one. A probe that waits also makes the pod ready as soon as the service is.
    """

    def __init__(self) -> None:
        self._earlier: list[str | None] = []
        self._was_ready = False

    def check(self, probe: Probe, failure_threshold: str, seconds: str) -> str | None:
        # A new container is unready from the beginning.
        failures = int(failure_threshold) if self._was_ready else 1
        end = time.monotonic() + float(seconds)
        now = problem()
        while now and self._earlier[-failures:] == [now] * failures:
            if time.monotonic() > end or not probe.pause(INTERVAL / 10):
                break
            now = problem()
        self._earlier = [*self._earlier[-failures:], now]
        self._was_ready = self._was_ready or not now
        return now
