# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Writes the states of the corrections to the log, and to the database for the reporter."""

from __future__ import annotations

import logging
import threading
import time
from datetime import datetime, timedelta, timezone
from typing import Any

from . import _memory
from ._correction import VOLUME
from ._patch import load

LOG = logging.getLogger("cinder.corrections")

# The rows are in Cinder's table for the keys and values of drivers. reporter/queries.py reads them.
NAMESPACE = "cinder-operator.corrections"
# The row of a service's last kill for memory. A new pod leaves it as it is.
KILLS = "cinder-operator.memory-kills"
# Seconds between two writes of the same states. The reporter ignores rows that nobody renews.
RENEWAL = 300
# Seconds until a changed state is written, and until a failed write is repeated.
PAUSE, RETRY = 2, 10
# The rows of a removed service are deleted after this time.
EXPIRY = timedelta(days=1)

DELETE = """
DELETE FROM driver_initiator_data
WHERE namespace = :namespace AND (initiator = :initiator OR updated_at < :expired)"""
INSERT = """
INSERT INTO driver_initiator_data (initiator, namespace, `key`, value, created_at, updated_at)
VALUES (:initiator, :namespace, :name, :state, :now, :now)"""

STATES: dict[str, str] = {}


def active(name: str) -> None:
    STATES[name] = "active"
    LOG.info("correction %s is active", name)


def disabled(name: str, why: str) -> None:
    STATES[name] = "disabled"
    LOG.warning("correction %s is disabled %s", name, why)


def missing(name: str, lacks: str, guard: bool) -> None:
    STATES[name] = "missing"
    text = "correction %s is missing, because the image lacks %s"
    if guard:
        LOG.error(text + "; operations on volumes at risk are refused", name, lacks)
    else:
        LOG.warning(text, name, lacks)


def host(conf: Any, service: str) -> str:
    """Return the host of the service, as the table of services has it."""
    if service != VOLUME:
        return str(conf.host)
    backend = conf.enabled_backends[0]
    return f"{conf[backend].backend_host or conf.host}@{backend}"


def write(conf: Any, service: str, states: dict[str, str]) -> None:
    version = load("cinder.version").version_string()
    replace(conf, service, NAMESPACE, states | {"cinder_version": version})


def replace(conf: Any, service: str, namespace: str, states: dict[str, str]) -> None:
    """Replace the rows of a service. The connection is not Cinder's, which must survive a fork."""
    sqlalchemy = load("sqlalchemy")
    url = conf.database.connection
    if parameters := conf.database.connection_parameters:
        url += ("&" if "?" in url else "?") + parameters
    engine = sqlalchemy.create_engine(
        url,
        poolclass=sqlalchemy.pool.NullPool,
        isolation_level="READ COMMITTED",
        connect_args={"connect_timeout": 10, "read_timeout": 30, "write_timeout": 30},
    )
    now = datetime.now(timezone.utc).replace(tzinfo=None)
    row = {"namespace": namespace, "initiator": f"{service} {host(conf, service)}"}
    with engine.begin() as connection:
        connection.execute(sqlalchemy.text(DELETE), row | {"expired": now - EXPIRY})
        for name, state in states.items():
            values = {"name": name, "state": state, "now": now}
            connection.execute(sqlalchemy.text(INSERT), row | values)


def publish(conf: Any, service: str) -> None:
    """Keep the rows current. A volume service learns more states when it loads its driver."""
    written: dict[str, str] = {}
    due, written_kill = 0.0, 0
    while True:
        time.sleep(PAUSE)
        states, kill = dict(STATES), int(_memory.last_kill())
        try:
            if kill > written_kill:
                replace(conf, service, KILLS, {"time": str(kill)})
                written_kill = kill
            if states != written or time.monotonic() >= due:
                write(conf, service, states)
                written, due = states, time.monotonic() + RENEWAL
        except Exception as error:  # noqa: BLE001 - the service works without the rows
            # The text of the error may quote the URL with its password.
            LOG.debug("cannot store the corrections: %s", type(error).__name__)
            time.sleep(RETRY)


def publish_from_now_on(conf: Any, service: str) -> None:
    """Start the thread that writes the rows. It ends with the process."""
    threading.Thread(target=publish, args=(conf, service), daemon=True).start()
