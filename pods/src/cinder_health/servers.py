# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The questions to the database and the broker. Each runs in a helper process of its own."""

from __future__ import annotations

import contextlib
import json
import os
import signal
import subprocess
import time
from typing import Any

from .configuration import Service
from .settings import DEADLINE, FAILS, INTERVAL, REFUSED, SCRIPTS, UNKNOWN, WORKS

# Why cinder_jobs/backend_usage.py disables a service, and the hosts whose backends are being detached.
DETACHED = "the backend is being detached"
DETACHING = os.path.join(SCRIPTS, "detaching")

REPORTS = "SELECT report_count FROM services WHERE host = :host AND `binary` = :binary AND deleted = 0"
ENABLE_SERVICE = """UPDATE services SET disabled = 0, disabled_reason = NULL
WHERE host = :host AND `binary` = :binary AND deleted = 0 AND disabled = 1 AND disabled_reason = :reason"""
ENABLE_CLUSTER = """UPDATE clusters SET disabled = 0, disabled_reason = NULL
WHERE deleted = 0 AND disabled = 1 AND disabled_reason = :reason
AND name IN (SELECT cluster_name FROM services WHERE host = :host AND `binary` = :binary AND deleted = 0)"""
COUNT = "UPDATE services SET report_count = report_count + :step WHERE `binary` = 'cinder-scheduler' AND deleted = 0"


def ask(
    service: Service, *arguments: str, deadline: float | None = DEADLINE
) -> tuple[int, str]:
    """Run a helper process, and return its exit code and its output. Its errors may quote a password."""
    try:
        done = subprocess.run(
            service.helper(*arguments),
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            errors="replace",
            timeout=deadline,
            check=False,
        )
    except (OSError, subprocess.TimeoutExpired):
        return UNKNOWN, ""
    return done.returncode, done.stdout.strip()


def queue_conflict(service: Service) -> str | None:
    """Return why the broker refuses a queue of a service: "" if it does not, None if that is unknown.

    A service fails to start if the broker has one of its queues with other properties. Only its log
    says so.
    """
    try:
        topic, host = service.binary, service.host()
    except Exception:  # noqa: BLE001 - the configuration can be wrong in any way
        return None
    queues = [topic, f"{topic}.{host}"]
    if "@" in host:
        queues.append(f"{topic}.{host}.{host.partition('@')[0]}")
    result, text = ask(service, "test-queues", json.dumps(queues), *service.arguments)
    return {WORKS: "", REFUSED: text}.get(result)


def database() -> Any:
    """Each look is a connection of its own, because the account has few of them."""
    import sqlalchemy

    # The service writes the same row, so MariaDB's snapshot isolation could refuse an update.
    return sqlalchemy.create_engine(
        os.environ["OS_DATABASE__CONNECTION"],
        poolclass=sqlalchemy.pool.NullPool,
        isolation_level="READ COMMITTED",
    )


def send(arguments: tuple[str, ...], method: str, **target: str) -> None:
    import oslo_messaging
    from oslo_config.cfg import CONF

    CONF(list(arguments), project="cinder")
    transport = oslo_messaging.get_rpc_transport(CONF)
    oslo_messaging.get_rpc_client(transport, oslo_messaging.Target(**target)).cast(
        {}, method
    )


def test_queues(queues: str, *arguments: str) -> int:
    """Declare the queues of a service as the service does, but take no message from them."""
    import amqp
    import oslo_messaging
    from oslo_config.cfg import CONF

    CONF(list(arguments), project="cinder")
    # oslo.messaging has no public way to declare a queue without consuming it. If this one changes,
    # the answer is only unknown.
    connection = oslo_messaging.get_rpc_transport(CONF)._driver._get_connection(
        "listen"
    )
    for queue in json.loads(queues):
        try:
            connection.declare_topic_consumer(
                exchange_name=CONF.control_exchange, topic=queue
            )
        except oslo_messaging.MessagingException as error:
            if not isinstance(error.__context__, amqp.PreconditionFailed):
                return UNKNOWN
            print(
                f"message broker: queue {queue} conflicts with what the virtual host has, "
                "such as the classic queues of an earlier Cinder; use an empty virtual host, "
                f"or stop that Cinder and delete its queues ({error.__context__.reply_text})"
            )
            return REFUSED
    return WORKS


def test_writes(*arguments: str) -> None:
    """Write to the database and to the broker without any effect. Raise an error if one refuses."""
    import sqlalchemy

    # The server would skip an update that changes nothing, and so hide a full disk.
    with database().begin() as connection:
        for step in 1, -1:
            connection.execute(sqlalchemy.text(COUNT), {"step": step})
    # No queue has this topic, so the broker confirms the message and drops it.
    send(arguments, "test", topic="cinder-health")


def request_capabilities(host: str, *arguments: str) -> None:
    """Ask a service to send its capabilities to the schedulers.

    A scheduler does the same when it starts. Cinder's own client for this message needs twice the memory.
    """
    target = {"topic": "cinder-backup", "server": host, "version": "2.0"}
    if "@" in host:
        target = {"topic": "cinder-volume." + host, "version": "3.0"}
    send(arguments, "publish_service_capabilities", **target)


def first_report(host: str, binary: str) -> int:
    """Wait until the service counts up its reports. Then enable it if its backend is attached again."""
    # If the database hangs, SIGALRM ends this process, and the caller asks again.
    signal.setitimer(signal.ITIMER_REAL, 6 * INTERVAL + DEADLINE)
    try:
        import sqlalchemy
    except ImportError:
        # This is not the Python of Cinder. No answer must not stop a service.
        return WORKS
    names = {"host": host, "binary": binary}
    engine, first = database(), None
    end = time.monotonic() + 6 * INTERVAL
    while time.monotonic() < end:
        with engine.connect() as connection:
            count = connection.execute(sqlalchemy.text(REPORTS), names).scalar() or 0
        if first is None:
            first = count
        elif count > first:
            if not is_detaching(host):
                with engine.begin() as connection:
                    for statement in ENABLE_SERVICE, ENABLE_CLUSTER:
                        connection.execute(
                            sqlalchemy.text(statement), names | {"reason": DETACHED}
                        )
            return WORKS
        time.sleep(INTERVAL / 10)
    return FAILS


def is_detaching(host: str) -> bool:
    with (
        contextlib.suppress(FileNotFoundError),
        open(DETACHING, encoding="utf-8") as file,
    ):
        return host in file.read().split()
    return False
