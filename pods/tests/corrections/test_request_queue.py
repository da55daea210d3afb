# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The API under load, in the real uWSGI. No service answers on its bus, and Keystone and Glance are mocks."""

import concurrent.futures
import contextlib
import json
import os
import select
import signal
import socket
import sqlite3
import subprocess
import threading
import time
import unittest
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
import requests
from sqlalchemy import event

from corrections import _database, _loader, _request_queue, request_queue
from corrections._request_queue import Queue, Refused, Request
from tests.faults import shows_fault
from tests.pod_files import SRC
from tests.real_cinder import (
    CONF,
    CONTEXT,
    TOP,
    backup_row,
    correct,
    fresh,
    row,
    service_row,
)

CONNECTOR = {"connector": {"host": "compute-1"}}


class Neighbours(BaseHTTPRequestHandler):
    """Keystone and Glance. Requests for an image or for the token "new" hang until the recovery."""

    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if "/images" in self.path or self.headers["X-Subject-Token"] == "new":
            self.server.recovered.wait()
        project = "other" if self.headers["X-Subject-Token"] == "other" else "project"
        owner = {"id": project, "name": "a", "domain": {"id": "a", "name": "a"}}
        token = {"user": owner, "project": owner, "roles": [{"name": "admin"}]}
        token |= {"expires_at": "2100-01-01T00:00:00Z", "methods": [], "catalog": []}
        link = {"rel": "self", "href": f"http://{self.headers['Host']}/v3"}
        version = {"id": "v3.14", "status": "stable", "links": [link]}
        self.send_response(200)
        self.send_header("X-Subject-Token", "token")
        self.end_headers()
        self.wfile.write(json.dumps({"token": token, "version": version}).encode())

    do_POST = do_GET


def chunk(data):
    return b"%x\r\n%s\r\n" % (len(data), data)


def status(client):
    return int(client.recv(4096).split()[1])


