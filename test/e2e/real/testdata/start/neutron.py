# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""A stub of Neutron, in which every list is empty. Nova and Tempest ask it even for servers without a network."""

import json
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import urlsplit


class EmptyLists(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        collection = urlsplit(self.path).path.rpartition("/")[2].replace("-", "_")
        unlimited = {"quota": {"port": -1}}
        answer = unlimited if "/quotas/" in self.path else {collection: []}
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode())

    def log_message(self, format: str, *args: object) -> None:
        """Log nothing."""


ThreadingHTTPServer(("", 9696), EmptyLists).serve_forever()
