# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The script probe, and when it waits."""

import os
import signal
import socket
import subprocess
import sys

import pytest

from tests.pod_files import PATIENCE

pytestmark = pytest.mark.parametrize("binary", ["cinder-scheduler"])
NO_BROKER = "message broker: the service has no connection"


@pytest.fixture
def idle(pod):
    """The service has no connection, until the test makes one for it."""
    pod.play("import signal; signal.pause()")
    pod.start(CINDER_HEALTH_INTERVAL="10").says(NO_BROKER)
    return pod


def connect(pod):
    return socket.create_connection(("127.0.0.1", pod.broker.port))


def waiting(pod, period=0):
    probe = pod.start_probe("ready", period, 2, PATIENCE)
    with pytest.raises(subprocess.TimeoutExpired):
        probe.wait(1)
    return probe


def test_it_fails_before_the_service_runs(pod):
    assert "has not started yet" in pod.probe()


def test_it_waits_for_a_change_when_the_pod_is_unready(idle):
    first = waiting(idle)
    with connect(idle):
        assert first.wait(PATIENCE) == 0
    # A ready pod needs several failures.
    for _ in range(2):
        assert NO_BROKER in idle.probe("ready", 0, 2, 2 * PATIENCE)
    later = waiting(idle)
    with connect(idle):
        assert later.wait(PATIENCE) == 0


def test_it_stays_while_the_pod_is_ready_and_ends_with_the_first_failure(idle):
    with connect(idle) as connection:
        idle.becomes_ready()
        probe = waiting(idle, period=0.1)
        connection.shutdown(socket.SHUT_RDWR)
        assert NO_BROKER in probe.communicate(timeout=30)[1]


def test_the_first_probe_of_a_new_kubelet_does_not_stay(idle):
    with connect(idle):
        idle.becomes_ready()
        # The runtime kills only the script, and not its children.
        last = waiting(idle, period=0.1)
        last.kill()
        last.wait()
        assert idle.start_probe("ready", 0.1, 2, PATIENCE).wait(30) == 0


@pytest.mark.parametrize("arguments", [["ready"], ["ready", "soon"]])
def test_wrong_arguments_get_the_usage(idle, arguments):
    assert idle.probe(*arguments).startswith("usage: ")


def test_one_that_is_killed_does_not_hold_the_next(idle):
    os.killpg(waiting(idle).pid, signal.SIGKILL)
    assert NO_BROKER in idle.probe()


def test_it_survives_an_emptied_folder(idle):
    for file in idle.tmp.iterdir():
        file.unlink()
    idle.says(NO_BROKER)


def test_it_does_not_wait_for_a_stopped_container(idle):
    probe = waiting(idle)
    os.killpg(idle.process.pid, signal.SIGSTOP)
    assert (
        "the process of the service is stopped"
        in probe.communicate(timeout=PATIENCE)[1]
    )
    assert "the process of the service is stopped" in idle.probe()


def test_a_person_gets_the_same_answer(idle):
    command = [sys.executable, idle.scripts / "health", "ready"]
    done = subprocess.run(
        command, env=idle.env, capture_output=True, text=True, check=False
    )
    assert (done.returncode, done.stderr.strip()) == (1, idle.probe())
