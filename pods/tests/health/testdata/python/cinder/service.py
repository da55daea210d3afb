# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""A mock of Cinder's service. A test causes a fault by creating a path of that name."""

import contextlib
import os
import socket
import sqlite3
import sys
import time
import types
import urllib.parse

CONF = types.SimpleNamespace(service_down_time=3600)
URL = urllib.parse.urlsplit(os.environ["OS_DATABASE__CONNECTION"])


def fault(name):
    return os.path.exists(os.path.join(os.environ["TMPDIR"], name))


def hang(name):
    while fault(name):
        time.sleep(0.05)


class Service:
    report_interval = 0.05

    def __init__(self):
        self.binary = os.path.basename(sys.argv[0])
        self.manager = types.SimpleNamespace(is_working=lambda: not fault("no-ping"))
        self.database = sqlite3.connect(URL.path, isolation_level=None, timeout=60)
        self.database.execute(
            "CREATE TABLE services (host, `binary`, report_count, deleted, disabled, disabled_reason, cluster_name)"
        )
        self.database.execute(
            "CREATE TABLE clusters (name, deleted, disabled, disabled_reason)"
        )
        self.database.execute(
            "INSERT INTO services VALUES (?, ?, 7, 0, 0, NULL, NULL)",
            (os.environ["PLAYED_HOST"], self.binary),
        )

    def start(self):
        self.model_disconnected = False
        self.timer = self.report_state

    def report_state(self):
        if not self.manager.is_working():
            return
        hang("locked")
        self.model_disconnected = fault("read-only")
        if not self.model_disconnected:
            self.database.execute("UPDATE services SET report_count = report_count + 1")

    def wait(self):
        ports = (int(os.environ["CINDER_AMQP_PORT"]), URL.port)
        while True:
            hang("outage")
            with contextlib.ExitStack() as connections:
                for port in ports:
                    connections.enter_context(
                        socket.create_connection(("127.0.0.1", port))
                    )
                while not fault("outage"):
                    if not fault("no-timer"):
                        self.timer()
                    time.sleep(self.report_interval)
