# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Kills for lack of memory. Plain files play the cgroups."""

import json
import os
import signal
import time

import pytest

from corrections import _memory
from tests.health.conftest import MOCKS
from tests.pod_files import write

V1, V2 = "memory/memory.oom_control", "memory.events"


def count(counter, pid, kills):
    write(counter, f"oom_kill_disable 0\noom_kill {kills}\n")
    write(counter.parent / "cgroup.procs", f"{pid}\n")


def count_a_kill(pod):
    for counter in V1, V2:
        count(pod.folder / "cgroup" / counter, pod.process.pid, 1)


@pytest.mark.parametrize(
    ("membership", "own"),
    [
        ("4:memory:/pods/a\n1:cpu:/\n0::/", V1),
        ("4:memory:/pods/a\n0::/", "memory/pods/a/memory.oom_control"),
        ("0::/", V2),
        ("0::/pods/a", "pods/a/memory.events"),
    ],
)
def test_only_a_new_kill_in_the_own_cgroup_counts(tmp_path, membership, own):
    _memory.CGROUPS, _memory.NOTE = str(tmp_path), tmp_path / "note"
    _memory.MEMBERSHIP = tmp_path / "membership"
    write(_memory.MEMBERSHIP, membership)
    for of_the_node in V1, V2:
        count(tmp_path / of_the_node, 0, 7)
    assert _memory.last_kill() == 0
    count(tmp_path / own, os.getpid(), 0)
    assert _memory.last_kill() == 0
    for kills in 1, 2:
        count(tmp_path / own, os.getpid(), kills)
        assert _memory.last_kill() == pytest.approx(time.time(), abs=60)
        os.utime(_memory.NOTE, (5, 5))
        assert _memory.last_kill() == 5


def test_a_kill_at_the_start_is_not_blamed_on_the_broker(pod):
    pod.mount()
    pod.play("import time; time.sleep(600)")
    pod.start(CINDER_CORRECTIONS_SERVICE="cinder-volume").says("message broker: ")
    count_a_kill(pod)
    pod.says("lack of memory; raise spec.volume.deployment.resources.limits.memory")
    os.utime(pod.tmp / "cinder-memory-kills", (5, 5))
    pod.says("message broker: ")


@pytest.fixture
def running(pod):
    pod.mount()
    pod.play((MOCKS / "bin/cinder-scheduler").read_text())
    pod.start(CINDER_HEALTH_PATIENCE="1000").becomes_ready()
    return pod


def test_a_service_that_outlives_a_kill_is_ready_and_names_other_faults(running):
    count_a_kill(running)
    assert not running.probe()
    running.fault("outage")
    running.says(": ")
    assert running.probe().startswith("message broker: ")


def test_the_last_line_of_a_killed_service_names_the_memory(running):
    notes = json.loads((running.tmp / "cinder-health-heartbeat.json").read_text())
    count_a_kill(running)
    os.kill(notes["pid"], signal.SIGKILL)
    assert running.ends("memory: ") == 137
