# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Lets the API reach a memcached on IPv6.

The client looks up only the IPv4 address of a name, and cannot parse an address in brackets. Its prefix
inet6: would not do for a name, because only the pod knows which address the name has.
"""

from __future__ import annotations

import contextlib
import socket
from typing import Any

from ._correction import API, Correction
from ._patch import Patch, Proceed, load, need, need_attribute


def create(proceed: Proceed, self: Any, host: Any) -> None:
    in_brackets = isinstance(host, str) and host.startswith("[")
    proceed(host="inet6:" + host if in_brackets else host)


def _get_socket(proceed: Proceed, self: Any) -> Any:
    if not (self.socket or self._check_dead() or self.family == socket.AF_UNIX):
        # After a failed lookup, the client fails too, and tries again later.
        with contextlib.suppress(OSError):
            families = {found[0] for found in socket.getaddrinfo(*self.address)}
            if self.family not in families:
                self.family = families.pop()
    return proceed()


def apply(patch: Patch) -> None:
    server = getattr(load("memcache"), "_Host", type(None))
    need_attribute(server, "family", "address", "socket")
    need(server, "_check_dead")
    patch.wrap(server, create, name="__init__")
    patch.wrap(server, _get_socket)


CORRECTION = Correction(apply, services=(API,))
