# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The server, on a real socket."""

import asyncio
import hashlib
import socket
import unittest

from reporter import server

DIGEST = hashlib.sha256(b"token").hexdigest()
REPORT = b"GET /report?timeout=5s HTTP/1.1\r\nX-Report-Token: token\r\n\r\n"


class Server(unittest.IsolatedAsyncioTestCase):
    def start(self, digest=DIGEST, deadline=600):
        listener = socket.create_server(("127.0.0.1", 0))
        self.address = listener.getsockname()
        serve = server.Server(lambda: b"the report", digest, deadline).serve(listener)
        self.addCleanup(asyncio.create_task(serve).cancel)

    async def send(self, request):
        reader, writer = await asyncio.open_connection(*self.address)
        self.addCleanup(writer.close)
        writer.write(request)
        return reader

    async def answer(self, reader):
        try:
            return await asyncio.wait_for(reader.read(), 60)
        except ConnectionResetError:
            return b""

    async def ask(self, request):
        return await self.answer(await self.send(request))

    async def test_only_the_token_opens_the_report(self):
        self.start()
        for request, status, has_report in [
            (REPORT, b"200", True),
            (REPORT.lower().replace(b"get", b"GET"), b"200", True),
            (REPORT.replace(b": token", b": other"), b"403", False),
            (REPORT.replace(b": token", b": " + DIGEST.encode()), b"403", False),
            (b"GET /report HTTP/1.1\r\n\r\n", b"403", False),
            (b"GET /healthz HTTP/1.1\r\n\r\n", b"200", False),
            (REPORT.replace(b"/report", b"/"), b"404", False),
            (REPORT.replace(b"GET", b"POST"), b"501", False),
        ]:
            with self.subTest(request):
                got = await self.ask(request)
                self.assertEqual(got.split()[1], status)
                self.assertEqual(got.endswith(b"\r\n\r\nthe report"), has_report)

    async def test_without_a_digest_nobody_gets_the_report(self):
        self.start(digest="")
        self.assertIn(b" 403 ", await self.ask(REPORT.replace(b": token", b":")))

    async def test_idle_clients_give_way(self):
        self.start()
        idle = [await self.send(b"GET") for _ in range(server.MAX_CONNECTIONS)]
        self.assertIn(b"the report", await self.ask(REPORT))
        self.assertEqual(await self.answer(idle[0]), b"")

    async def test_a_slow_client_is_dropped(self):
        self.start(deadline=0.01)
        self.assertEqual(await self.ask(b"GET"), b"")

    async def test_a_long_request_is_dropped(self):
        self.start()
        self.assertEqual(await self.ask(b"x" * 2 * server.MAX_HEAD_BYTES), b"")