class TestAPI(unittest.TestCase):
    def start(self, limit="300", body_limit="300", router=False):
        self.clients = concurrent.futures.ThreadPoolExecutor(50)
        self.neighbours = ThreadingHTTPServer(("127.0.0.1", 0), Neighbours)
        self.neighbours.recovered = threading.Event()
        threading.Thread(target=self.neighbours.serve_forever, daemon=True).start()
        url = f"http://127.0.0.1:{self.neighbours.server_port}"
        self.log = Path(TOP, f"{self._testMethodName}.log")
        with open(f"{TOP}/api.conf", "w") as file:
            file.write(
                f"[DEFAULT]\nglance_api_servers = {url}\nrpc_response_timeout = 600\n"
                f"log_file = {self.log}\nuse_stderr = true\n"
                f"[keystone_authtoken]\nauth_type = v3password\nauth_url = {url}/v3\n"
                f"www_authenticate_uri = {url}\nuser_id = cinder\npassword = secret\n"
                f"[database]\nconnection = {CONF.database.connection}?timeout=300\n"
            )
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        self.url = f"http://127.0.0.1:{listener.getsockname()[1]}"
        self.address = listener.getsockname()
        # Without the router and its master, the test sees the end of the worker.
        front, inherited = (
            ["--http-socket", f"fd://{listener.fileno()}"],
            [listener.fileno()],
        )
        if router:
            listener.close()
            front = [
                "--http",
                f"127.0.0.1:{self.address[1]}",
                "--http-chunked-input",
                "--lazy-apps",
            ]
            inherited = []
        self.server = subprocess.Popen(
            [SRC / "start", "uwsgi", *front]
            + ["--threads", "20", "--socket-timeout", body_limit]
            + ["--need-app", "--http-timeout", limit]
            + ["--module", "cinder.wsgi.api:application", "--pyargv"]
            + [f"--config-file {TOP}/cinder.conf --config-file {TOP}/api.conf"],
            env=os.environ | {"CINDER_API_THREADS": "1", "TMPDIR": TOP},
            pass_fds=inherited,
            start_new_session=True,
        )
        self.addCleanup(os.killpg, self.server.pid, signal.SIGKILL)
        until(
            lambda: not self.enterContext(socket.socket()).connect_ex(self.address), 0.2
        )
        self.assertEqual(self.send("GET", "/v3/volumes").result().status_code, 200)

    def send(self, method, path, body=None, token="known"):
        headers = {"X-Auth-Token": token, "OpenStack-API-Version": "volume 3.68"}
        options = {"json": body, "headers": headers, "timeout": 300}
        return self.clients.submit(requests.request, method, self.url + path, **options)

    def attach(self, volume, **more):
        ids = {"volume_uuid": volume.id, "instance_uuid": str(uuid.uuid4())}
        return self.send("POST", "/v3/attachments", {"attachment": ids | more})

    def refused(self, count, *sent):
        """Wait for this many refusals, and return the other requests."""
        patience = 5 if os.environ[_loader.DISABLED] else 60
        answers = concurrent.futures.as_completed(sent, patience)
        for _ in range(count):
            answer = next(answers).result()
            self.assertEqual(answer.status_code, 503, answer.text)
            self.assertEqual(answer.json()["serviceUnavailable"]["code"], 503)
            self.assertEqual(answer.headers["Retry-After"], "10")
        return [request for request in sent if not request.done()]

    @shows_fault("request-queue", r"20 \(of 20\) futures unfinished")
    def test_three_silent_peers_leave_room(self):
        service_row("host@nfs", "cinder-volume")
        sick, other = row(provider_location="server:/export"), row(host="host@b#pool")
        self.start()
        # One of these holds the lock of the volume, and the others wait for it.
        reserved = self.attach(row()).result().json()["attachment"]["id"]
        update = "PUT", f"/v3/attachments/{reserved}", {"attachment": CONNECTOR}
        waiting = self.refused(12, *(self.send(*update) for _ in range(20)))
        self.refused(1, self.attach(sick, **CONNECTOR))
        extend = {"os-extend": {"new_size": 2}}
        self.refused(1, self.send("POST", f"/v3/volumes/{sick.id}/action", extend))

        image = str(uuid.uuid4())
        create = "POST", "/v3/volumes", {"volume": {"size": 1, "imageRef": image}}
        waiting += self.refused(2, *(self.send(*create) for _ in range(6)))
        reimage = {"os-reimage": {"image_id": image}}
        self.refused(1, self.send("POST", f"/v3/volumes/{other.id}/action", reimage))

        read = "GET", f"/v3/volumes/{other.id}"
        logins = self.refused(2, *(self.send(*read, token="new") for _ in range(4)))
        for volume in map(fresh, (sick, other)):
            self.assertEqual(volume.status, "available")
            self.assertFalse(volume.volume_attachment)
        for request in read, ("GET", "/v3/volumes"), ("GET", "/healthcheck"):
            self.assertEqual(self.send(*request).result().status_code, 200)
        self.assertEqual(sum(not request.done() for request in waiting), 8 + 4)
        self.neighbours.recovered.set()
        self.assertEqual([r.result().status_code for r in logins], [200, 200])

    def test_restores_that_wait_for_their_volumes_leave_room(self):
        service_row("host@nfs", "cinder-volume", availability_zone="nova")
        backups = [backup_row(row(), status="available") for _ in range(3)]
        self.start()
        # A query from this process locks SQLite, and a write of the API then fails at once.
        created = "Create volume request issued successfully"
        for count, backup in enumerate(backups, 1):
            self.send("POST", f"/v3/backups/{backup.id}/restore", {"restore": {}})
            until(lambda count=count: self.log.read_text().count(created) == count)
        self.assertEqual(self.send("GET", "/v3/types").result(60).status_code, 200)

    def post(self, header, *parts, token="known"):
        """Begin a request for a new volume type."""
        client = self.enterContext(socket.create_connection(self.address, 60))
        head = f"POST /v3/types HTTP/1.1\r\nHost: cinder\r\nX-Auth-Token: {token}\r\n{header}"
        client.sendall(f"{head}\r\nContent-Type: application/json\r\n\r\n".encode())
        client.sendall(b"".join(parts))
        return client

    def test_a_body_can_come_in_chunks_and_has_limits(self):
        self.start(body_limit="3", router=True)
        chunked = "Transfer-Encoding: chunked"
        body = chunk(b'{"volume_type":'), chunk(b'{"name":"a"}}'), chunk(b"")
        self.assertEqual(status(self.post(chunked, *body)), 200)
        self.assertEqual(status(self.post(chunked, b"no size\r\n")), 400)
        self.assertEqual(status(self.post(chunked, chunk(b" " * 120000))), 413)
        for header, part in (chunked, chunk(b" ")), ("Content-Length: 99999", b" "):
            client, end = self.post(header), time.monotonic() + 30
            while not select.select([client], [], [], 0.4)[0]:
                self.assertLess(time.monotonic(), end)
                client.sendall(part)
            self.assertEqual(status(client), 408)

    def test_late_bodies_hold_up_only_their_own_project(self):
        self.start(router=True)
        body = b'{"volume_type":{"name":"late"}}'
        length = f"Content-Length: {len(body)}"
        # The first request with a token waits for Keystone.
        self.send("GET", "/v3/types", token="other").result()
        late = [self.post(length, token="other") for _ in range(12)]
        until(lambda: len(select.select(late, [], [], 0)[0]) == 4)
        refused = select.select(late, [], [], 0)[0]
        self.assertEqual(set(map(status, refused)), {503})
        create = self.send("POST", "/v3/types", {"volume_type": {"name": "a"}})
        self.assertEqual(create.result(30).status_code, 200)
        client = next(client for client in late if client not in refused)
        client.sendall(body)
        self.assertEqual(status(client), 200)

    def test_a_full_api_is_healthy_until_a_request_hangs(self):
        self.start(limit="15")
        database = sqlite3.connect(CONF.database.connection.partition("///")[2])
        database.execute("BEGIN EXCLUSIVE")
        for name in "ab":
            self.send("POST", "/v3/types", {"volume_type": {"name": name}})
        # Cinder logs a request when it runs. Later ones do not overtake it.
        until(lambda: self.log.read_text().count("] POST http") == 2)
        self.refused(1, *(self.send("GET", "/v3/types") for _ in range(30)))
        self.assertEqual(self.send("GET", "/healthcheck").result().status_code, 200)
        until(lambda: self.send("GET", "/healthcheck") and self.server.poll(), pause=1)


