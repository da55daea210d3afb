# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The readiness probe of the API, with the real keystoneauth. Keystone and the API are mocks."""

import json
import socket
import threading

# Cinder imports eventlet, which replaces the attribute http.server with a copy that hangs in a thread.
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

pytest.importorskip("keystoneauth1")


class Mock(ThreadingHTTPServer):
    """Answers all requests with one status, and counts the logins."""

    def __init__(self, status):
        self.status, self.logins = status, 0
        super().__init__(("127.0.0.1", 0), Handler)
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(self.server.status)
        self.send_header("X-Subject-Token", "token")
        self.end_headers()
        self.wfile.write(
            json.dumps({"token": {"expires_at": "2100-01-01T00:00:00Z"}}).encode()
        )

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.server.logins += 1
        self.do_GET()


@pytest.fixture
def keystone(pod):
    server = Mock(201)
    url = f"http://127.0.0.1:{server.server_port}/v3"
    pod.write(
        "etc/api.conf",
        f"[keystone_authtoken]\nauth_type = v3password\nauth_url = {url}\nuser_id = cinder\n",
    )
    # The mocks would hide oslo.config.
    del pod.env["PYTHONPATH"]
    # The API gets one interval for its answer, so a short one fails on a busy machine.
    del pod.env["CINDER_HEALTH_INTERVAL"]
    pod.start("api", OS_KEYSTONE_AUTHTOKEN__PASSWORD="secret")
    return server


def question(pod, name, port):
    return name, 0, port, "--config-file", pod.folder / "etc/api.conf"


def test_a_pod_is_ready_after_one_login_and_while_its_api_answers(pod, keystone):
    keystone.status, api = 401, Mock(200)
    ready = question(pod, "ready", api.server_port)
    pod.says("refuses the login of the service user", *ready)
    # The next login would wait for two minutes.
    [pause] = pod.tmp.glob("cinder-keystone-*.pause")
    assert pause.stat().st_size == 120
    pause.unlink()
    keystone.status = 201
    pod.becomes_ready(*ready)
    keystone.status, logins = 503, keystone.logins
    assert not pod.probe(*ready)
    assert keystone.logins == logins
    api.status = 503
    pod.says("the health check of the API answers: 503 Service Unavailable", *ready)


def test_a_silent_api_is_not_ready(pod, keystone):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        ready = question(pod, "ready", silent.getsockname()[1])
        pod.says("the API does not answer in time", *ready)
