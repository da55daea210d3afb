# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The connections of a service, its queues, and its first report."""

import signal
import socket

import pytest

from tests.health.conftest import Server

scheduler = pytest.mark.parametrize("binary", ["cinder-scheduler"])


@scheduler
def test_a_connection_to_any_broker_of_the_url_counts(pod):
    second = Server()
    ports = sorted([pod.broker.port, second.port])
    pod.play("import signal; signal.pause()")
    pod.start(
        OS_DEFAULT__TRANSPORT_URL=rf"rabbit://u:1\$2@mq-0:{pod.broker.port},u:3@[fd00::1]:{second.port}/a:4?x=5"
    )
    pod.says(f"no connection to port {ports[0]} or {ports[1]}")
    with socket.create_connection(("127.0.0.1", second.port)):
        pod.becomes_ready()


@pytest.mark.parametrize(
    ("binary", "queue"),
    [
        ("cinder-volume", "cinder-volume.cinder@nfs-a.cinder"),
        ("cinder-backup", "cinder-backup"),
    ],
)
def test_a_queue_of_another_type_is_named(pod, queue):
    pod.mount()
    conflict = pod.fault("classic-" + queue)
    pod.start(BROKEN_DRIVER="1").says(
        f"message broker: queue {queue} conflicts with what the virtual host has"
    )
    conflict.rmdir()
    assert pod.ends("the broker accepts its queues again") == 128 + signal.SIGTERM


@scheduler
@pytest.mark.parametrize(
    ("program", "queue", "code", "last_line"),
    [
        (
            "echo error",
            "cinder-scheduler.cinder-scheduler",
            1,
            "use an empty virtual host",
        ),
        ("echo error", "other", 1, "error"),
        ("echo error; exit 3", "other", 3, "error"),
    ],
)
def test_a_scheduler_that_ends_by_itself_fails(pod, program, queue, code, last_line):
    pod.play(program, "/bin/sh")
    pod.fault("classic-" + queue)
    assert pod.start().ends(last_line) == code


@scheduler
def test_a_scheduler_that_is_stopped_does_not_fail(pod):
    pod.play(
        "trap 'echo stopped; exit 0' TERM; echo started; while :; do sleep 0.05; done",
        "/bin/sh",
    )
    pod.fault("classic-cinder-scheduler")
    pod.start().logs("started")
    pod.process.terminate()
    assert pod.ends("stopped") == 0


@pytest.mark.parametrize(
    ("binary", "queue"),
    [
        ("cinder-volume", "cinder-volume.cinder@nfs-a"),
        ("cinder-backup", "cinder-backup.cinder-backup"),
    ],
)
def test_a_service_is_asked_for_its_capabilities_before_it_is_ready(pod, queue):
    pod.mount()
    pod.start().becomes_ready()
    want = f"{queue} publish_service_capabilities {{}} --config-dir {pod.folder}/etc\n"
    assert (pod.tmp / "messages").read_text() == want


def test_a_service_that_cannot_be_asked_is_ready(pod):
    pod.mount()
    pod.start(BROKEN_MESSAGING="1").becomes_ready()
    assert "scheduler: it may refuse new volumes" in pod.log()


def test_a_service_becomes_ready_after_a_query_hangs(pod):
    pod.mount()
    hang = pod.fault("database-hangs-once")
    pod.start(CINDER_HEALTH_DEADLINE="5").becomes_ready()
    assert not hang.exists()