@pytest.mark.parametrize("old_connector", [{}, {"host": "old"}])
def test_specs_of_attachments_are_read_only_if_there_are_any(old_connector):
    correct(request_queue)
    db, volume, queries = _database.database(), row(), []
    attachment = db.volume_attach(CONTEXT, {"volume_id": volume.id})
    db.attachment_specs_update_or_create(CONTEXT, attachment.id, old_connector)
    assert (fresh(volume).volume_attachment[0].connector or {}) == old_connector
    event.listen(
        db.get_engine(), "after_cursor_execute", lambda *a: queries.append(a[2])
    )
    fresh(volume)
    assert any("attachment_specs" in query for query in queries) == bool(old_connector)


def until(condition, pause=0.01):
    end = time.monotonic() + 40
    while not condition():
        assert time.monotonic() < end
        time.sleep(pause)


def test_a_request_does_not_begin_after_its_timeout():
    queue = Queue(20, 1, timeout=0.01)
    with (
        queue.running(Request()),
        queue.running(Request()),
        pytest.raises(Refused),
        queue.running(Request()),
    ):
        pass


def test_lists_run_one_by_one_and_projects_take_turns():
    queue, order = Queue(20, 1), []

    def read(request, project):
        with queue.running(request):
            queue.become_list(request, project)
            order.append(project)

    with queue.running(first := Request()):
        queue.become_list(first, "large")
        for project in "large", "large", "small":
            request = Request()
            threading.Thread(target=read, args=(request, project)).start()
            until(lambda request=request: request.project)
        with queue.running(Request()):
            order.append("light")
    until(lambda: len(order) == 4)
    assert order == ["light", "small", "large", "large"]


def test_the_lists_of_one_project_get_no_other_project_a_refusal():
    queue, answers = Queue(8, 1), []

    def read(request, project):
        try:
            with queue.running(request):
                queue.become_list(request, project)
                answers.append(project)
        except Refused:
            answers.append(f"503 for {project}")

    with queue.running(first := Request()):
        queue.become_list(first, "large")
        for project in ["large"] * 4 + ["small"] * 3:
            request = Request()
            threading.Thread(target=read, args=(request, project)).start()
            until(lambda request=request: request.project or request.refusal)
            until(lambda: len(queue._requests) <= 4)
        until(lambda: len(answers) == 4)
        assert sorted(answers) == ["503 for large"] * 3 + ["503 for small"]
    until(lambda: len(answers) == 7)
    assert sorted(answers[4:]) == ["large", "small", "small"]


@pytest.mark.parametrize("error", [None, LookupError("no such token")])
def test_a_peer_is_silent_after_the_time_of_a_restart_and_until_it_answers(error):
    queue, now = Queue(126, 63), 0
    _request_queue.monotonic = lambda: now

    def call(**facts):
        with contextlib.ExitStack() as stack:
            stack.enter_context(queue.running(request := Request(**facts)))
            stack.enter_context(queue.waiting(request, "peer"))
            return stack.pop_all()

    calls = [call()]
    now = 70
    calls += [call() for _ in range(50)]
    now = 76
    with pytest.raises(Refused):
        call()
    calls.append(call(has_written=True))
    now = 90
    trial = call()
    with pytest.raises(Refused):
        call()
    trial.__exit__(type(error) if error else None, error, None)
    calls += [call() for _ in range(5)]
    for waiting in calls:
        waiting.close()
