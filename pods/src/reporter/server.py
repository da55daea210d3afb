# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""HTTP on one thread. A slow client costs a socket and a small buffer, for a few seconds."""

from __future__ import annotations

import asyncio
import hashlib
import hmac
import socket
from collections.abc import Callable
from http import HTTPStatus

TOKEN_HEADER = b"x-report-token"
MAX_HEAD_BYTES = 16 * 1024
MAX_CONNECTIONS = 64
# Seconds for a client to send its request and to read the answer.
DEADLINE = 10.0


def listen(port: int) -> socket.socket:
    """Listen on all addresses of the pod, whichever IP families it has."""
    if socket.has_dualstack_ipv6():
        return socket.create_server(
            ("", port), family=socket.AF_INET6, dualstack_ipv6=True
        )
    return socket.create_server(("", port))


class Server:
    """Serves /healthz to everybody, and /report to a client that has the token."""

    def __init__(
        self, render: Callable[[], bytes], token_sha256: str, deadline: float = DEADLINE
    ) -> None:
        self._render = render
        self._digest = token_sha256.strip().lower().encode()
        self._deadline = deadline
        # In the order of their arrival.
        self._clients: list[asyncio.StreamWriter] = []

    async def serve(self, listener: socket.socket) -> None:
        """Serve until the task is cancelled."""
        server = await asyncio.start_server(
            self._handle, sock=listener, limit=MAX_HEAD_BYTES
        )
        await server.serve_forever()

    async def _handle(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        # The oldest client gives way. If the newest did, idle connections could lock the hub out.
        if len(self._clients) >= MAX_CONNECTIONS:
            self._clients.pop(0).transport.abort()
        self._clients.append(writer)
        timer = asyncio.get_running_loop().call_later(
            self._deadline, writer.transport.abort
        )
        try:
            status, body = self._answer(await reader.readuntil(b"\r\n\r\n"))
            writer.write(_response(status, body))
            writer.close()
            await writer.wait_closed()
        except (OSError, asyncio.IncompleteReadError, asyncio.LimitOverrunError):
            writer.transport.abort()
        finally:
            timer.cancel()
            if writer in self._clients:
                self._clients.remove(writer)

    def _answer(self, head: bytes) -> tuple[HTTPStatus, bytes]:
        request, *headers = head.split(b"\r\n")
        method, _, rest = request.partition(b" ")
        path = rest.partition(b" ")[0].partition(b"?")[0]
        if method != b"GET":
            return HTTPStatus.NOT_IMPLEMENTED, b""
        if path == b"/healthz":
            return HTTPStatus.OK, b"{}"
        if path != b"/report":
            return HTTPStatus.NOT_FOUND, b""
        if not self._has_token(headers):
            return HTTPStatus.FORBIDDEN, b""
        return HTTPStatus.OK, self._render()

    def _has_token(self, headers: list[bytes]) -> bool:
        for header in headers:
            name, _, value = header.partition(b":")
            if name.lower() == TOKEN_HEADER:
                digest = hashlib.sha256(value.strip()).hexdigest().encode()
                return hmac.compare_digest(digest, self._digest)
        return False


def _response(status: HTTPStatus, body: bytes) -> bytes:
    head = (
        f"HTTP/1.1 {status.value} {status.phrase}\r\n"
        "Content-Type: application/json\r\n"
        f"Content-Length: {len(body)}\r\n"
        "Cache-Control: no-store\r\n"
        "Connection: close\r\n\r\n"
    )
    return head.encode() + body
