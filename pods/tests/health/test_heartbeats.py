# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The heartbeats, with the real correction. testdata/python/cinder/service.py has the faults."""

import json
import os
import signal
import time

import pytest

from cinder_health import heartbeat
from tests.health.conftest import MOCKS
from tests.pod_files import until


@pytest.fixture
def beating(pod):
    pod.mount()
    pod.play((MOCKS / "bin/cinder-scheduler").read_text())
    pod.start(CINDER_HEALTH_INTERVAL="0.1", CINDER_HEALTH_PATIENCE="1000").logs(
        "started"
    )
    pod.becomes_ready()
    return pod


@pytest.mark.parametrize(
    ("fault", "message"),
    [
        ("read-only", "database: the service cannot write its heartbeat to database "),
        ("locked", "/database on 127.0.0.1 does not answer the heartbeat"),
        ("no-ping", "heartbeat: the service sends none, because its check"),
        ("no-timer", "heartbeat: the service has stopped sending it"),
    ],
)
def test_a_volume_service_is_unready_without_them(beating, fault, message):
    cause = beating.fault(fault)
    beating.says(message)
    if fault == "no-timer":
        beating.keeps_running()
    cause.rmdir()
    beating.becomes_ready()


def test_a_service_is_ready_after_an_outage_when_it_sends_one_again(beating):
    """The scheduler gives no work to a service whose last heartbeat is old, and forgets its capabilities."""
    timer, outage = beating.fault("no-timer"), beating.fault("outage")
    beating.says("message broker: ")
    until(lambda: '"outage": true' in (beating.tmp / "cinder-health.json").read_text())
    outage.rmdir()
    beating.says("heartbeat: ")
    timer.rmdir()
    beating.becomes_ready()
    assert (beating.tmp / "messages").read_text().count(
        "publish_service_capabilities"
    ) >= 2


@pytest.mark.parametrize("binary", ["cinder-scheduler"])
@pytest.mark.parametrize("fault", ["read-only", "broker-alarm"])
def test_a_stopped_scheduler_restarts_only_when_its_servers_accept_writes(
    beating, fault
):
    cause = beating.fault(fault)
    # A process that is stopped during a write would keep its lock on the database.
    beating.fault("no-ping")
    beating.says("heartbeat: the service sends none")
    os.kill(
        json.loads((beating.tmp / "cinder-health-heartbeat.json").read_text())["pid"],
        signal.SIGSTOP,
    )
    beating.says("heartbeat: the process of the service is stopped")
    beating.keeps_running()
    cause.rmdir()
    assert beating.ends("so its container starts again") != 0


def test_the_notes_of_the_last_container_do_not_count(pod):
    pod.mount()
    old = {
        "binary": "cinder-volume",
        "interval": 10,
        "down_time": 60,
        "stage": "sent",
        "pid": 0,
        "cpu": 0,
        "at": -100,
    }
    pod.write("tmp/cinder-health-heartbeat.json", json.dumps(old))
    pod.start().becomes_ready()


BUSY_BACKUP = {"busy": 0.9, "binary": "cinder-backup"}


@pytest.mark.parametrize(
    ("age", "facts", "want"),
    [
        (45, {}, "ready"),
        (61, {}, "heartbeat: "),
        (100, {"interval": 120}, "ready"),
        (31, {"down_time": 30}, "heartbeat: "),
        (61, {"busy": 0.9}, "heartbeat: "),
        (120, BUSY_BACKUP | {"stage": "writing"}, "ready"),
        (61, {"binary": "cinder-backup"}, "heartbeat: "),
        (151, BUSY_BACKUP, "heartbeat: "),
        (61, BUSY_BACKUP | {"stage": "refused"}, "database: "),
        (61, {"stopping": True}, "heartbeat: the service is shutting down"),
    ],
)
def test_how_old_the_last_one_may_be(age, facts, want):
    os.environ["OS_DATABASE__CONNECTION"] = "mysql+pymysql://cinder:secret@db/cinder"
    notes = {
        "binary": "cinder-volume",
        "interval": 10,
        "down_time": 150,
        "stage": "sent",
        "pid": os.getpid(),
    } | facts
    notes |= {
        "at": time.monotonic() - age,
        "cpu": time.process_time() - facts.get("busy", 0) * age,
    }
    assert (heartbeat.halted(notes) or heartbeat.problem(notes) or "ready").startswith(
        want
    )
